package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The API servers as this node's load balancers see them.
 *
 * @param down names of those that at least one load balancer considers down
 */
public record BackendStates(List<Backend> all, Set<String> down) {
  public static final BackendStates NONE = new BackendStates(List.of(), Set.of());

  public BackendStates {
    all = List.copyOf(all);
    down = Set.copyOf(down);
  }

  static BackendStates of(List<Backend> all, Collection<LoadBalancer> reports) {
    return new BackendStates(
        all, reports.stream().flatMap(lb -> lb.down().stream()).collect(Collectors.toSet()));
  }

  boolean isUp(Backend backend) {
    return !down.contains(backend.name());
  }

  /** Where the clients of this server could go. */
  List<Backend> othersUp(Backend backend) {
    return all.stream().filter(other -> !other.equals(backend) && isUp(other)).toList();
  }
}
