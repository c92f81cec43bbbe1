package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ServedCertificatesTest {
  // The first TLS handshakes take seconds on a busy machine.
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path folder;
  @AutoClose private FakeEtcd etcd;

  @BeforeEach
  void start() throws Exception {
    etcd = FakeEtcd.of(Mode.UP);
  }

  @Test
  void expiredCertificateIsRecordedButNotTrusted() throws Exception {
    // Given
    etcd.kill(1);
    etcd.certificate = "expired";
    etcd.start(1);
    try (var client = TestTls.client(folder, "past-ca", "client", "client")) {
      // When
      assertThatThrownBy(() -> client.status(etcd.url(1), LONG))
          .hasMessageContaining("the member's certificate has expired")
          .asInstanceOf(type(EtcdCallException.class))
          .extracting(EtcdCallException::failure)
          .isEqualTo(Failure.SERVER_UNTRUSTED);

      // Then
      assertThat(client.servedUntil(etcd.url(1))).hasValue(Instant.parse("2026-11-20T20:55:14Z"));
    }
  }

  @Test
  void expiryIsKnownAfterAnyCall() throws Exception {
    // Given
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      Optional<Instant> before = client.servedUntil(etcd.url(1));

      // When
      client.status(etcd.url(1), LONG);

      // Then
      assertThat(before).isEmpty();
      assertThat(client.servedUntil(etcd.url(1))).hasValue(Instant.parse("2126-10-28T12:10:12Z"));
    }
  }

  /** Only a new handshake shows a certificate that was renewed without a restart. */
  @Test
  void connectionIsReplacedAfterAnHour() throws Exception {
    // Given
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      // When
      for (int i = 0; i < 1802; i++) {
        client.status(etcd.url(1), LONG);
        client.linearizableRead(etcd.url(1), LONG);
      }

      // Then
      assertThat(etcd.connections).hasValue(2);
    }
  }
}
