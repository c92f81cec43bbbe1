package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves the leader between two members of the etcd that {@code make lab} builds. */
@Timeout(180)
@Tag("daemons")
class RealEtcdMoveLeaderTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path folder;
  @AutoClose private RealEtcd etcd;
  @AutoClose private GrpcEtcdClient client;
  private URI first;
  private URI second;

  @BeforeEach
  void start() throws Exception {
    // The election timeout is long, so that a busy machine causes no election.
    etcd = new RealEtcd(folder, 2, "--election-timeout=10000");
    client = etcd.client();
    client.refreshCredentials();
    URI a = etcd.urls.getFirst();
    URI b = etcd.urls.getLast();
    for (URI url : List.of(a, b)) {
      await().atMost(LONG).ignoreExceptions().until(() -> client.status(url, LONG).leader() != 0);
    }
    MemberStatus status = client.status(a, LONG);
    first = status.leader() == status.memberId() ? a : b;
    second = first.equals(a) ? b : a;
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
    assertThat(etcd.etcdctl(second, arguments)).as(etcd.log()).isTrue();
  }
}
