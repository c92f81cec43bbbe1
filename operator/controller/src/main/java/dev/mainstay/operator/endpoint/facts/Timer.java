package dev.mainstay.operator.endpoint.facts;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A {@link Stopwatch} for a single condition. */
public final class Timer {
  private final Stopwatch<Timer> stopwatch;

  public Timer(LongSupplier nanos) {
    this.stopwatch = new Stopwatch<>(nanos);
  }

  /** As {@link Stopwatch#time}. */
  public Duration time(boolean goesOn) {
    return stopwatch.time(this, goesOn);
  }
}
