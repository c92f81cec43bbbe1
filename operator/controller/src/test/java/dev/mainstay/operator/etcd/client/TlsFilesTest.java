package dev.mainstay.operator.etcd.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.status.Layout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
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
          no such file or directory, docs/ports.md#distributions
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

  @ParameterizedTest
  @CsvSource({"ca.crt, CERTIFICATE, holds no certificate", "tls.key, PRIVATE KEY, cannot be used"})
  void deeplyNestedBlockIsNotParsed(String file, String kind, String problem) throws IOException {
    // Given
    place("ca", "client", "client");
    byte[] nested = HexFormat.of().parseHex("3080".repeat(30_000) + "0000".repeat(30_000));
    Files.writeString(
        folder().resolve(file),
        "-----BEGIN %s-----\n%s\n-----END %s-----\n"
            .formatted(kind, Base64.getEncoder().encodeToString(nested), kind));

    // When, Then
    assertRefused(
        "Secret mainstay-system/etcd-client: %s %s: a PEM block is larger"
            .formatted(file, problem));
  }

  @Test
  void bundleOfManyCertificatesIsRead() throws Exception {
    String bundle = Files.readString(TestTls.SOURCE.resolve("ca.crt")).repeat(200);

    assertThat(TlsFiles.parse(bundle.getBytes(ISO_8859_1))).hasSize(200);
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
