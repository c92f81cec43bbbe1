package dev.mainstay.operator.pool;

import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.NodeChoice;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.pool.plan.PoolPolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Chooses the nodes of all pools, and remembers the choices from round to round. */
final class NodeChooser {
  private final UnaryOperator<List<PoolNodes>> withReports;
  private final LongSupplier nanos;
  private final Map<String, NodeChoice> choices = new HashMap<>();

  NodeChooser(UnaryOperator<List<PoolNodes>> withReports, LongSupplier nanos) {
    this.withReports = withReports;
    this.nanos = nanos;
  }

  /** In the order of the pools, with the agents' reports. */
  List<PoolNodes> choose(List<Pool> pools, Cluster cluster, Collection<Request> services) {
    choices.keySet().retainAll(pools.stream().map(Pool::name).toList());
    for (PoolNodes nodes : withReports.apply(chosen(pools, cluster))) {
      Pool pool = nodes.pool();
      if (pool.unreadable().isPresent()) {
        choices.put(pool.name(), NodeChoice.stored(pool));
        continue;
      }
      List<Set<String>> pods =
          services.stream()
              .filter(service -> service.local() && belongsTo(pool, service))
              .map(service -> cluster.pods(service.namespace(), service.name()).ready())
              .toList();
      choices.put(pool.name(), choice(pool).next(nodes, cluster, pods, nanos.getAsLong()));
    }
    withholdFromInvalid(pools, cluster);
    return withReports.apply(chosen(pools, cluster));
  }

  /** The text of an Event, if the last round has replaced a node of this pool. */
  Optional<String> news(Pool pool) {
    return choice(pool).news().map(text -> pool.subject() + ": " + text);
  }

  /**
   * A new pool that is invalid gets no nodes. This check leaves out the reports: a fault that only
   * agents can see would vanish with their pods.
   */
  private void withholdFromInvalid(List<Pool> pools, Cluster cluster) {
    if (pools.stream().anyMatch(NodeChooser::isNew)) {
      PoolPolicy.capacities(chosen(pools, cluster), cluster).stream()
          .filter(capacity -> capacity.problem().isPresent() && isNew(capacity.pool()))
          .forEach(capacity -> choices.put(capacity.pool().name(), NodeChoice.NONE));
    }
  }

  /** The pool of an endpoint has no instances that would show that it has been valid. */
  private static boolean isNew(Pool pool) {
    return pool.owned().isEmpty() && (!pool.borrows() || NodeChoice.stored(pool).names().isEmpty());
  }

  /** A pool that is starting has given no address yet, so the Services that wait for it count. */
  private static boolean belongsTo(Pool pool, Request service) {
    String asked = service.requested().pool().value();
    return pool.ledger().leases().stream().anyMatch(lease -> lease.uid().equals(service.uid()))
        || (pool.speakers().isEmpty()
            && pool.spec().admits(service.namespace())
            && (asked.isEmpty() ? !service.ours() : asked.equals(pool.name())));
  }

  private List<PoolNodes> chosen(List<Pool> pools, Cluster cluster) {
    return PoolNodes.of(pools, cluster, pool -> choice(pool).names());
  }

  private NodeChoice choice(Pool pool) {
    return choices.computeIfAbsent(pool.name(), _ -> NodeChoice.stored(pool));
  }
}
