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
  @AutoClose private GrpcEtcdClient client;

  @BeforeEach
  void start() throws Exception {
    etcd = new FakeMetrics();
    client = TestTls.client(folder, "ca", "client", "client");
  }

  @ParameterizedTest(name = "certificate {0} with key file {1}")
  @CsvSource({"client, client-pkcs1", "client-ec, client-ec"})
  void metricsAreReadWithMutualTls(String certificate, String key) throws Exception {
    try (var other = TestTls.client(folder, "ca", certificate, key)) {
      // When
      MemberMetrics metrics = other.metrics(etcd.url(), LONG);

      // Then
      assertThat(metrics.memberId()).isEqualTo(1);
      assertThat(metrics.histograms()).hasSize(3);
    }
  }

  @Test
  void compressedPageGivesTheSameResult() throws Exception {
    // Given
    MemberMetrics plain = client.metrics(etcd.url(), LONG);
    etcd.mode = Mode.COMPRESSING;

    // When, Then
    assertThat(client.metrics(etcd.url(), LONG)).isEqualTo(plain);
  }

  @Test
  void limitAppliesToTheInflatedPage() throws Exception {
    // Given
    etcd.mode = Mode.COMPRESSING;
    etcd.page = "\n".repeat(5 << 20);
    // When, Then
    assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
        .hasMessageContaining("more than 4 MiB");
  }

  @Test
  void servedCertificateIsRecorded() throws Exception {
    // When
    client.metrics(etcd.url(), LONG);

    // Then
    assertThat(client.servedUntil(etcd.url())).isPresent();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "NOT_FOUND, UNREACHABLE, HTTP status 404",
    "ENDLESS,   UNREACHABLE, 4194304",
  })
  void pageOfOtherServerIsRejected(Mode mode, Failure failure, String message) throws Exception {
    // Given
    etcd.mode = mode;
    // When, Then
    assertThatThrownBy(() -> client.metrics(etcd.url(), LONG))
        .isInstanceOfSatisfying(
            EtcdCallException.class, e -> assertThat(e.failure()).isEqualTo(failure))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"SILENT", "TRICKLING"})
  void endlessPageEndsAtDeadline(Mode mode) throws Exception {
    // Given: an open connection
    client.metrics(etcd.url(), LONG);
    etcd.mode = mode;

    // When, Then
    assertThatThrownBy(() -> client.metrics(etcd.url(), SHORT))
        .isInstanceOfSatisfying(
            EtcdCallException.class, e -> assertThat(e.failure()).isEqualTo(Failure.TIMEOUT));
  }

  @Test
  void portWithOnlyGrpcHasNoMetrics() throws Exception {
    // Given: a port like that of k3s and RKE2
    try (var grpc = FakeEtcd.of(FakeEtcd.Mode.UP)) {
      assertThat(client.status(grpc.url(1), LONG).memberId()).isEqualTo(1);

      // When, Then
      assertThatThrownBy(() -> client.metrics(grpc.url(1), LONG))
          .isInstanceOf(EtcdCallException.class);
      assertThat(client.status(grpc.url(1), LONG).memberId()).isEqualTo(1);
    }
  }

  @Test
  void serverOfOtherCaIsNotTrusted() throws Exception {
    try (var other = TestTls.client(folder, "other-ca", "client", "client")) {
      assertThatThrownBy(() -> other.metrics(etcd.url(), LONG))
          .isInstanceOf(EtcdCallException.class);
      assertThat(etcd.requests).hasValue(0);
    }
  }

  @Test
  void nextCallUsesChangedFiles() throws Exception {
    // Given
    try (var other = TestTls.client(folder, "ca", "stranger", "stranger")) {
      assertThatThrownBy(() -> other.metrics(etcd.url(), LONG))
          .isInstanceOf(EtcdCallException.class);
      TestTls.place(folder, "ca", "client-ec", "client-ec");

      // When
      other.refreshCredentials();

      // Then
      assertThat(other.metrics(etcd.url(), LONG).memberId()).isEqualTo(1);
    }
  }

  @Test
  void noRequestWithoutCredentials() throws Exception {
    try (var other = new GrpcEtcdClient(TlsFiles.ofHost(folder.resolve("nowhere")))) {
      assertThatThrownBy(() -> other.metrics(etcd.url(), LONG))
          .isInstanceOfSatisfying(
              EtcdCallException.class,
              e -> assertThat(e.failure()).isEqualTo(Failure.CREDENTIALS_MISSING));
    }
  }
}
