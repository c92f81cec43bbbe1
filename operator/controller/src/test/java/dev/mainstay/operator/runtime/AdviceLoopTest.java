package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.DAEMON_SETS;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.status.EndpointReason;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * A user does what {@code Stalled} says. The stand-in has no schema: {@code CrdGoldenTest} shows
 * that no rule refuses an edit as such, and {@code AdviceE2E} makes edits in a real cluster.
 */
@Execution(CONCURRENT)
@Order(1) // its cases are the longest
class AdviceLoopTest {
  /** These need a human, too, but belong to other conditions. */
  private static final Set<EndpointReason> NEVER_STALL =
      Set.of(
          EndpointReason.KUBELET_NEEDS_VIRTUAL_IP,
          EndpointReason.ADDRESS_NOT_IN_CERTIFICATE,
          EndpointReason.CERTIFICATE_EXPIRING,
          EndpointReason.CERTIFICATE_EXPIRED,
          EndpointReason.AUTHORITY_EXPIRING,
          EndpointReason.COMPONENT_DOWN,
          EndpointReason.KEYS_DIFFER,
          EndpointReason.OTHER_SERVER_NAMED,
          EndpointReason.ANONYMOUS_ACCESS_OFF,
          EndpointReason.HEALTH_CHECK_FORBIDDEN,
          EndpointReason.CONNECTION_LIMIT,
          EndpointReason.PAUSED_BY_USER,
          EndpointReason.ADDRESS_MANAGED_BY_KUBE_VIP,
          EndpointReason.SERVICE_HANDED_BACK);

  private OperatorLoop loop;
  private User user;

  @BeforeEach
  void makeCluster(@TempDir Path folder) throws Exception {
    loop = new OperatorLoop(folder);
    user = new User(loop);
  }

  @AfterEach
  void stop() throws Exception {
    loop.close();
  }

  @Test
  void everyReasonThatNeedsAHumanHasAMistake() {
    // Given: the reasons between those of a healthy endpoint and those that pass
    Set<EndpointReason> reasons =
        EnumSet.range(EndpointReason.NOT_PAUSED, EndpointReason.CHECKING_SERVICE);
    reasons.removeAll(Set.of(EndpointReason.NOT_PAUSED, EndpointReason.CHECKING_SERVICE));
    reasons.removeAll(NEVER_STALL);
    Stream<Mistake> grouped =
        Stream.concat(EarlyMistakes.GROUPS.stream(), LateMistakes.GROUPS.stream())
            .flatMap(group -> group.getPayload().stream());

    // Then
    assertThat(Stream.concat(grouped, Stream.of(EarlyMistakes.ONLY_IPV6)))
        .extracting(Mistake::reason)
        .containsExactlyInAnyOrderElementsOf(reasons);
  }

  /** The resource is paused, so that no roll-out begins before the last mistake is corrected. */
  @ParameterizedTest(name = "about {0}")
  @FieldSource("dev.mainstay.operator.runtime.EarlyMistakes#GROUPS")
  void adviceLeadsToAFirstRollOut(List<Mistake> mistakes) {
    // Given
    EarlyMistakes.prepare(user);
    loop.start();

    // When
    for (Mistake mistake : mistakes) {
      user.edit("'port': 8443, 'provider': 'HAProxyKeepalived'");
      follow(mistake, "False PausedByUser");
    }
    user.edit("'paused': false");

    // Then
    user.awaitServed();
  }

  @ParameterizedTest(name = "about {0}")
  @FieldSource("dev.mainstay.operator.runtime.LateMistakes#GROUPS")
  void adviceLeadsBackToAServedAddress(List<Mistake> mistakes) {
    // Given
    EarlyMistakes.prepare(user);
    user.edit("'paused': false");
    startServing();

    // When, Then
    mistakes.forEach(mistake -> follow(mistake, "True RolledOut"));
  }

  @Test
  void adviceLetsAnEndpointWithOnlyIpv6GoOn() {
    // Given
    Mistake mistake = EarlyMistakes.ONLY_IPV6;
    Runnable remedy = mistake.make().apply(user);
    loop.start();
    user.await("Stalled", "True " + mistake.reason().text(), mistake.advice());

    // When
    remedy.run();

    // Then
    user.await("Stalled", "False NotStalled", "");
  }

  private void follow(Mistake mistake, String ready) {
    Runnable remedy = mistake.make().apply(user);
    user.await("Stalled", "True " + mistake.reason().text(), mistake.advice());
    remedy.run();
    user.await("Ready", ready, "");
    user.repairNodes();
  }

  @Test
  void newResourceWithAnotherPortLeavesTheOrphanAndTheServiceAlone() {
    // Given
    user.edit("'kubernetesService': 'VirtualIP'");
    startServing();
    List<JsonNode> before = loop.dataPlane();
    List<? extends JsonNode> slices = loop.objects().list(User.SLICES);

    // When
    loop.objects().delete(ENDPOINTS, "main");
    user.create(
        "main",
        "'port': 8444, 'kubernetesService': 'VirtualIP', 'virtualIPs': [{'address': '127.0.0.9'}]");

    // Then
    user.await("Stalled", "True ChangeWouldInterrupt", "mainstay.dev/give-up=port=8443");
    user.await("Available", "True Answering", "");
    assertThat(user.endpoint().at("/status/endpoint").asText()).endsWith(":8443");
    assertThat(loop.dataPlane()).isEqualTo(before);
    assertThat(loop.objects().list(User.SLICES)).isEqualTo(slices);
  }

  @Test
  void deletionKeepsTheAddressOfTheClusterThatAHeldBackEditHasRemoved() {
    // Given
    user.put(
        "/api/v1/namespaces/kube-system/configmaps",
        """
        {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': 'kubeadm-config'},
         'data': {'ClusterConfiguration': 'controlPlaneEndpoint: 127.0.0.9:8443'}}""");
    user.edit("'deletionPolicy': 'Delete'");
    startServing();
    user.chooseAddress("127.0.0.19");
    user.await("Stalled", "True ClusterNeedsAddress", "kubeadm-config names it");
    assertThat(user.endpoint().at("/status/endpoint").asText()).contains("//127.0.0.9:");

    // When
    loop.objects().delete(ENDPOINTS, "main");

    // Then
    loop.eventually(
        () -> assertThat(loop.events()).contains("Normal ControlPlaneEndpoint AddressKept"));
    assertThat(loop.versions(CONFIG_MAPS, "mainstay-main-vip").getLast().toString())
        .contains("keep 127.0.0.9/32");
  }

  @Test
  void selectorThatMatchesTheSameNodesReachesTheDaemonSets() {
    // Given
    Stream.of("cp-1", "cp-2", "cp-3")
        .forEach(node -> user.patch(User.NODES, node, "{'metadata': {'labels': {'rack': 'a'}}}"));
    startServing();

    // When
    user.edit("'nodeSelector': {'matchLabels': {'rack': 'a'}}");

    // Then
    user.awaitServed();
    assertThat(loop.objects().list(DAEMON_SETS))
        .hasSize(3)
        .allMatch(set -> set.toString().contains("\"key\":\"rack\""));
  }

  private void startServing() {
    loop.start();
    user.awaitServed();
  }
}
