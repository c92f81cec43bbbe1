package dev.mainstay.operator.etcd.config;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads resources in the form in which users write them. */
class MonitorConfigTest {
  private static final Map<String, String> CONTROL_PLANE = Map.of(Labels.CONTROL_PLANE, "");

  @Test
  void stackedEtcdIsWatchedOnSelectedNodes() {
    // When
    MonitorConfig watch = MonitorConfig.of(topology("topology: Stacked"), nodes());

    // Then
    assertThat(watch.targets().nodes())
        .containsExactly(
            EtcdSamples.node("cp-1", "192.0.2.1", true),
            new NodeFact("cp-2", "192.0.2.2", true, "", List.of("192.0.2.2"), true));
    assertThat(watch.targets().otherNodes()).extracting(NodeFact::name).containsExactly("w-1");
    assertThat(watch.targets().endpoints()).isEmpty();
    assertThat(watch.secret()).isEmpty();
    assertThat(watch.cordoned()).containsExactly("cp-2");
    assertThat(watch.recommend()).isFalse();
    assertThat(watch.intervalSeconds()).isEqualTo(2);
  }

  @Test
  void replicasThatCureAnExternalEtcdAreThoseOfTheControlPlane() {
    // Given
    EtcdTopology topology =
        topology(
            """
            topology: External
              external: {endpoints: [{url: "https://192.0.2.9"}], secretRef: {name: etcd}}
              actions: {mode: Repair}
            """);

    // When
    MonitorConfig watch = MonitorConfig.of(topology, nodes());

    // Then
    assertThat(watch.replicas()).isEqualTo(Map.of("cp-1", "192.0.2.1", "cp-2", "192.0.2.2"));
  }

