package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.status.Layout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error messages for every mistake that users can make in a Secret. */
class TlsFilesTest {
  @TempDir Path mounts;

  @Test
  void secretThatChartDoesNotNameIsReportedAsNotMounted() {
    assertRefused("Secret mainstay-system/etcd-client: is not mounted. ");
  }

  @Test
  void missingSecretIsReported() throws IOException {
    // Given
    Files.createDirectory(folder());

    // When, Then
    assertRefused("Secret mainstay-system/etcd-client: ca.crt does not exist. ");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # cause,                   remedy
          permission denied,         etcd.certificates.anyOwner
          no such file or directory, docs/distributions.md
          """)
  void errorTellsWhyTheSidecarCopiedNothing(String cause, String remedy) throws IOException {
    // Given
    String problem = "/etc/kubernetes/pki/etcd/ca.crt on cp-1: " + cause;
    Files.writeString(mounts.resolve("..problem"), problem + "\n");

    // When, Then
    assertThatThrownBy(() -> TlsFiles.ofHost(mounts).read())
        .hasMessageContainingAll(problem, remedy)
        .hasMessageNotContaining("does not exist");
  }

  @Test
  void layoutIsSeenWhenTheSidecarFindsItLater() throws IOException {
    // Given
    TlsFiles files = TlsFiles.ofHost(mounts);
    assertThat(files.layout()).isEqualTo(Layout.OTHER);

    // When
    Files.writeString(mounts.resolve("..layout"), "K3S\n");

    // Then
    assertThat(files.layout()).isEqualTo(Layout.K3S);
  }

  @Test
  void errorNamesMissingKey() throws IOException {
    // Given
    place("ca", "client", "client");
    Files.delete(folder().resolve("tls.key"));

    // When, Then
    assertRefused("Secret mainstay-system/etcd-client: tls.key does not exist. ");
  }

  @Test
  void errorNamesKeyThatDoesNotFit() throws IOException {
    // Given
    place("ca", "client", "stranger");

    // When, Then
    assertRefused("Secret mainstay-system/etcd-client: tls.key does not belong to tls.crt. ");
  }

  @Test
  void errorNamesFileWithoutCertificate() throws IOException {
    // Given
    place("ca", "client", "client");
    Files.writeString(folder().resolve("ca.crt"), "hello");

    // When, Then
    assertRefused("Secret mainstay-system/etcd-client: ca.crt holds no certificate");
  }

  @Test
  void tooLargeFileIsNotRead() throws IOException {
    // Given
    place("ca", "client", "client");
    try (var file = new RandomAccessFile(folder().resolve("tls.crt").toFile(), "rw")) {
      file.setLength(10 << 20);
    }

    // When, Then
    assertRefused("Secret mainstay-system/etcd-client: tls.crt is larger than 1 MiB. ");
  }

  private void assertRefused(String problem) {
    ThrowingCallable use =
        () -> {
          TlsFiles files = TlsFiles.ofSecret(folder(), "mainstay-system", "etcd-client");
          files.credentials(files.read(), new ServedCertificates());
        };
    assertThatThrownBy(use)
        .isInstanceOf(EtcdCallException.class)
        .hasMessageStartingWith(problem)
        .hasMessageContaining("the chart's value etcd.secrets must name it");
  }

  private Path folder() {
    return mounts.resolve("etcd-client");
  }

  private void place(String ca, String certificate, String key) throws IOException {
    Files.createDirectory(folder());
    Files.copy(TestTls.SOURCE.resolve(ca + ".crt"), folder().resolve("ca.crt"));
    Files.copy(TestTls.SOURCE.resolve(certificate + ".crt"), folder().resolve("tls.crt"));
    Files.copy(TestTls.SOURCE.resolve(key + ".key"), folder().resolve("tls.key"));
  }
}
