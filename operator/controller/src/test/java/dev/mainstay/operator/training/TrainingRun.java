package dev.mainstay.operator.training;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Makes an AOT cache of the image (JEP 483, 514, 515): it contains the classes of the operator or
 * of the node agent, loaded and linked, so the JVM only has to map them when it starts. Called by
 * the image build with the command of the image.
 *
 * <p>A cache works only with the same JVM build, class path and object layout. Otherwise the JVM
 * prints a warning and ignores it. Therefore the last step runs the program with the cache, and
 * fails if the JVM does not use it.
 */
public final class TrainingRun {
  /** Writing the cache needs a few seconds of CPU time, which takes longer on a busy machine. */
  private static final long WRITING_SECONDS = 180;

  private static final String OPTIONS = "JDK_JAVA_OPTIONS";

  private TrainingRun() {}

  private interface Program {
    OperatorRun.Result run(List<String> command, Map<String, String> environment) throws Exception;
  }

  /**
   * Arguments: the file to write, the JVM's options as one text, {@code java} and its arguments.
   */
  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      System.err.println("usage: TrainingRun CACHE OPTIONS JAVA ARGUMENT...");
      System.exit(2);
    }
    Path cache = Path.of(args[0]);
    Path record = cache.resolveSibling(cache.getFileName() + ".record");
    String options = args[1];
    List<String> command = List.of(args).subList(2, args.length);
    Program program = command.getLast().endsWith("AgentMain") ? AgentRun::of : OperatorRun::of;

    // Only C2 uses method profiles, and the image does not use C2. Without them the process needs 3
    // MiB less memory.
    List<String> training =
        with(command, "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining");
    var cold =
        program.run(
            with(training, "-XX:AOTMode=record", "-XX:AOTConfiguration=" + record),
            Map.of(OPTIONS, options));
    write(cache, record, options, training);
    Files.delete(record);
    // With "on" instead of the default "auto", an unusable cache is an error, and the JVM prints
    // the reason.
    var warm =
        program.run(
            with(command, "-XX:AOTMode=on", "-XX:AOTCache=" + cache, "-Xlog:aot=warning"),
            Map.of(OPTIONS, options));
    System.out.printf(
        "AOT cache of %d MiB; ready %d ms after the start of the JVM with it, %d ms in training%n",
        Files.size(cache) >> 20, warm.readyMillis(), cold.readyMillis());
  }

  /** Always uses G1, because only G1 can write the archived heap. All collectors can read it. */
  private static void write(Path cache, Path record, String options, List<String> command)
      throws Exception {
    String g1 = options.replace("-XX:+UseSerialGC", "-XX:+UseG1GC").replaceAll("-Xm[nsx]\\S+", "");
    var builder =
        new ProcessBuilder(
            with(
                command,
                "-XX:AOTMode=create",
                "-XX:AOTConfiguration=" + record,
                "-XX:AOTCache=" + cache));
    builder.environment().put(OPTIONS, g1);
    Process writer = builder.inheritIO().start();
    if (!writer.waitFor(WRITING_SECONDS, TimeUnit.SECONDS)) {
      writer.destroyForcibly();
      throw new IllegalStateException("the AOT cache was not written in " + WRITING_SECONDS + " s");
    }
    if (writer.exitValue() != 0 || !Files.exists(cache)) {
      throw new IllegalStateException(
          "java -XX:AOTMode=create ended with status " + writer.exitValue() + "; see above");
    }
  }

  private static List<String> with(List<String> command, String... options) {
    List<String> all = new ArrayList<>(command);
    all.addAll(1, List.of(options));
    return all;
  }
}
