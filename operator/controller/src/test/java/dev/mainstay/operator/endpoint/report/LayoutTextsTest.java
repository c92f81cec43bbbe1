package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.endpoint.gate.AddressConflicts;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.Layout;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Conditions and refusals speak of the distribution that the nodes have. */
class LayoutTextsTest {
  private final SnapshotBuilder cluster = new SnapshotBuilder(Specs.with(""));

  @ParameterizedTest
  @CsvSource({"OTHER, KUBEADM", "K3S, K3S"})
  void configMapTellsOfKubeadmIfTheCertificatesDoNot(Layout found, Layout layout) {
    // When
    EndpointFacts seen =
        cluster.layout(found).servers(new NamedServer(NamedServer.KUBEADM, "")).build();

    // Then
    assertThat(seen.cluster().layout()).isEqualTo(layout);
  }

  @ParameterizedTest
  @CsvSource({
    "K3S, No etcd runs on",
    "RKE2, No etcd runs on",
    "KUBEADM, kubelet.conf",
    "OTHER, kubelet.conf"
  })
  void coldStartIsUnknownWithTheDistributionsCause(Layout layout, String cause) {
    // When
    EndpointFacts seen = cluster.layout(layout).node("cp-1", ip("192.0.2.11"), false).build();

    // Then
    assertThat(ColdStart.of(seen).status()).isEqualTo(ConditionStatus.UNKNOWN);
    assertThat(ColdStart.of(seen).message()).contains(cause);
  }

  @Test
  void serversOfK3sWithEtcdNeedNoKubeletConf() {
    var labels = Map.of(Labels.ETCD, "true");
    var server = new Node("cp-1", labels, List.of(), List.of(), List.of(), false, true, false);

    assertThat(ColdStart.ofRancher(List.of(server)).status()).isEqualTo(ConditionStatus.TRUE);
  }

  @ParameterizedTest
  @CsvSource({
    "KUBEADM, kubeadm-flags.env",
    "RKE2, /etc/rancher/rke2/config.yaml",
    "OTHER, --node-ip"
  })
  void kubeletThatTookTheAddressIsCorrectedInTheDistributionsFile(Layout layout, String place) {
    // Given
    String address = Specs.with("").addresses().getFirst();
    EndpointFacts seen =
        cluster.layout(layout).node("cp-1", ip(address), false).served(ip(address)).build();

    // When
    String refusal = AddressConflicts.noKubeletTookOurs(seen).toString();

    // Then
    assertThat(refusal).contains(place);
    assertThat(refusal.contains("kubeadm")).isEqualTo(layout == Layout.KUBEADM);
  }

  @ParameterizedTest
  @EnumSource(names = {"K3S", "RKE2"})
  void anonymousAccessIsAllowedWithTheDistributionsSetting(Layout layout) {
    // When
    var status = new ObservedCluster(1).layout(layout).checkCodes(Map.of("cp-1", 401)).status();

    // Then
    assertThat(String.valueOf(status.conditions()))
        .contains("kube-apiserver-arg")
        .doesNotContain("AuthenticationConfiguration");
  }
}
