package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.Layout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateCoverageTest {
  private static final List<IpAddress> VIPS = ips("192.0.2.100", "192.0.2.101");
  private static final Set<String> NODES = Set.of("cp-1", "cp-2");

  @Test
  void conditionIsTrueWhenAllCertificatesNameAllAddresses() {
    // When
    ConditionResult line =
        ofKubeadm(Map.of("cp-1", names("192.0.2.100", "192.0.2.101", "10.96.0.1")));

    // Then
    assertThat(line.status()).isEqualTo(ConditionStatus.TRUE);
    assertThat(line.message()).endsWith("; cp-2 does not answer.");
  }

  @Test
  void missingAddressIsNamedWithServersAndGuide() {
    // When
    ConditionResult line =
        ofKubeadm(
            Map.of("cp-1", names("192.0.2.100"), "cp-2", names("192.0.2.100", "192.0.2.101")));

    // Then
    assertThat(line.status()).isEqualTo(ConditionStatus.FALSE);
    assertThat(line.message())
        .startsWith("The API server's certificate lacks virtual IP 192.0.2.101 on cp-1:")
        .contains(
            "add 192.0.2.101 to apiServer.certSANs",
            "docs/migrate.md#add-the-address-to-the-certificate")
        .doesNotContain("mv /etc/kubernetes");
    assertThat(line.message().length()).isLessThan(2048);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          K3S   | tls-san in /etc/rancher/k3s/config.yaml, then systemctl restart k3s.
          RKE2  | tls-san in /etc/rancher/rke2/config.yaml, then systemctl restart rke2-server.
          OTHER | docs/ports.md#distributions.
          """)
  void otherDistributionsGetTheirOwnCommandsOrNone(Layout layout, String remedy) {
    // When
    ConditionResult line =
        CertificateCoverage.of(VIPS, NODES, Map.of("cp-1", names("192.0.2.100")), layout);

    // Then
    assertThat(line.message()).endsWith(remedy).doesNotContain("kubeadm");
  }

  @Test
  void conditionIsUnknownWithoutHandshake() {
    assertThat(ofKubeadm(Map.of()).status()).isEqualTo(ConditionStatus.UNKNOWN);
  }

  private static Set<IpAddress> names(String... addresses) {
    return Set.copyOf(ips(addresses));
  }

  private static ConditionResult ofKubeadm(Map<String, Set<IpAddress>> certificates) {
    return CertificateCoverage.of(VIPS, NODES, certificates, Layout.KUBEADM);
  }
}
