package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.PodRefusal;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out why the API server refuses a DaemonSet's pods. Only the Events of the DaemonSet
 * controller say it, not the DaemonSet's status. They are read only while a pod is missing.
 */
public record PodRefusals(KubernetesClient client, String namespace, Clock clock) {
  /**
   * The DaemonSet controller retries at least every 16 minutes, so a newer Event exists if the
   * problem persists.
   */
  private static final Duration RECENT = Duration.ofMinutes(20);

  Map<Component, String> of(
      Map<Component, DaemonSet> sets, List<Pod> pods, Map<String, Node> nodes) {
    Map<Component, String> found = new TreeMap<>();
    sets.forEach(
        (component, set) -> {
          boolean missing =
              nodes.values().stream()
                  .filter(Node::runsHostPods)
                  .anyMatch(n -> !hasPod(pods, component, n.name()));
          if (missing) {
            newest(set).ifPresent(message -> found.put(component, message));
          }
        });
    return found;
  }

  private static boolean hasPod(List<Pod> pods, Component component, String node) {
    return pods.stream()
        .filter(p -> Component.of(p).filter(component::equals).isPresent())
        .anyMatch(p -> node.equals(p.getSpec().getNodeName()));
  }

  private Optional<String> newest(DaemonSet set) {
    return client
        .v1()
        .events()
        .inNamespace(namespace)
        .withField("involvedObject.uid", set.getMetadata().getUid())
        .withField("reason", "FailedCreate")
        .list()
        .getItems()
        .stream()
        .filter(e -> e.getLastTimestamp() != null && e.getMessage() != null)
        .max(Comparator.comparing(Event::getLastTimestamp))
        .filter(e -> Instant.parse(e.getLastTimestamp()).plus(RECENT).isAfter(clock.instant()))
        .map(e -> PodRefusal.explained(e.getMessage(), namespace));
  }
}
