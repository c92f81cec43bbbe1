package dev.mainstay.operator.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;

/** The exit status of a program, and all that it printed. */
record Result(int status, String output) {
  static Result of(ProcessBuilder builder, String input) throws IOException, InterruptedException {
    var in = Files.writeString(Files.createTempFile("restore", ".in"), input);
    var out = Files.createTempFile("restore", ".out");
    try {
      builder.redirectInput(in.toFile()).redirectErrorStream(true).redirectOutput(out.toFile());
      var process = builder.start();
      if (!process.waitFor(3, TimeUnit.MINUTES)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
      }
      return new Result(process.exitValue(), new String(Files.readAllBytes(out), UTF_8));
    } finally {
      Files.delete(in);
      Files.delete(out);
    }
  }

  String succeeded() {
    assertThat(status).as(output).isZero();
    return output;
  }

  String refused() {
    assertThat(status).as(output).isEqualTo(1);
    return output;
  }

  void killed() {
    assertThat(status).as(output).isEqualTo(128 + 9);
  }
}
