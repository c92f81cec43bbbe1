package dev.mainstay.operator.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Starts another JVM with the options of the image, including its small heap. */
public final class ImageJvm {
  private static final Path DOCKERFILE = Path.of("../images/Dockerfile");

  private ImageJvm() {}

  /**
   * Runs {@code main} like the operator, with the class path of the tests. Its output, including
   * errors, can be read.
   */
  public static Process start(Class<?> main, String... arguments) throws IOException {
    return start("JVM_OPTIONS", main, arguments);
  }

  /** The same with the options of the node agent. */
  public static Process agent(Class<?> main, String... arguments) throws IOException {
    return start("AGENT_OPTIONS", main, arguments);
  }

  private static Process start(String variable, Class<?> main, String... arguments)
      throws IOException {
    Matcher options =
        Pattern.compile("^ARG " + variable + "=\"(.+?)\"", Pattern.MULTILINE | Pattern.DOTALL)
            .matcher(Files.readString(DOCKERFILE));
    if (!options.find()) {
      throw new IllegalStateException("no " + variable + " in " + DOCKERFILE.toAbsolutePath());
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String line = options.group(1).replace("\\\n", " ");
    command.addAll(List.of(line.strip().split("\\s+")));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(Arrays.asList(arguments));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }
}
