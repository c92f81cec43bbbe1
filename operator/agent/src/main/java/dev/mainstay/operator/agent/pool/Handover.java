package dev.mainstay.operator.agent.pool;

import java.util.Optional;

/**
 * Decides when this node leaves one address to the others. VRRP's priorities cannot do that: they
 * need preemption, with which an address would also move back.
 */
final class Handover {
  /** The reports of a hand-over may show two holders for a moment. */
  private static final int SPLIT_MILLIS = 2500;

  /** A new holder looks for a second one for this long. */
  private static final int NEW_HOLDER_MILLIS = 3000;

  /** Three advertisements and the skew, and as much again. */
  static final int TAKEOVER_INTERVALS = 8;

  /** The reports also end if this node is deaf again, which takes that long to show. */
  private static final int RELAPSE_MILLIS = 3000;

  private final HoldTimer unanswered = new HoldTimer();
  private boolean recovering;
  private final HoldTimer worse = new HoldTimer();
  private final HoldTimer split = new HoldTimer();
  private final HoldTimer failing = new HoldTimer();
  private final HoldTimer holding = new HoldTimer();
  private long pausedUntil;
  private boolean tried;
  private boolean watchful;

  /**
   * Returns whether the instance has to be passive. Call it in each round.
   *
   * @param enabled whether keepalived may have the address now
   */
  boolean givesWay(Comparison seen, boolean enabled, boolean holds, long millis) {
    Optional<Integer> patience = seen.patience(holds);
    boolean outranked = worse.lasts(patience.isPresent(), enabled ? patience.orElse(0) : 0, millis);

    // Two holders do not hear each other. If both notice it, the preferred one waits longer.
    Optional<Integer> other = seen.otherHolder().filter(_ -> holds);
    int turns = other.orElse(0) < seen.assignment().rank() ? 1 : 2;
    boolean second = split.lasts(other.isPresent(), turns * SPLIT_MILLIS, millis);

    // Without reports, only one try can show whether another node would take the address.
    boolean fails = failing.lasts(seen.failsWithoutReports(), Comparison.URGENT_MILLIS, millis);
    if (second || (fails && !tried)) {
      pausedUntil =
          millis + (long) TAKEOVER_INTERVALS * seen.assignment().config().intervalMillis();
    }
    tried = fails;

    boolean settled = holding.lasts(holds, NEW_HOLDER_MILLIS, millis);
    watchful = patience.isPresent() || other.isPresent() || (holds && !settled);
    return outranked || millis < pausedUntil || seen.mayMissReadyPod();
  }

  /** Returns whether the instance has to be passive because of deafness. Call it in each round. */
  boolean withdraws(Hearing.Phase phase, Comparison seen, boolean enabled, long millis) {
    recovering = phase == Hearing.Phase.RECOVERING && !enabled;
    boolean unknown = recovering && seen.candidates().findAny().isEmpty();
    boolean alone = unanswered.lasts(unknown, RELAPSE_MILLIS, millis);
    return phase == Hearing.Phase.DEAF || (unknown ? !alone : recovering && seen.isDispensable());
  }

  /** Whether the next decision needs new reports of the peers. */
  boolean needsReports() {
    return watchful || recovering;
  }
}
