package dev.mainstay.operator.status;

import java.time.Instant;

/** The times that a status can have. RFC 3339 has four digits for the year. */
public final class Timestamps {
  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");

  private Timestamps() {}

  /** Throws IllegalArgumentException for another time, with which a sum could also overflow. */
  public static void check(Instant time) {
    if (time.isBefore(FIRST) || time.isAfter(LAST)) {
      throw new IllegalArgumentException("not a time of a clock: " + time);
    }
  }
}
