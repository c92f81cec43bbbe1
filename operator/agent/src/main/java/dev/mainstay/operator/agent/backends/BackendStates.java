package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Health;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The API servers as this node's load balancers see them.
 *
 * @param down names of those that at least one load balancer considers down
 * @param answered whether any load balancer has answered
 */
public record BackendStates(List<Backend> all, Set<String> down, boolean answered) {
  public static final BackendStates NONE = new BackendStates(List.of(), Set.of(), false);

  public BackendStates {
    all = List.copyOf(all);
    down = Set.copyOf(down);
  }

  static BackendStates of(List<Backend> all, Collection<LoadBalancer> reports) {
    return new BackendStates(
        all,
        reports.stream().flatMap(lb -> lb.down().stream()).collect(Collectors.toSet()),
        reports.stream().anyMatch(LoadBalancer::healthy));
  }

  Health health(Backend backend) {
    if (!answered) {
      return Health.UNKNOWN;
    }
    return down.contains(backend.name()) ? Health.DOWN : Health.UP;
  }
}
