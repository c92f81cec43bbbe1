package dev.mainstay.operator.endpoint.dataplane;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs the real daemons in Mainstay's image. Without the image the tests are skipped. */
final class DataPlaneImage {
  /** HAProxy needs the cluster's CA both to check a configuration and to start. */
  static final String CA =
      """
      mkdir -p /etc/mainstay/ca
      cp /etc/ssl/certs/ca-certificates.crt /etc/mainstay/ca/ca.crt || exit 99
      """;

  private static final String IMAGE = System.getProperty("mainstay.image", "mainstay/mainstay:dev");
  private static final long TIMEOUT_SECONDS = 60;

  private DataPlaneImage() {}

  /** Exit code and everything that was printed. */
  record Result(int code, String output) {}

  /** Skips the test with a reason if the image is missing. */
  static void assumeThere() {
    Optional<String> missing = missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
  }

  private static Optional<String> missing() {
    try {
      Result result = exec(List.of("docker", "image", "inspect", "-f", "{{.Id}}", IMAGE));
      return result.code() == 0
          ? Optional.empty()
          : Optional.of(
              "image "
                  + IMAGE
                  + " is not there; operator/images/build.sh builds it: "
                  + result.output());
    } catch (IOException e) {
      return Optional.of("no docker command: " + e.getMessage());
    }
  }

  /**
   * Runs a script on files that are copied, not mounted, because the engine may be on another host.
   *
   * @param options additional options for {@code docker create}
   */
  static Result check(Path directory, String script, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("docker", "create"));
    command.addAll(List.of("--cap-drop", "ALL", "--cap-add", "NET_ADMIN"));
    command.addAll(List.of("-e", "MAINSTAY_HEALTH_PORT=9441", "-e", "NODE_NAME=cp-1"));
    command.addAll(List.of(options));
    command.addAll(List.of("--user=0", "--entrypoint=bash", IMAGE, "-c", script));
    Result created = exec(command);
    if (created.code() != 0) {
      return created;
    }
    String id = created.output().strip();
    try {
      Result copied = exec(List.of("docker", "cp", directory + "/.", id + ":/check"));
      return copied.code() == 0 ? exec(List.of("docker", "start", "-a", id)) : copied;
    } finally {
      exec(List.of("docker", "rm", "-f", id));
    }
  }

  /**
   * Runs a script with all files of {@code src/test/resources/vrrp}, and returns what it prints.
   * Standard error is left out, because the daemons write their logs there.
   *
   * @param golden golden case that has the nodes' keepalived configurations
   */
  static List<String> nodes(Path directory, String golden, String script) throws IOException {
    for (String folder : List.of("src/test/resources/vrrp", "../golden/keepalived/" + golden)) {
      try (var files = Files.newDirectoryStream(Path.of(folder))) {
        for (Path file : files) {
          Files.copy(file, directory.resolve(file.getFileName()));
        }
      }
    }
    return check(
            directory,
            "exec 2>/dev/null\n" + script,
            "--cap-add=SYS_ADMIN",
            "--cap-add=NET_RAW",
            "--cap-add=SETGID",
            "--security-opt=apparmor=unconfined")
        .output()
        .lines()
        .toList();
  }

  private static Result exec(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(new ArrayList<>(command)).redirectErrorStream(true).start();
    try (InputStream out = process.getInputStream()) {
      String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("no end within " + TIMEOUT_SECONDS + " s: " + command);
      }
      return new Result(process.exitValue(), text);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }
}
