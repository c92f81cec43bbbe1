package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceReaderTest {
  private static final KubeJson JSON = new KubeJson();
  private static final String API = "dev.mainstay.api.v1alpha1.";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EtcdTopology         | actions: {mode: Heal}          | spec.actions.mode is "Heal", but this operator supports only Observe, Recommend, Repair.
          EtcdTopology         | probe: {intervalSeconds: soon} | spec.probe.intervalSeconds is "soon", which this operator cannot read.
          ControlPlaneEndpoint | provider: X, deletionPolicy: Z | KubeVip; spec.deletionPolicy is "Z"
          ControlPlaneEndpoint | port: 99999999999              | spec.port is 99999999999
          ControlPlaneEndpoint | virtualIPs: [null]             | spec is {"virtualIPs":[null]}
          AddressPool          | addresses: [{from: a}]         | spec.addresses[0] is {"from":"a"}
          AddressPool          | nodeSelector: {matchExpressions: [{key: a, operator: Gt}]} | spec.nodeSelector.matchExpressions[0].operator is "Gt"
          """)
  void copyOfAnUnreadableResourceNamesFieldAndValue(String kind, String spec, String text)
      throws Exception {
    var resource = (HasMetadata) read(Class.forName(API + kind), "spec", spec);

    assertThat(Unreadable.message(JSON.clone(resource)).orElseThrow())
        .startsWith(kind + " main: ")
        .contains(text);
  }

  @Test
  void othersStillSeeAddressesAndPort() {
    var endpoint =
        read(
            ControlPlaneEndpoint.class,
            "spec",
            "provider: X, port: 8443, virtualIPs: [{address: 192.0.2.10}]");

    assertThat(endpoint.getSpec().addresses()).containsExactly("192.0.2.10");
    assertThat(endpoint.getSpec().port()).isEqualTo(8443);
  }

  @Test
  void unreadableTopologyIsOnlyObservedAndKeepsItsGuard() {
    var topology =
        read(EtcdTopology.class, "spec", "actions: {mode: Repair}, disruption: {guard: later}");

    MonitorConfig watch = MonitorConfig.of(topology, List.of());

    assertThat(watch.paused()).isTrue();
    assertThat(watch.repairs()).isNull();
    assertThat(watch.guard()).isNotNull();
    assertThat(MonitorConfig.isNeeded(topology)).isTrue();
    assertThat(MonitorConfig.isNeeded(read(EtcdTopology.class, "spec", "topology: Hosted")))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EtcdTopology         | state: Later, summary: a                       | state: Unknown, summary: a
          EtcdTopology         | members: [{id: a, health: Later}, {id: b}]     | members: [{id: b}]
          EtcdTopology         | members: [{id: a, alarms: [LATER, NOSPACE]}]   | members: [{id: a, alarms: [NOSPACE]}]
          EtcdTopology         | quorum: {precision: Later}, summary: a         | summary: a
          ControlPlaneEndpoint | nodes: [{name: a, role: Later}]                | nodes: [{name: a, role: Unknown}]
          ControlPlaneEndpoint | failover: {total: 1, history: [{kind: Later}]} | failover: {total: 1, history: []}
          AddressPool          | used: many, statusPort: 9500                   | statusPort: 9500
          """)
  void statusLosesOnlyWhatCannotBeRead(String kind, String status, String rest) throws Exception {
    var resource = (CustomResource<?, ?>) read(Class.forName(API + kind), "status", status);

    assertThat(Unreadable.is(resource)).isFalse();
    assertThat(resource.getStatus())
        .isEqualTo(JSON.unmarshal("---\n{" + rest + "}", Class.forName(API + kind + "Status")));
  }

  private static <T> T read(Class<T> kind, String part, String fields) {
    return JSON.unmarshal("metadata: {name: main}\n%s: {%s}".formatted(part, fields), kind);
  }
}
