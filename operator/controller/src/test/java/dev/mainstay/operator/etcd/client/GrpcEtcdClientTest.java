package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

@Timeout(300)
@Isolated("reads the log of all clients")
class GrpcEtcdClientTest {
  // The first TLS handshakes take seconds on a busy machine.
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(500);

  @TempDir Path folder;
  @AutoClose private FakeEtcd etcd;
  @AutoClose private GrpcEtcdClient client;

  @BeforeEach
  void start() throws Exception {
    etcd = FakeEtcd.of(Mode.UP);
    client = TestTls.client(folder, "ca", "client", "client");
  }

  @ParameterizedTest(name = "certificate {0} with key file {1}")
  @CsvSource({
    "client, client",
    "client, client-pkcs1",
    "client-ec, client-ec",
    "client-ec, client-ec-pkcs8"
  })
  void everyKeyFormatWorks(String certificate, String key) throws Exception {
    // Given
    try (var other = TestTls.client(folder, "ca", certificate, key)) {
      // When
      MemberStatus status = other.status(etcd.url(1), LONG);

      // Then
      assertThat(status.memberId()).isEqualTo(1);
      assertThat(other.linearizableRead(etcd.url(1), LONG)).isEqualTo(ReadProof.ANSWERED);
      assertThat(other.localMembers(etcd.url(1), LONG).members())
          .extracting(Member::name)
          .containsExactly("cp-1");
    }
  }

  @Test
  void removingAMemberThatIsGoneIsNoError() throws Exception {
    // Given
    etcd.mode(2, Mode.UNSTARTED);
    client.removeMember(etcd.url(1), 2, LONG);

    // When
    client.removeMember(etcd.url(1), 2, LONG);

    // Then
    assertThat(client.localMembers(etcd.url(1), LONG).members())
        .extracting(Member::id)
        .containsExactly(1L);
  }

  @Test
  void readDeniedForPermissionProvesQuorum() throws Exception {
    // Given
    etcd.mode(1, Mode.READ_DENIED);
    // When
    ReadProof proof = client.linearizableRead(etcd.url(1), LONG);

    // Then
    assertThat(proof).isEqualTo(ReadProof.DENIED);
  }

  @Test
  void otherTermOrMemberIsNoticedByRead() throws Exception {
    // Given
    MemberStatus now = client.status(etcd.url(1), LONG);
    var space = MemberStatus.Space.UNKNOWN;
    var otherTerm = new MemberStatus(0xC1, 1, "3.6.4", 1, 6, 100, false, List.of(), 100, space);
    var otherMember = new MemberStatus(0xC1, 2, "3.6.4", 1, 7, 100, false, List.of(), 100, space);

    // Then
    assertThat(client.worksAsBefore(etcd.url(1), now, LONG)).isTrue();
    assertThat(client.worksAsBefore(etcd.url(1), otherTerm, LONG)).isFalse();
    assertThat(client.worksAsBefore(etcd.url(1), otherMember, LONG)).isFalse();
  }

  @Test
  void clientCertificateOfOtherCaIsRejected() throws Exception {
    try (var other = TestTls.client(folder, "ca", "stranger", "stranger")) {
      assertFails(() -> other.status(etcd.url(1), LONG), Failure.CREDENTIALS_REJECTED);
    }
  }

  @Test
  void serverOfOtherCaIsNotTrusted() throws Exception {
    try (var other = TestTls.client(folder, "other-ca", "client", "client")) {
      assertFails(() -> other.status(etcd.url(1), LONG), Failure.SERVER_UNTRUSTED);
    }
  }

  @Test
  void serverCertificateForOtherAddressIsNotTrusted() throws Exception {
    // Given: the certificate covers 127.0.0.1 to 127.0.0.9
    etcd.start(10);
    assertFails(() -> client.status(etcd.url(10), LONG), Failure.SERVER_UNTRUSTED);
  }

  @Test
  void closedPortIsReportedAsRefused() throws Exception {
    etcd.kill(1);
    assertFails(() -> client.status(etcd.url(1), LONG), Failure.REFUSED);
  }

  @Test
  void callToSilentMemberEndsAtDeadline() throws Exception {
    etcd.mode(1, Mode.HANGING);
    assertFails(() -> client.status(etcd.url(1), SHORT), Failure.TIMEOUT);
  }

