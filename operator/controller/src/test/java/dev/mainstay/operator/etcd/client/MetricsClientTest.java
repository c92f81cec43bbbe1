package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.etcd.client.FakeMetrics.Mode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class MetricsClientTest {
  // The first TLS handshakes take seconds on a busy machine.
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofSeconds(1);

  @TempDir Path folder;
  @AutoClose private FakeMetrics etcd;

  @BeforeEach
  void start() throws Exception {
    etcd = new FakeMetrics();
  }

  @ParameterizedTest(name = "certificate {0} with key file {1}")
  @CsvSource({"client, client-pkcs1", "client-ec, client-ec"})
  void metricsAreReadWithMutualTls(String certificate, String key) throws Exception {
    try (var client = TestTls.client(folder, "ca", certificate, key)) {
      // When
      MemberMetrics metrics = client.metrics(etcd.url(), LONG);

      // Then
      assertThat(metrics.memberId()).isEqualTo(1);
      assertThat(metrics.histograms()).hasSize(3);
    }
  }

  @Test
  void compressedPageGivesTheSameResult() throws Exception {
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      // Given
      MemberMetrics plain = client.metrics(etcd.url(), LONG);
      etcd.mode = Mode.COMPRESSING;

      // When, Then
      assertThat(client.metrics(etcd.url(), LONG)).isEqualTo(plain);
    }
  }

  @Test
  void limitAppliesToTheInflatedPage() throws Exception {
    // Given
    etcd.mode = Mode.COMPRESSING;
    etcd.page = "\n".repeat(5 << 20);
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      // When, Then
      assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
          .hasMessageContaining("more than 4 MiB");
    }
  }

  @Test
  void servedCertificateIsRecorded() throws Exception {
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      // When
      client.metrics(etcd.url(), LONG);

      // Then
      assertThat(client.servedUntil(etcd.url())).isPresent();
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "NOT_FOUND, UNREACHABLE, HTTP status 404",
    "ENDLESS,   UNREACHABLE, more than 4 MiB",
  })
  void pageOfOtherServerIsRejected(Mode mode, Failure failure, String message) throws Exception {
    // Given
    etcd.mode = mode;
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      // When, Then
      assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
          .isInstanceOfSatisfying(
              EtcdCallException.class, e -> assertThat(e.failure()).isEqualTo(failure))
          .hasMessageContaining(message);
    }
  }

  @ParameterizedTest
  @CsvSource({"SILENT", "TRICKLING"})
  void endlessPageEndsAtDeadline(Mode mode) throws Exception {
    // Given: an open connection
    try (var client = TestTls.client(folder, "ca", "client", "client")) {
      client.metrics(etcd.url(), LONG);
      etcd.mode = mode;

      // When, Then
      assertThatThrownBy(() -> client.metrics(etcd.url(), SHORT))
          .isInstanceOfSatisfying(
              EtcdCallException.class, e -> assertThat(e.failure()).isEqualTo(Failure.TIMEOUT));
    }
  }

  @Test
  void portWithOnlyGrpcHasNoMetrics() throws Exception {
    // Given: a port like that of k3s and RKE2
    try (var grpc = FakeEtcd.of(FakeEtcd.Mode.UP);
        var client = TestTls.client(folder, "ca", "client", "client")) {
      assertThat(client.status(grpc.url(1), LONG).memberId()).isEqualTo(1);

      // When, Then
      assertThatThrownBy(() -> client.metrics(grpc.url(1), LONG))
          .isInstanceOf(EtcdCallException.class);
      assertThat(client.status(grpc.url(1), LONG).memberId()).isEqualTo(1);
    }
  }

  @Test
  void serverOfOtherCaIsNotTrusted() throws Exception {
    try (var client = TestTls.client(folder, "other-ca", "client", "client")) {
      assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
          .isInstanceOf(EtcdCallException.class);
      assertThat(etcd.requests).hasValue(0);
    }
  }

  @Test
  void nextCallUsesChangedFiles() throws Exception {
    // Given
    try (var client = TestTls.client(folder, "ca", "stranger", "stranger")) {
      assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
          .isInstanceOf(EtcdCallException.class);
      TestTls.place(folder, "ca", "client-ec", "client-ec");

      // When
      client.refreshCredentials();

      // Then
      assertThat(client.metrics(etcd.url(), LONG).memberId()).isEqualTo(1);
    }
  }

  @Test
  void noRequestWithoutCredentials() throws Exception {
    try (var client = new GrpcEtcdClient(TlsFiles.ofHost(folder.resolve("nowhere")))) {
      assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
          .isInstanceOfSatisfying(
              EtcdCallException.class,
              e -> assertThat(e.failure()).isEqualTo(Failure.CREDENTIALS_MISSING));
    }
  }
}
