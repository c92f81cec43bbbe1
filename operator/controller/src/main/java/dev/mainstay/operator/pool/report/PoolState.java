package dev.mainstay.operator.pool.report;

import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A pool at the end of a round.
 *
 * @param users by address in use, its Services
 * @param next the configuration that was written; empty without a slot
 * @param rollout Hold while pods run an old template, and Reject if new ones would be refused
 * @param secretRefusal why the Secret that new agents need cannot be written
 */
public record PoolState(
    PoolCapacity capacity,
    SortedMap<IpAddress, List<Request>> users,
    List<HolderStatus> holdings,
    Optional<PoolConfig> next,
    Verdict rollout,
    Optional<String> secretRefusal) {
  public Pool pool() {
    return capacity.pool();
  }

  /** The address of an endpoint has ports for any number of Services. */
  public int free() {
    return capacity.free(pool().borrows() ? Set.of() : users.keySet());
  }

  /** By address that has another holder than in the last status, the text of the Event. */
  public Map<IpAddress, String> moves() {
    Map<IpAddress, String> moves = new TreeMap<>();
    for (HolderStatus now : holdings) {
      for (AddressStatus before : pool().shown()) {
        String from = before.holder();
        if (from != null && before.address().equals(now.address().toString())) {
          now.holder()
              .filter(to -> !to.equals(from))
              .ifPresent(
                  to ->
                      moves.put(
                          now.address(),
                          "%s has moved from node %s to node %s."
                              .formatted(now.address(), from, to)));
        }
      }
    }
    return moves;
  }

  /** Whether nothing will change only because time passes. */
  public boolean atRest() {
    PoolNodes nodes = capacity.nodes();
    return rollout instanceof Verdict.Allow
        && (next.isEmpty() || next.equals(pool().config()))
        && holdings.stream().noneMatch(HolderStatus::settling)
        && nodes.current().containsAll(nodes.reports().keySet());
  }

  List<String> services(IpAddress address) {
    return users.getOrDefault(address, List.of()).stream()
        .map(s -> s.namespace() + "/" + s.name())
        .toList();
  }
}
