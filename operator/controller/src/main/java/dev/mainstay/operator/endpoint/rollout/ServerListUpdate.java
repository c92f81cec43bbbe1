package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The decision about the next list of API servers. Pure.
 *
 * <p>A list reaches all load balancers at once, so no first pod would show that it is wrong.
 * Therefore it keeps one server that is up, until a server that stays has passed its checks.
 *
 * @param reports by node; only fresh ones. Those of nodes that are not Ready count too: a kubelet
 *     that uses its own API server fails with it
 * @param ready whether a node's kubelet works, which delivers the list
 */
public record ServerListUpdate(
    ServerList stored,
    ServerList wanted,
    Map<String, NodeReport> reports,
    Predicate<String> ready) {
  /** {@code wanted}: empty if nothing is to be written. */
  public static ServerListUpdate of(EndpointFacts facts, ServerList wanted) {
    ServerList stored = ServerList.stored(facts.name(), facts.configMaps());
    return new ServerListUpdate(
        isLeftOver(stored, wanted, facts.pods()) ? ServerList.NONE : stored,
        wanted,
        facts.reports(),
        facts::ready);
  }

  /** Without a load balancer, nobody confirms the steps, and the first one needs the right list. */
  static boolean isLeftOver(ServerList stored, ServerList wanted, List<Pod> pods) {
    return !stored.equals(wanted)
        && pods.stream()
            .flatMap(pod -> Component.of(pod).stream())
            .noneMatch(one -> one.equals(Component.LB_A) || one.equals(Component.LB_B));
  }

  Optional<RolloutStep> write() {
    if (wanted.servers().isEmpty() || wanted.equals(stored)) {
      return Optional.empty();
    }
    return Optional.of(next()).filter(next -> !next.equals(stored)).map(WriteServers::new);
  }

  private ServerList next() {
    List<Backend> up = stored.servers().stream().filter(this::isUp).toList();
    if (up.stream().anyMatch(wanted.servers()::contains)
        || wanted.servers().containsAll(stored.servers())) {
      return wanted;
    }
    if (up.isEmpty()) {
      // The stored list may be on its way, or nobody reports. Otherwise no server answers, and
      // nothing is lost.
      boolean onItsWay =
          loadBalancers().noneMatch(stored::isUsedBy)
              && loadBalancers().anyMatch(one -> one.backendsUp() > 0);
      return onItsWay || loadBalancers().findAny().isEmpty() ? stored : wanted;
    }
    Backend kept = up.getFirst();
    return new ServerList(
        Stream.concat(
                Stream.of(kept),
                wanted.servers().stream().filter(one -> !one.name().equals(kept.name())))
            .toList());
  }

  private boolean isUp(Backend server) {
    return loadBalancers()
        .anyMatch(one -> stored.isUsedBy(one) && !one.down().contains(server.name()));
  }

  private Stream<LoadBalancer> loadBalancers() {
    return reports.values().stream().flatMap(ServerListUpdate::healthy);
  }

  private static Stream<LoadBalancer> healthy(NodeReport report) {
    return report.loadBalancers().values().stream().filter(LoadBalancer::healthy);
  }

  /** As {@link Reminders#late}: the Ready nodes with a load balancer that lacks the stored list. */
  public Map<String, String> late() {
    Map<String, String> late = new TreeMap<>();
    reports.forEach(
        (node, report) -> {
          if (ready.test(node) && !healthy(report).allMatch(stored::isUsedBy)) {
            late.put(node, stored.id());
          }
        });
    return late;
  }

  /** What is still to happen when the rollout has nothing else to do. */
  Optional<RolloutStep> waiting() {
    if (!late().isEmpty()) {
      return Optional.of(
          new RolloutStep.Wait(
              EndpointReason.WAITING_FOR_LOAD_BALANCERS,
              ("HAProxy of node %s has not loaded the list of API servers yet. If this persists,"
                      + " check the node's kubelet, which delivers it, and HAProxy's log.")
                  .formatted(String.join(", ", late().keySet()))));
    }
    return stored.servers().stream()
        .filter(kept -> !wanted.servers().isEmpty() && !wanted.servers().contains(kept))
        .findFirst()
        .map(
            kept ->
                new RolloutStep.Wait(
                    EndpointReason.LAST_BACKEND,
                    ("HAProxy keeps the API server of %s at %s until another one passes its health"
                            + " check. If this persists, check that the API servers of %s answer"
                            + " on the InternalIPs of their Nodes. For a single node with a new address, see"
                            + " docs/maintenance.md#remove-a-node.")
                        .formatted(
                            kept.name(), kept.address(), String.join(", ", wanted.names()))));
  }
}
