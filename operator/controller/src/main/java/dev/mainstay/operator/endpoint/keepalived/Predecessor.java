package dev.mainstay.operator.endpoint.keepalived;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What still runs of kube-vip after {@code spec.provider} was changed to keepalived. */
final class Predecessor {
  /** kube-vip ends within ten seconds. */
  private static final Duration STUCK = Duration.ofMinutes(2);

  private Predecessor() {}

  /**
   * Its components, with the nodes that have a pod. A pod on a dead node may never end, so it does
   * not count once its DaemonSet is gone. If only the kubelet is dead, the agent says whether the
   * pod still has an address.
   */
  static Map<Component, Set<String>> of(EndpointFacts facts) {
    Map<Component, Set<String>> found = new TreeMap<>();
    facts.daemonSets().keySet().stream()
        .filter(Component::further)
        .forEach(component -> found.put(component, new TreeSet<>()));
    facts.pods().stream()
        .filter(pod -> mayServe(facts, pod))
        .forEach(
            pod ->
                Component.of(pod)
                    .filter(Component::further)
                    .ifPresent(
                        component ->
                            found
                                .computeIfAbsent(component, c -> new TreeSet<>())
                                .add(pod.getSpec().getNodeName())));
    return found;
  }

  private static boolean mayServe(EndpointFacts facts, Pod pod) {
    String node = String.valueOf(pod.getSpec().getNodeName());
    NodeReport report = facts.reports().get(node);
    boolean present = report != null && report.vrrp().stream().anyMatch(NodeReport.Vrrp::present);
    String deleted = pod.getMetadata().getDeletionTimestamp();
    boolean stuck =
        deleted != null
            && Duration.between(Instant.parse(deleted), facts.now()).compareTo(STUCK) > 0;
    return present || (facts.ready(node) && !stuck);
  }
}
