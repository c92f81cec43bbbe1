package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * When a node reloads keepalived for instances that come or go. The nodes take turns by the time of
 * day, so the others can still take over, and a dead node holds nobody up. Clocks that differ only
 * let two reloads overlap.
 *
 * @param place of this node among the pool's nodes, from 0
 */
record ReloadTurn(int place, int nodes) {
  private static final int TURN_MILLIS = 250;

  /** The end of a turn is left for the reload itself. */
  private static final int RELOAD_MILLIS = 100;

  /** Empty if a running instance changes, because the nodes must soon agree about that. */
  static Optional<ReloadTurn> of(PoolConfig running, PoolConfig next, String node) {
    boolean unchanged =
        running.intervalMillis() == next.intervalMillis()
            && running.instances().stream()
                .allMatch(old -> next.instance(old.address()).orElse(old).equals(old));
    List<String> nodes =
        next.instances().stream()
            .flatMap(i -> i.seats().stream())
            .map(PoolMember::node)
            .distinct()
            .sorted()
            .toList();
    return unchanged
        ? Optional.of(new ReloadTurn(nodes.indexOf(node), nodes.size()))
        : Optional.empty();
  }

  /** A busy node that has missed two turns waits no longer. */
  boolean isDue(Instant now, long waitedMillis) {
    int cycle = nodes * TURN_MILLIS;
    int sinceStart = Math.floorMod(now.toEpochMilli() - (long) place * TURN_MILLIS, cycle);
    return sinceStart < TURN_MILLIS - RELOAD_MILLIS || waitedMillis >= 2L * cycle;
  }
}
