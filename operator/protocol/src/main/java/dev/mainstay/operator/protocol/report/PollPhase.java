package dev.mainstay.operator.protocol.report;

import java.time.Duration;
import java.time.Instant;

/**
 * The moments in each second of the wall clock at which periodic work begins.
 *
 * <p>After a pause, the processor's caches are empty, and filling them costs more than the work. So
 * all work of a second is done together. Each step follows the one whose result it reads. If the
 * clocks of the nodes differ, a result is at most a second older.
 */
public enum PollPhase {
  /** The agent looks at its node. */
  AGENT(0),
  /** Each replica asks the agents. */
  REPLICA(8);

  private static final long SECOND = 1000;

  /** A thread that woke a little too early must not do its work twice. */
  private static final long SHORTEST = 5;

  private final long millis;

  PollPhase(long millis) {
    this.millis = millis;
  }

  /** Time until the next beat: at most about a second, however the clock is set. */
  public Duration after(Instant now) {
    return Duration.ofMillis(
        SHORTEST + Math.floorMod(millis - SHORTEST - now.toEpochMilli(), SECOND));
  }
}
