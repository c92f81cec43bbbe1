package dev.mainstay.e2e.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.ExecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Runs shell commands among the fake programs of {@code fake-host/host.sh}. */
final class FakeHost {
  private static final String START =
      ". \"$CHECKOUT/e2e/src/test/resources/fake-host/host.sh\"; set -a\n";

  private FakeHost() {}

  /** Makes the host in an empty folder. Every variable that the script sets is exported. */
  static ExecResult run(Path folder, String script) throws IOException, InterruptedException {
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    var builder =
        new ProcessBuilder("bash", "-ec", START + script)
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().put("CHECKOUT", Checkout.root().toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s ends", script).isTrue();
      return new ExecResult(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