  @Test
  void callToFrozenProcessEndsAtDeadlineAndClosesConnection() throws Exception {
    // Given: the kernel accepts the connection, but there is no TLS handshake
    try (var frozen = new ServerSocket(0)) {
      URI url = URI.create("https://127.0.0.1:" + frozen.getLocalPort());

      // When
      assertFails(() -> client.status(url, SHORT), Failure.TIMEOUT);

      // Then
      try (var accepted = frozen.accept()) {
        accepted.setSoTimeout(60_000);
        assertThat(accepted.getInputStream().readAllBytes())
            .as("ends, so it was closed")
            .isNotNull();
      }
    }
  }

  @Test
  void restartedMemberIsReachedAtOnce() throws Exception {
    // Given
    etcd.kill(1);
    for (int i = 0; i < 5; i++) {
      assertFails(() -> client.status(etcd.url(1), LONG), Failure.REFUSED);
    }
    etcd.start(1);

    // When
    MemberStatus status = client.status(etcd.url(1), LONG);

    // Then
    assertThat(status.memberId()).isEqualTo(1);
  }

  @Test
  void nextCallUsesChangedFiles() throws Exception {
    // Given
    try (var other = TestTls.client(folder, "ca", "stranger", "stranger")) {
      assertFails(() -> other.status(etcd.url(1), LONG), Failure.CREDENTIALS_REJECTED);
      TestTls.place(folder, "ca", "client-ec", "client-ec");

      // When
      other.refreshCredentials();

      // Then
      assertThat(other.status(etcd.url(1), LONG).memberId()).isEqualTo(1);
    }
  }

  @Test
  void oldCredentialsStayInUseDuringRotation() throws Exception {
    // Given
    TestTls.place(folder, "ca", "client-ec", "client");

    // When
    client.refreshCredentials();

    // Then
    assertThat(client.status(etcd.url(1), LONG).memberId()).isEqualTo(1);
  }

  @Test
  void unusableFilesAreLoggedOncePerChange() throws Exception {
    // Given
    var log = (Logger) LoggerFactory.getLogger(GrpcEtcdClient.class);
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    log.addAppender(lines);
    try (var other = TestTls.client(folder, "ca", "client", "client")) {
      // When
      TestTls.place(folder, "ca", "client-ec", "client");
      other.refreshCredentials();
      other.refreshCredentials();
      Files.delete(folder.resolve("client.key"));
      other.refreshCredentials();
      other.refreshCredentials();
      TestTls.place(folder, "ca", "client", "client");
      other.refreshCredentials();
      Files.delete(folder.resolve("client.key"));
      other.refreshCredentials();
    } finally {
      log.detachAppender(lines);
    }

    // Then
    assertThat(lines.list)
        .extracting(ILoggingEvent::getLevel, e -> e.getKeyValuePairs().getFirst().value)
        .satisfiesExactly(
            first -> assertThat(first.toList().toString()).contains("WARN", "does not belong"),
            second -> assertThat(second.toList().toString()).contains("client.key does not exist"),
            third -> assertThat(third.toList().toString()).contains("Check the log"));
  }

  @Test
  void errorNamesMissingFile() throws Exception {
    // Given
    TlsFiles files = TestTls.place(folder, "ca", "client", "client");
    Files.delete(folder.resolve("client.key"));

    // When, Then
    try (var other = new GrpcEtcdClient(files)) {
      assertThatThrownBy(other::refreshCredentials)
          .isInstanceOf(EtcdCallException.class)
          .hasMessageContaining("client.key");
      assertFails(() -> other.status(etcd.url(1), LONG), Failure.CREDENTIALS_MISSING);
    }
  }

  @Test
  void keyOfOtherCertificateIsRejected() throws Exception {
    TlsFiles files = TestTls.place(folder, "ca", "client", "stranger");
    try (var other = new GrpcEtcdClient(files)) {
      assertThatThrownBy(other::refreshCredentials).hasMessageContaining("does not belong");
    }
  }

  private static void assertFails(ThrowingCallable call, Failure failure) {
    assertThatThrownBy(call)
        .asInstanceOf(type(EtcdCallException.class))
        .extracting(EtcdCallException::failure)
        .isEqualTo(failure);
  }
}
