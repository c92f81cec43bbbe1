package dev.mainstay.operator.vrrp.plan;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;

/**
 * Times that depend on the failover profile.
 *
 * @param advertisementMillis between two VRRP advertisements, the same on all nodes; 10 to 40950 in
 *     steps of 10
 */
public record Timing(int advertisementMillis) {
  public static final Timing FAST = new Timing(50);
  public static final Timing BALANCED = new Timing(100);
  public static final Timing RELAXED = new Timing(1000);

  /**
   * Time before a node that has returned may take an address from the node that holds it. Its
   * checks pass some 20 s before its pod network works (OpenShift, machine-config-operator 6400).
   */
  public static final int PREEMPT_DELAY_SECONDS = 30;

  /** The nodes are polled every second, and up to two polls may fail. */
  private static final Duration SHORTEST_CONDITION_DELAY = Duration.ofSeconds(3);

  /**
   * Time until another node certainly has the address of a dead one: three advertisements, at most
   * one more for skew ((256 - priority) / 256 of an interval), and half of that for a busy node.
   */
  public int takeoverMillis() {
    return 6 * advertisementMillis;
  }

  /**
   * Time for which the sources may disagree, or the address may not answer, before a condition
   * changes.
   */
  public Duration conditionDelay() {
    Duration takeover = Duration.ofMillis(takeoverMillis());
    return takeover.compareTo(SHORTEST_CONDITION_DELAY) > 0 ? takeover : SHORTEST_CONDITION_DELAY;
  }

  /**
   * The next timing on the way to this one.
   *
   * <p>After a reload a backup knows only its own interval until the holder's next advertisement
   * (keepalived 2.3.3, {@code vrrp_complete_instance}). If three of its new intervals pass before,
   * it takes the address from a working holder. So an interval is at most halved in one step, and
   * all nodes must use the new interval before the next step. A longer interval is safe at once.
   *
   * @param running timings in the nodes' last configurations; empty before the first configuration
   * @param confirmed whether every node that is up runs its last configuration
   */
  public Timing next(Collection<Timing> running, boolean confirmed) {
    if (running.isEmpty()) {
      return this;
    }
    var intervals = running.stream().map(Timing::advertisementMillis).toList();
    int slowest = Collections.max(intervals);
    int fastest = Collections.min(intervals);
    if (advertisementMillis >= slowest) {
      return this;
    }
    if (slowest == fastest && !confirmed) {
      return new Timing(slowest);
    }
    int half = Math.ceilDiv(slowest, 20) * 10;
    int current = slowest == fastest ? 0 : fastest;
    return new Timing(Math.max(advertisementMillis, Math.max(half, current)));
  }
}
