package dev.mainstay.operator.status;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes and reads the times in a status. RFC 3339 has four digits for the year. */
public final class Timestamps {
  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");

  private Timestamps() {}

  /** Throws IllegalArgumentException for another time, with which a sum could also overflow. */
  public static void check(Instant time) {
    if (time.isBefore(FIRST) || time.isAfter(LAST)) {
      throw new IllegalArgumentException("implausible timestamp: " + time);
    }
  }

  public static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Empty if the time is missing, or if somebody has edited it into something else. */
  public static Optional<Instant> parse(@Nullable String text) {
    try {
      return Optional.ofNullable(text).map(Instant::parse);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** A time in the future has an age too, because the clock of another replica may be ahead. */
  public static Optional<Duration> age(String text, Instant now) {
    return parse(text).map(time -> Duration.between(time, now).abs());
  }

  public static boolean within(String text, Duration span, Instant now) {
    return age(text, now).filter(age -> age.compareTo(span) < 0).isPresent();
  }

  /** A length of time for people, with at most two units. */
  public static String span(Duration time) {
    if (time.toSeconds() < 2) {
      return time.toMillis() + " ms";
    }
    if (time.toMinutes() < 1) {
      return time.toSeconds() < 10
          ? time.toSeconds() + "." + time.toMillisPart() / 100 + " s"
          : time.toSeconds() + " s";
    }
    if (time.toHours() < 1) {
      return time.toMinutes() + " min " + time.toSecondsPart() + " s";
    }
    return time.toDays() < 2
        ? time.toHours() + " h " + time.toMinutesPart() + " min"
        : time.toDays() + " days";
  }
}
