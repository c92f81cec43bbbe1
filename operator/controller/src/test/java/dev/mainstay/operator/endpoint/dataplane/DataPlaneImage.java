package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.dataplane.haproxy.ServerScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** Runs the real daemons in Mainstay's image. */
final class DataPlaneImage {
  /** HAProxy needs the cluster's CA both to check a configuration and to start. */
  static final String CA =
      """
      mkdir -p /etc/mainstay/ca
      echo "$CLUSTER_CA" >/etc/mainstay/ca/ca.crt || exit 99
      """;

  /** An option for cases that count failed connections: other containers wait for the CPU. */
  static final String CPU_PRIORITY = "--cpu-shares=4096";

  /**
   * Gives the files to root, who has no capability to read those of another user. Also adds an eth0
   * that leads nowhere, so that health checks of the golden files' servers stay in the container.
   */
  private static final String SETUP =
      """
      mkdir /check && tar -x -m --no-same-owner -C /check -f - && chmod -R go+rX /check || exit 99
      exec </dev/null
      mkdir -p /etc/mainstay/{lb,servers} && printf %s "$SERVER_SCRIPT" >/etc/mainstay/lb/servers.lua || exit 99
      printf %s "$SERVERS" >/etc/mainstay/servers/servers
      ip -batch - <<END || exit 99
      link add eth0 type veth peer name nowhere
      link set nowhere up
      link set eth0 arp off up
      address add $(hostname -i)/24 dev eth0
      route add default dev eth0
      END
      """;

  private static final String IMAGE =
      System.getProperty("mainstay.image", "mainstay.invalid/mainstay:dev");
  private static final Path CA_FILE = Path.of("src/test/resources/etcd-tls/ca.crt");
  private static final long TIMEOUT_SECONDS = 300;
  private static final Optional<String> MISSING = missing(IMAGE, "make images");

  /** A container starts up to five agents at once, and then mostly waits. */
  private static final Semaphore CONTAINERS =
      new Semaphore(Runtime.getRuntime().availableProcessors() + 1, true);

  private DataPlaneImage() {}

  /** Exit code and everything that was printed. */
  record Result(int code, String output) {}

  /** Skips the test if the image is missing. With MAINSTAY_E2E=required the test fails instead. */
  static void assumeThere() {
    assumeNot(MISSING);
  }

  /** The same for another image, which {@code command} builds. */
  static void assumeThere(String image, String command) {
    assumeNot(missing(image, command));
  }

  private static void assumeNot(Optional<String> missing) {
    missing.ifPresent(
        "required".equals(System.getenv("MAINSTAY_E2E")) ? Assertions::fail : Assumptions::abort);
  }

  private static Optional<String> missing(String image, String command) {
    try {
      Result result =
          exec(new ProcessBuilder("docker", "image", "inspect", "-f", "{{.Id}}", image));
      return result.code() == 0
          ? Optional.empty()
          : Optional.of(
              "image " + image + " is not there; " + command + " builds it: " + result.output());
    } catch (IOException e) {
      return Optional.of("no docker command: " + e.getMessage());
    }
  }

  /**
   * Runs a script on files that are copied, not mounted, because the engine may be on another host.
   *
   * @param options additional options for {@code docker run}
   */
  static Result check(Path directory, String script, String... options) throws IOException {
    String name = "mainstay-test-" + UUID.randomUUID();
    List<String> command = new ArrayList<>(List.of("docker", "run", "--rm", "-i", "--name", name));
    command.addAll(List.of("--network=none", "--hostname=test", "--add-host=test:203.0.113.2"));
    command.addAll(List.of("--cap-drop", "ALL", "--cap-add", "NET_ADMIN"));
    command.addAll(List.of("-e", "MAINSTAY_HEALTH_PORT=9441", "-e", "NODE_NAME=cp-1"));
    command.addAll(List.of("-e", "CLUSTER_CA=" + Files.readString(CA_FILE)));
    command.addAll(List.of("-e", "SERVER_SCRIPT=" + ServerScript.TEXT));
    command.addAll(List.of("-e", "SERVERS=" + Files.readString(servers(directory))));
    command.addAll(List.of(options));
    command.addAll(List.of("--user=0", "--entrypoint=bash", IMAGE, "-c", SETUP + script));
    Path archive = Files.createTempFile("mainstay-test", ".tar");
    CONTAINERS.acquireUninterruptibly();
    try {
      onHost(directory, "tar", "-cf", archive.toString(), ".");
      return exec(new ProcessBuilder(command).redirectInput(archive.toFile()));
    } catch (IOException e) {
      exec(new ProcessBuilder("docker", "rm", "-f", name));
      throw e;
    } finally {
      CONTAINERS.release();
      Files.delete(archive);
    }
  }

  /** HAProxy gets the API servers cp-1 to cp-3, unless the test has a file {@code servers}. */
  private static Path servers(Path directory) {
    Path own = directory.resolve("servers");
    return Files.exists(own) ? own : Path.of("../golden/haproxy/three-nodes/servers");
  }

  /**
   * Runs a script with all files of {@code src/test/resources/vrrp}, and returns what it prints.
   * Standard error is left out, because the daemons write their logs there.
   *
   * @param golden golden case that has the nodes' keepalived configurations
   */
  static List<String> nodes(Path directory, String golden, String script, String... options)
      throws IOException {
    for (String folder : List.of("src/test/resources/vrrp", "../golden/keepalived/" + golden)) {
      try (var files = Files.newDirectoryStream(Path.of(folder))) {
        for (Path file : files) {
          Files.copy(file, directory.resolve(file.getFileName()));
        }
      }
    }
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--cap-add=SYS_ADMIN", "--cap-add=NET_RAW", "--cap-add=SETGID"));
    all.add("--security-opt=apparmor=unconfined");
    String start = "exec 2>/dev/null\n. /check/await.sh\n";
    return check(directory, start + script, all.toArray(String[]::new)).output().lines().toList();
  }

  /** As {@link #nodes}, with an address of each family, real checks, and the agents' functions. */
  static List<String> dualStackNodes(Path directory, String script, String... options)
      throws IOException {
    Files.writeString(
        directory.resolve("servers.cfg"), AdoptedAddressTest.SERVERS.replace("*:", ":::"));
    String start = "REAL_CHECK=yes; for f in nodes agents lifetime ipv6; do . /check/$f.sh; done\n";
    return nodes(directory, "two-addresses-slot-1", start + script, options);
  }

  /** Runs a command that prepares files outside the container. It must succeed. */
  static void onHost(Path directory, String... command) throws IOException {
    Result result = exec(new ProcessBuilder(command).directory(directory.toFile()));
    assertThat(result.code()).as(result.output()).isZero();
  }

  /** The output goes to a file, because reading a pipe has no time limit. */
  private static Result exec(ProcessBuilder builder) throws IOException {
    Path log = Files.createTempFile("mainstay-test", ".log");
    try {
      Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      try {
        boolean ended = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        if (!ended) {
          throw new IOException(
              "%s did not end within %d s. It printed:%n%s"
                  .formatted(builder.command().getFirst(), TIMEOUT_SECONDS, text));
        }
        return new Result(process.exitValue(), text);
      } finally {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      Files.delete(log);
    }
  }
}
