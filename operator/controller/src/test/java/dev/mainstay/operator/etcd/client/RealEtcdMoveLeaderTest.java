package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.testing.FreePorts;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves the leader between two members of the etcd that {@code make lab} builds. */
@Timeout(180)
@Tag("daemons")
class RealEtcdMoveLeaderTest {
  private static final Path BIN = Path.of("../../e2e/target/bin").toAbsolutePath();
  private static final Duration LONG = Duration.ofSeconds(60);

  /** The election timeout is long, so that a busy machine causes no election. */
  private static final String MEMBER =
      """
      exec "$BIN/etcd" --name=%s --listen-client-urls=%s --advertise-client-urls=%<s \
        --listen-peer-urls=%s --initial-advertise-peer-urls=%<s --election-timeout=10000 \
        --cert-file="$TLS/server.crt" --key-file="$TLS/server.key" --trusted-ca-file=ca.crt \
        --client-cert-auth --unsafe-no-fsync --initial-cluster=%s
      """;

  @TempDir Path folder;
  private final List<Process> processes = new ArrayList<>();
  private GrpcEtcdClient client;
  private URI first;
  private URI second;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(
        Files.isExecutable(BIN.resolve("etcd")) || "required".equals(System.getenv("MAINSTAY_E2E")),
        BIN + " has no etcd: run make lab");
    client = new GrpcEtcdClient(TestTls.place(folder, "ca", "client", "client"));
    client.refreshCredentials();
    URI a = free("https");
    URI b = free("https");
    URI peerA = free("http");
    URI peerB = free("http");
    String cluster = "a=%s,b=%s".formatted(peerA, peerB);
    run(MEMBER.formatted("a", a, peerA, cluster));
    run(MEMBER.formatted("b", b, peerB, cluster));
    for (URI url : List.of(a, b)) {
      await().atMost(LONG).ignoreExceptions().until(() -> client.status(url, LONG).leader() != 0);
    }
    MemberStatus status = client.status(a, LONG);
    first = status.leader() == status.memberId() ? a : b;
    second = first.equals(a) ? b : a;
  }

  @AfterEach
  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    if (client != null) {
      client.close();
    }
  }

  /** One test, because the first election takes seconds. */
  @Test
  void leaderHandsOverInOneTermOrSaysWhyNot() throws Exception {
    // Given
    MemberStatus before = client.status(second, LONG);

    // When
    client.moveLeader(first, before.memberId(), LONG);

    // Then
    client.linearizableRead(second, LONG);
    MemberStatus after = client.status(second, LONG);
    assertThat(after.leader()).isEqualTo(before.memberId());
    assertThat(after.term()).isEqualTo(before.term() + 1);
    assertRefused(first, before.memberId(), "not leader", false);
    assertRefused(second, 1, "bad leader transferee", false);

    // When etcd has users, and ours is not root
    etcdctl("user add root --no-password");
    etcdctl("user add client --no-password");
    etcdctl("auth enable");

    // Then
    assertRefused(second, before.leader(), "permission denied", true);

    // When ours is no user at all
    TestTls.place(folder, "ca", "client-ec", "client-ec");
    client.refreshCredentials();

    // Then
    assertRefused(second, before.leader(), "not found", true);
  }

  private void assertRefused(URI member, long target, String why, boolean denied) {
    assertThatExceptionOfType(EtcdCallException.class)
        .isThrownBy(() -> client.moveLeader(member, target, LONG))
        .withMessageContaining(why)
        .returns(denied, EtcdCallException::denied);
  }

  private void etcdctl(String arguments) throws Exception {
    String command =
        "exec \"$BIN/etcdctl\" --cacert=ca.crt --cert=client.crt --key=client.key"
            + " --dial-timeout=60s --command-timeout=60s --endpoints=";
    int exit = run(command + second + " " + arguments).waitFor();
    assertThat(exit).as(Files.readString(folder.resolve("log"))).isZero();
  }

  private Process run(String command) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-c", command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(folder.resolve("log").toFile()));
    builder.environment().put("BIN", BIN.toString());
    builder.environment().put("TLS", TestTls.SOURCE.toAbsolutePath().toString());
    processes.add(builder.start());
    return processes.getLast();
  }

  private static URI free(String scheme) throws IOException {
    return URI.create(scheme + "://127.0.0.1:" + FreePorts.next());
  }
}