  @Test
  void twoSpellingsOfAnAddressAreOneEndpoint() {
    // Given
    EtcdTopology topology =
        topology(
            """
            topology: External
              external:
                endpoints: [{url: "https://[2001:DB8:0::2]"}, {url: "https://[2001:db8::2]:2379"}]
                secretRef: {name: etcd}
            """);

    // When
    MonitorConfig watch = MonitorConfig.of(topology, nodes());

    // Then
    assertThat(watch.targets().endpoints())
        .containsExactly(URI.create("https://[2001:db8::2]:2379"));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # value of the control-plane label, label etcd on cp-1 and w-1, selected
          '',                                 false,                      cp-1 cp-2
          '',                                 true,                       cp-1 cp-2
          true,                               false,                      cp-1 cp-2
          true,                               true,                       cp-1 w-1
          """)
  void labelOfEtcdSelectsNodesExceptWithKubeadm(String value, boolean etcd, String selected) {
    // Given
    Map<String, String> member = etcd ? Map.of(Labels.ETCD, "true") : Map.of();
    Map<String, String> server = Map.of(Labels.CONTROL_PLANE, value);
    Map<String, String> both = new HashMap<>(member);
    both.putAll(server);
    List<Node> nodes = List.of(node("cp-1", both), node("cp-2", server), node("w-1", member));

    // When
    MonitorConfig watch = MonitorConfig.withoutWorkers(topology("topology: Stacked"), nodes);

    // Then
    assertThat(watch.targets().nodes())
        .extracting(NodeFact::name)
        .containsExactly(selected.split(" "));
  }

  @Test
  void nodeWithoutIpv4IsWatchedAtItsIpv6Address() {
    // Given
    List<String> addresses = List.of("cp-1", "2001:db8::1");
    var node = new Node("cp-1", CONTROL_PLANE, List.of(), addresses, List.of(), false, true, false);

    // When
    MonitorConfig watch = MonitorConfig.of(topology("topology: Stacked"), List.of(node));

    // Then
    assertThat(watch.targets().nodes())
        .extracting(NodeFact::address)
        .containsExactly("2001:db8::1");
  }

  @Test
  void fileOnDiskHasOnlyWorkersThatAreEndpoints() {
    // Given
    EtcdTopology topology =
        topology(
            """
            topology: External
              external: {endpoints: [{url: "https://192.0.2.4"}], secretRef: {name: etcd}}
            """);
    List<Node> nodes =
        List.of(node("cp-1", CONTROL_PLANE), node("w-3", Map.of()), node("w-4", Map.of()));

    // When
    MonitorConfig stored = MonitorConfig.withoutWorkers(topology, nodes);

    // Then
    assertThat(stored.targets().otherNodes())
        .extracting(NodeFact::name)
        .containsExactly("cp-1", "w-4");
    assertThat(MonitorConfig.of(topology, nodes).targets().otherNodes()).hasSize(3);
  }

  @Test
  void externalEtcdIsWatchedAtItsEndpoints() {
    // Given
    EtcdTopology topology =
        topology(
            """
            topology: External
              external:
                endpoints:
                - {url: "https://etcd-1.example:2379", zone: a}
                - {url: "https://[2001:db8::2]", zone: b}
                - {url: "https://etcd-3.example"}
                secretRef: {name: etcd-events}
              expectations: {members: 3}
              actions: {mode: Recommend}
              probe: {intervalSeconds: 5, electionTimeoutSeconds: 4}
            """);

    // When
    MonitorConfig watch = MonitorConfig.of(topology, nodes());

    // Then
    assertThat(watch.targets().nodes()).isEmpty();
    assertThat(watch.targets().endpoints())
        .containsExactly(
            URI.create("https://etcd-1.example:2379"),
            URI.create("https://[2001:db8::2]:2379"),
            URI.create("https://etcd-3.example:2379"));
    assertThat(watch.targets().zones())
        .containsExactlyInAnyOrderEntriesOf(
            Map.of("etcd-1.example", "a", "2001:db8::2", "b", "etcd-3.example", ""));
    assertThat(watch.secret()).isEqualTo("etcd-events");
    assertThat(watch.targets().expectedMembers()).isEqualTo(3);
    assertThat(watch.recommend()).isTrue();
    assertThat(watch.intervalSeconds()).isEqualTo(5);
    assertThat(watch.targets().electionTimeoutSeconds()).isEqualTo(4);
  }

  @Test
  void resourcesWithSameServersAreRecognised() {
    // Given
    MonitorConfig stacked = MonitorConfig.of(topology("topology: Stacked"), nodes());
    MonitorConfig events =
        MonitorConfig.of(topology("topology: Stacked\n  stacked: {clientPort: 2381}"), nodes());

    // When, Then
    assertThat(stacked.sameServers(stacked)).isTrue();
    assertThat(stacked.sameServers(events)).isFalse();
  }

  @Test
  void externalEtcdWithoutValidEndpointDoesNotDisplaceStackedOne() {
    // Given
    MonitorConfig stacked = MonitorConfig.of(topology("topology: Stacked"), nodes());
    EtcdTopology malformed =
        topology(
            """
            topology: External
              external: {endpoints: [{url: "https://[1:2:3]"}], secretRef: {name: etcd}}
            """);

    // When, Then
    assertThat(MonitorConfig.of(malformed, nodes()).sameServers(stacked)).isFalse();
  }

  @Test
  void watchCanBeSavedAsJson() throws Exception {
    // Given
    var json = new ObjectMapper();
    MonitorConfig stacked = MonitorConfig.of(topology("topology: Stacked"), nodes());

    // When
    MonitorConfig read = json.readValue(json.writeValueAsString(stacked), MonitorConfig.class);

    // Then
    assertThat(read).isEqualTo(stacked);
  }

  private static EtcdTopology topology(String spec) {
    return Serialization.unmarshal(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: EtcdTopology
        metadata: {name: main}
        spec:
          %s
        """
            .formatted(spec),
        EtcdTopology.class);
  }

  private static List<Node> nodes() {
    return List.of(
        node("cp-2", CONTROL_PLANE, true), node("cp-1", CONTROL_PLANE), node("w-1", Map.of()));
  }

  private static Node node(String name, Map<String, String> labels) {
    return node(name, labels, false);
  }

  private static Node node(String name, Map<String, String> labels, boolean cordoned) {
    String address = "192.0.2." + name.charAt(name.length() - 1);
    return new Node(
        name, labels, List.of(ip(address)), List.of(address), List.of(), cordoned, true, false);
  }
}
