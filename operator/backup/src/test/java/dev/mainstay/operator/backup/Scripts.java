package dev.mainstay.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Writes scripts that stand in for programs. */
public final class Scripts {
  private static final String WRITE = "printf %s \"$1\" >\"$0\" && chmod 700 \"$0\"";

  private Scripts() {}

  /**
   * A shell writes the file. If this JVM did, a process that another case starts could inherit the
   * open file for a moment, and the script would fail with "Text file busy".
   */
  public static void write(Path file, String text) throws IOException {
    var shell = new ProcessBuilder("sh", "-c", WRITE, file.toString(), text).start();
    int status = shell.onExit().orTimeout(1, TimeUnit.MINUTES).join().exitValue();
    assertThat(status).as("exit status of writing %s", file).isZero();
  }
}
