package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.backup.NodeCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeadmCertificatesTest {
  private static final Path SAMPLES = Path.of("../controller/src/test/resources/etcd-tls");

  @TempDir Path node;

  @Test
  void firstCertificateAndFirstAuthorityToExpireAreNamed() throws IOException {
    // Given
    write("pki/apiserver.crt", pem("server") + pem("expired"));
    write("pki/apiserver.old.crt", pem("expired"));
    write("pki/apiserver-etcd-client.crt", pem("expired").replace("\n", "\r\n"));
    write("pki/etcd/ca.crt", pem("expired") + pem("ca"));

    // When, Then
    assertThat(KubeadmCertificates.read(node))
        .map(one -> one.path() + " " + one.notAfter())
        .containsExactly(
            "/etc/kubernetes/pki/apiserver-etcd-client.crt 2026-11-20T20:55:14Z",
            "/etc/kubernetes/pki/etcd/ca.crt 2126-10-28T12:10:10Z");
  }

  @ParameterizedTest
  @CsvSource({
    "pki/front-proxy-client.crt, no certificate",
    "pki/ca.crt, ''",
    "scheduler.conf, ''",
    "admin.conf, 'client-certificate-data: b2xk'"
  })
  void damagedFileIsNamedWithoutDates(String name, String text) throws IOException {
    // Given
    write("pki/apiserver.crt", pem("server"));
    write(name, text);

    // When, Then
    assertThat(KubeadmCertificates.read(node))
        .hasSize(2)
        .endsWith(new NodeCertificate("/etc/kubernetes/" + name, "", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "users:\n- user:\n    client-certificate-data: DATA\n    client-key-data: c2VjcmV0\n",
        "# client-certificate-data: b2xk\r\nusers: [{user: {client-certificate-data: 'DATA'}}]\r\n",
        "{\"users\": [{\"user\": {\"client-certificate-data\": \"DATA\"}}]}"
      })
  void kubeconfigIsReadInEachForm(String text) throws IOException {
    // Given
    byte[] expired = Files.readAllBytes(SAMPLES.resolve("expired.crt"));
    write("scheduler.conf", text.replace("DATA", Base64.getEncoder().encodeToString(expired)));
    write("kubelet.conf", "users: [{user: {client-certificate: /var/lib/kubelet/pki/a.pem}}]");
    write("pki/apiserver.crt", pem("server"));

    // When, Then
    assertThat(KubeadmCertificates.read(node))
        .map(NodeCertificate::path)
        .containsExactly("/etc/kubernetes/scheduler.conf");
  }

  private static String pem(String name) throws IOException {
    return Files.readString(SAMPLES.resolve(name + ".crt"));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(node.resolve(name).getParent());
    Files.writeString(node.resolve(name), text);
  }
}
