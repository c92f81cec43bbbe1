package dev.mainstay.e2e.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Invalid resources are refused with a helpful message, and the existing ones keep working. In CI,
 * {@link SchemaE2E} runs the cases that need no operator.
 */
@RequiresDocker
class BadInputE2E {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private Mainstay mainstay;
  private KubeadmCluster cluster;

  @BeforeEach
  void whole() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
  }

  @AfterEach
  void clean() {
    for (String kind : List.of("controlplaneendpoints", "etcdtopologies")) {
      if (names("/apis/mainstay.dev/v1alpha1/" + kind).contains("bad")) {
        cluster.kubectl("delete", kind, "bad", "--ignore-not-found").orThrow("delete " + kind);
      }
    }
    assertThat(names("/apis/apps/v1/namespaces/" + Mainstay.NAMESPACE + "/daemonsets"))
        .as("nothing is rendered for bad input")
        .noneMatch(name -> name.contains("-bad-lb-"));
  }

  private List<String> names(String path) {
    return cluster
        .read(path)
        .json("get " + path)
        .path("items")
        .valueStream()
        .map(item -> item.at("/metadata/name").asText())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(textBlock = BadEndpoint.REFUSED)
  @Tag("whole")
  void schemaRefusesEndpoint(String address, int port, String nic, String text) {
    // When
    LabException refusal =
        assertThrows(LabException.class, () -> cluster.apply(BadEndpoint.yaml(address, port, nic)));

    // Then
    assertThat(refusal).hasMessageContaining(text);
  }

  @ParameterizedTest
  @CsvSource(textBlock = BadEndpoint.REFUSED_FIELDS)
  @Tag("whole")
  void schemaRefusesField(String field, String text) {
    // When
    LabException refusal =
        assertThrows(
            LabException.class,
            () -> cluster.apply(BadEndpoint.yaml(BadEndpoint.unescaped(field))));

    // Then
    assertThat(refusal).hasMessageContaining(text);
  }

  @ParameterizedTest
  @CsvSource(textBlock = BadEndpoint.CORRECTIONS)
  @Tag("whole")
  void schemaAcceptsCorrection(String before, String after) {
    // Given
    cluster.apply(BadEndpoint.yaml("paused: true, " + before));

    // When
    cluster.apply(BadEndpoint.yaml("paused: true, " + after));

    // Then
    assertThat(generation("cpep")).isEqualTo("2");
  }

  @Test
  void schemaAcceptsAnotherTopology() {
    // Given
    cluster.apply(BadTopology.yaml("topology: Stacked"));

    // When
    cluster.apply(BadTopology.yaml(BadTopology.external("https://" + cluster.virtualIp(1))));

    // Then
    assertThat(generation("etcdtopo")).isEqualTo("2");
  }

  private String generation(String kind) {
    return cluster
        .kubectl("get", kind, "bad", "-o", "jsonpath={.metadata.generation}")
        .orThrow("get " + kind)
        .strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          virtualIPs: [{address: FREE, preferredNode: cp-9}] | PreferredNodeMissing
          virtualIPs: [{address: FREE}], haproxyKeepalived: {images: {haproxy: "evil.example/dp:1"}} | ImageNotAllowed
          """)
  void invalidFieldIsReportedAsStalled(String fields, String reason) {
    // When
    cluster.apply(BadEndpoint.yaml("port: 7443, " + fields.replace("FREE", cluster.virtualIp(1))));

    // Then
    assertThat(stalledMessage(reason)).startsWith("ControlPlaneEndpoint bad: ");
  }

  @ParameterizedTest
  @CsvSource({
    "NODE,        7443, '',    AddressBelongsToNode",
    "POD,         7443, '',    AddressInPodRange",
    "10.96.3.3,   7443, '',    AddressInServiceRange",
    "FREE,        7443, eth9,  InterfaceMissing",
    "192.0.2.7,   7443, '',    NoInterfaceForAddress",
    "MAIN,        7443, '',    AddressTaken",
    "EDGE,        7443, '',    AddressNotUsable",
    "FREE,        2379, '',    PortInUseOnNode",
    "FREE,        10250, '',   PortInUseOnNode"
  })
  void invalidAddressOrPortIsReportedAsStalled(
      String address, int port, String nic, String reason) {
    // Given
    String real =
        switch (address) {
          case "NODE" -> cluster.node("cp-2").address();
          case "FREE" -> cluster.virtualIp(1);
          case "MAIN" -> mainstay.virtualIp();
          case "POD" -> podOf("cp-2");
          case "EDGE" -> mainstay.virtualIp().replaceFirst("[0-9]+$", "255");
          default -> address;
        };

    // When
    cluster.apply(BadEndpoint.yaml(real, port, nic));

    // Then
    String message = stalledMessage(reason);
    assertThat(message).startsWith("ControlPlaneEndpoint bad: ");
    assertThat(Conditions.status(mainstay.endpoint(), "Ready")).isEqualTo("True");
  }

  /** Returns an address in the pod range of the node. */
  private String podOf(String node) {
    return cluster
        .kubectl("get", "node", node, "-o", "jsonpath={.spec.podCIDR}")
        .orThrow("get node " + node)
        .strip()
        .replaceFirst("[0-9]+/24$", "77");
  }

  /** The old resource is still being reconciled when a new one with the same name is created. */
  @RepeatedTest(5)
  void reconcilesResourceThatWasRecreatedAtOnce(RepetitionInfo info) {
    // When
    cluster
        .exec(
            cluster.liveControlPlaneNode(),
            "sh",
            "-ec",
            createDeleteCreate(20 * (info.getCurrentRepetition() - 1)))
        .orThrow("make, delete and make again");

    // Then
    assertThat(stalledMessage("PortInUseOnNode")).startsWith("ControlPlaneEndpoint bad: ");
  }

  /** Uses curl, because a start of kubectl takes longer than a reconcile. */
  private String createDeleteCreate(int millis) {
    return """
    kubectl proxy --port=8901 >/dev/null & trap "kill $!" EXIT
    all=http://127.0.0.1:8901/apis/mainstay.dev/v1alpha1/controlplaneendpoints
    make() {
      curl -sSf -H 'Content-Type: application/yaml' --data-binary '%s' $all >/dev/null
    }
    curl -sSf --retry 20 --retry-delay 1 --retry-connrefused $all >/dev/null
    make; sleep %s; curl -sSf -X DELETE $all/bad >/dev/null; make
    """
        .formatted(BadEndpoint.yaml(cluster.virtualIp(1), 2379, ""), millis / 1000.0);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = BadTopology.REFUSED)
  @Tag("whole")
  void schemaRefusesTopology(String spec, String text) {
    // When
    LabException refusal =
        assertThrows(LabException.class, () -> cluster.apply(BadTopology.yaml(spec)));

    // Then
    assertThat(refusal).hasMessageContaining(text);
  }

  @Test
  void topologyWithoutSecretIsStalled() {
    // When
    cluster.apply(BadTopology.yaml(BadTopology.external("https://192.0.2.1:2379")));

    // Then
    Waiting.until(
        "Stalled with the Secret's name",
        LIMIT,
        Duration.ofMillis(500),
        () -> BadTopology.says(cluster, "Stalled", "True", "CredentialsMissing", "Secret"));
    assertThat(BadTopology.says(cluster, "QuorumAvailable", "Unknown", "CredentialsMissing", ""))
        .isTrue();
    assertThat(mainstay.topology().getStatus().state().name()).isNotEqualTo("Unknown");
  }

  @Test
  void secondStackedTopologyIsStalled() {
    // When
    cluster.apply(BadTopology.yaml("topology: Stacked"));

    // Then
    Waiting.until(
        "Stalled, naming the first",
        LIMIT,
        Duration.ofMillis(500),
        () -> BadTopology.says(cluster, "Stalled", "True", "AnotherTopologyActive", "main"));
  }

  private String stalledMessage(String reason) {
    ControlPlaneEndpoint bad =
        mainstay.awaitEndpoint(
            "bad",
            "ControlPlaneEndpoint bad is Stalled with reason " + reason,
            LIMIT,
            e -> stalled(e, reason).isPresent());
    return stalled(bad, reason).orElseThrow().message();
  }

  private static Optional<Condition> stalled(ControlPlaneEndpoint bad, String reason) {
    return Conditions.find(bad, "Stalled")
        .filter(c -> c.status().equals("True") && c.reason().equals(reason));
  }
}
