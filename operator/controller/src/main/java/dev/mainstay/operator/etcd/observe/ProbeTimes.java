package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.quorum.Rules;
import java.time.Duration;

/**
 * Intervals and timeouts of the prober.
 *
 * @param interval time between the starts of two rounds
 * @param callTimeout timeout for all answers of one member in one round, including the connection
 * @param pause shortest time between two rounds; it is used while a change has to be confirmed
 * @param hold see {@link Rules#hold()}
 * @param metricsInterval time between two pages of metrics of a member
 */
public record ProbeTimes(
    Duration interval,
    Duration callTimeout,
    Duration pause,
    Duration hold,
    Duration metricsInterval) {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration METRICS_INTERVAL = Duration.ofSeconds(30);

  /**
   * The times for rounds at this interval. The hold time is long enough for one failed round
   * between two good ones, so that a single failure never raises an alarm.
   *
   * <p>Example for an interval of 2 s: a member dies right after a round. The next round begins 2 s
   * later. Its read fails after a quarter of the timeout, and its full requests after the timeout
   * of 2 s. The round that confirms it begins 1 s later and takes 2 s. That makes 7.5 s, which
   * leaves 2.5 s to write the status.
   */
  public static ProbeTimes every(Duration interval) {
    Duration oneLost = interval.multipliedBy(2).plus(CALL_TIMEOUT);
    Duration hold = oneLost.compareTo(Rules.DEFAULT_HOLD) > 0 ? oneLost : Rules.DEFAULT_HOLD;
    return new ProbeTimes(interval, CALL_TIMEOUT, PAUSE, hold, METRICS_INTERVAL);
  }
}
