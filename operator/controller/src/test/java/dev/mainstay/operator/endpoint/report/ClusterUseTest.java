package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.ips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterUseTest {
  private static final Map<String, Set<IpAddress>> DNS =
      Map.of(
          "cp.example.com", Set.of(ip("192.0.2.100")), "old.example.com", Set.of(ip("192.0.2.11")));
  private static final List<IpAddress> ADDRESSES = ips("192.0.2.100");

  @ParameterizedTest
  @CsvSource({
    "192.0.2.100:6443, true",
    "https://192.0.2.100:6443, true",
    "192.0.2.100, true",
    "https://192.0.2.100, false",
    "https://cp.example.com:6443, true",
    "https://192.0.2.100:8443, false",
    "https://192.0.2.11:6443, false",
    "https://old.example.com:6443, false",
    "https://unknown.example.com:6443, false",
    "not a server, false",
    "'', false",
  })
  void conditionIsTrueWhenConfigMapNamesVirtualIpAndPort(String server, boolean uses) {
    // When
    ConditionResult line =
        ClusterUse.of(
            ADDRESSES, 6443, 6443, List.of(new NamedServer("kube-system/kube-proxy", server)), DNS);

    // Then
    assertThat(line.status()).isEqualTo(uses ? ConditionStatus.TRUE : ConditionStatus.FALSE);
    assertThat(line.message()).contains("ConfigMap kube-system/kube-proxy");
    assertThat(line.message().contains("pod network")).isEqualTo(uses);
  }

  @Test
  void conditionIsUnknownWithoutKubeadmConfigMaps() {
    // When
    ConditionResult line = ClusterUse.of(ADDRESSES, 6443, 6443, List.of(), DNS);

    // Then
    assertThat(line.status()).isEqualTo(ConditionStatus.UNKNOWN);
    assertThat(line.message()).contains("nothing was checked");
  }

  @Test
  void endpointOfKubeadmWithoutPortMeansThePortOfTheApiServers() {
    // Given
    var named = List.of(new NamedServer(NamedServer.KUBEADM, "192.0.2.100"));

    // Then
    assertThat(ClusterUse.of(ADDRESSES, 8443, 6443, named, DNS).status())
        .isEqualTo(ConditionStatus.FALSE);
  }

  @ParameterizedTest
  @CsvSource({
    "kube-system/kubeadm-config, 192.0.2.100:6443, true",
    "kube-system/kubeadm-config, cp.example.com:6443, true",
    "kube-system/kubeadm-config, unknown.example.com:6443, true",
    "kube-system/kubeadm-config, old.example.com:6443, false",
    "kube-system/kubeadm-config, 192.0.2.11:6443, false",
    "kube-system/kubeadm-config, '', false",
    "kube-system/kube-proxy, 192.0.2.100:6443, false",
  })
  void onlyKubeadmEndpointStaysAfterRemoval(String configMap, String server, boolean kept) {
    assertThat(
            ClusterUse.named(
                Set.of(ip("192.0.2.100")), List.of(new NamedServer(configMap, server)), DNS))
        .isEqualTo(kept ? Set.of(ip("192.0.2.100")) : Set.of());
  }
}
