package dev.mainstay.operator.etcd.actions;

import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;

/** What earlier repairs mean for the next one. */
public final class Attempts {
  /** After this time, etcd has carried out a removal or a move of the leader, or dropped it. */
  static final Duration OUTCOME = Duration.ofSeconds(20);

  private Attempts() {}

  /**
   * Whether a repair in the resource's status may still be running. Its age counts, because nobody
   * can write its end while the database is full.
   */
  public static boolean oneRuns(RepairStatus written, Instant now) {
    return written.actions().stream()
        .anyMatch(r -> r.result() == Result.Running && within(r.time(), OUTCOME, now));
  }

  /** A time in the future counts too, because the clock of another replica may be ahead. */
  static boolean within(String time, Duration span, Instant now) {
    try {
      return Duration.between(Instant.parse(time), now).abs().compareTo(span) < 0;
    } catch (DateTimeException e) {
      return false; // somebody edited the status
    }
  }
}
