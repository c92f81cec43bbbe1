package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.Words;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, {@code a1} is the API server of node a at 192.0.2.1. */
class ServerListUpdateTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          CASE                           | STORED   | IN USE   | DOWN  | WANTED   | WRITTEN  | THEN WAITS FOR
          first list                     | ''       | ''       | ''    | a1 b2    | a1 b2    | ''
          at rest                        | a1 b2    | a1 b2    | ''    | a1 b2    | ''       | ''
          no node has an address         | a1 b2    | a1 b2    | ''    | ''       | ''       | ''
          a node joins                   | a1 b2    | a1 b2    | ''    | a1 b2 c3 | a1 b2 c3 | ''
          two join in quick succession   | a1 b2    | a1       | ''    | a1 b2 c3 | a1 b2 c3 | WaitingForLoadBalancers
          a node leaves                  | a1 b2    | a1 b2    | ''    | b2       | b2       | LastBackend
          all are replaced at once       | a1 b2    | a1 b2    | ''    | c3 d4    | a1 c3 d4 | LastBackend
          the new ones fail              | a1 c3 d4 | a1 c3 d4 | c d   | c3 d4    | ''       | LastBackend
          a new one passes               | a1 c3 d4 | a1 c3 d4 | d     | c3 d4    | c3 d4    | LastBackend
          the new ones are not known yet | a1 c3 d4 | a1 b2    | ''    | c3 d4    | ''       | WaitingForLoadBalancers
          all get other addresses        | a1 b2    | a1 b2    | ''    | a3 b4    | a1 b4    | LastBackend
          all old servers are lost       | a1 b2    | a1 b2    | a b   | c3       | c3       | LastBackend
          the only node moves            | a1       | a1       | a     | a3       | a3       | LastBackend
          its old address still works    | a1       | a1       | ''    | a3       | ''       | LastBackend
          """)
  void listKeepsAServerThatIsUp(
      String name,
      String stored,
      String used,
      String down,
      String wanted,
      String written,
      String waits) {
    // Given
    int up = Words.of(used).size() - Words.of(down).size();
    var twin = new LoadBalancer(true, up, "cfg" + list(used).id(), true, Map.of(), Words.of(down));
    var update =
        new ServerListUpdate(
            list(stored),
            list(wanted),
            Map.of("a", EndpointSamples.report("", Map.of("a", twin))),
            _ -> true);

    // When
    Optional<RolloutStep> step = update.write();

    // Then
    assertThat(step.map(write -> ((WriteServers) write).list()))
        .isEqualTo(Optional.of(list(written)).filter(_ -> !written.isEmpty()));
    assertThat(update.waiting().map(wait -> ((RolloutStep.Wait) wait).reason().text()).orElse(""))
        .isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({"a1 b2 c3, b c, ''", "a1 b2 c3, c, b2 c3", "a1 b2, b, ''"})
  void nodesThatAreNotReadyTellWhatIsUpAndAreNotWaitedFor(
      String used, String down, String written) {
    // Given: node a has left, and the kubelets of the others have failed with their API servers
    int up = Words.of(used).size() - Words.of(down).size();
    var twin = new LoadBalancer(true, up, "cfg" + list(used).id(), true, Map.of(), Words.of(down));
    var snapshot =
        new SnapshotBuilder(Specs.with(""))
            .notReadyNode("b", ip("192.0.2.2"))
            .notReadyNode("c", ip("192.0.2.3"))
            .report("b", EndpointSamples.report("", Map.of("a", twin)))
            .pod(podWith("lb-a"))
            .configMap(configMap("a1 b2 c3"));

    // When
    var update = ServerListUpdate.of(snapshot.build(), list("b2 c3"));

    // Then
    assertThat(update.write().map(write -> ((WriteServers) write).list()))
        .isEqualTo(Optional.of(list(written)).filter(_ -> !written.isEmpty()));
    assertThat(update.late()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"b2, false", "a1 b2 c3, true"})
  void withoutReportsAServerCanJoinButNotLeave(String wanted, boolean written) {
    // When
    var update = new ServerListUpdate(list("a1 b2"), list(wanted), Map.of(), _ -> true);

    // Then
    assertThat(update.write().isPresent()).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource({"'', '', 2", "192.0.2.2, 192.0.2.9, 0", "6443, 99999, 0", "end, '', 0"})
  void editedListCountsAsMissing(String before, String after, int servers) {
    // Given
    ConfigMap stored = configMap("a1 b2");
    stored.setData(Map.of("servers", stored.getData().get("servers").replace(before, after)));

    // When
    ServerList read = ServerList.stored("main", Map.of(stored.getMetadata().getName(), stored));

    // Then
    assertThat(read.servers()).hasSize(servers);
  }

  @ParameterizedTest
  @CsvSource({"a1, vip, true", "a1, lb-b, false", "c3, vip, false"})
  void listThatNoPodFollowsIsReplacedAtOnce(String stored, String component, boolean replaced) {
    // When, then
    assertThat(ServerListUpdate.isLeftOver(list(stored), list("c3"), List.of(podWith(component))))
        .isEqualTo(replaced);
  }

  private static Pod podWith(String component) {
    return new PodBuilder()
        .withNewMetadata()
        .withLabels(Labels.operand("main", component))
        .endMetadata()
        .build();
  }

  private static ConfigMap configMap(String servers) {
    return list(servers).configMap(Plans.settings("image", Map.of(), Set.of(), Layout.KUBEADM));
  }

  private static ServerList list(String servers) {
    return new ServerList(
        Words.of(servers).stream()
            .map(one -> new Backend(one.substring(0, 1), ip("192.0.2." + one.substring(1)), 6443))
            .toList());
  }
}
