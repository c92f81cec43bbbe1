package dev.mainstay.operator.kube;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Limits the pauses between rounds. A test that advances the monotonic clock needs short ones,
 * because a pause takes real time.
 */
public record Pace(Duration longestPause) {
  public static final Pace DEFAULT = new Pace(ChronoUnit.FOREVER.getDuration());

  public Duration of(Duration pause) {
    return pause.compareTo(longestPause) < 0 ? pause : longestPause;
  }
}
