package dev.mainstay.operator.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.status.CertificateDate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateFilesTest {
  @TempDir private Path folder;

  @Test
  void unrelatedAuthorityThatLastsLongerDoesNotCount() throws IOException {
    // Given
    TestTls.place(folder, "past-ca", "client", "client");
    String unrelated = Files.readString(folder.resolve("ca.crt"));
    TestTls.place(folder, "ca", "client", "client");
    List<CertificateDate> alone = dates("");

    // When
    Files.writeString(folder.resolve("ca.crt"), unrelated, StandardOpenOption.APPEND);

    // Then
    assertThat(dates("")).hasSize(2).isEqualTo(alone);
  }

  @Test
  void externalEtcdHasOnlyTheReadableFilesOfItsSecret() throws IOException {
    // Given
    TestTls.place(folder, "ca", "client", "client");
    Path secret = Files.createDirectory(folder.resolve("outside"));
    Files.copy(folder.resolve("client.crt"), secret.resolve("tls.crt"));
    Files.writeString(secret.resolve("ca.crt"), "no certificate");

    // When, then
    assertThat(dates("outside", "outside", "missing"))
        .extracting(date -> date.kind() + " " + date.place())
        .containsExactly("ETCD_CLIENT_IN_SECRET Secret system/outside");
  }

  private List<CertificateDate> dates(String... secrets) {
    Settings settings =
        Settings.from(
            Map.of(
                "POD_NAME", "operator",
                "POD_NAMESPACE", "system",
                "NODE_NAME", "cp-1",
                "HOST_IP", "127.0.0.1",
                "MAINSTAY_DATAPLANE_IMAGE", "mainstay:dev",
                "MAINSTAY_KUBE_VIP_IMAGE", "kube-vip:dev",
                "MAINSTAY_ETCD_CERT_DIR", folder.toString(),
                "MAINSTAY_ETCD_SECRETS_DIR", folder.toString()));
    return new CertificateFiles(settings, null, List.of(secrets)).dates(List.of());
  }
}
