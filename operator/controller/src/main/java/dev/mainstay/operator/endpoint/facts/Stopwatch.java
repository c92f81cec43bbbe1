package dev.mainstay.operator.endpoint.facts;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Measures for how long each of several conditions has lasted without interruption. */
public final class Stopwatch<K> {
  private final LongSupplier nanos;
  private final Map<K, Long> begun = new HashMap<>();

  /** {@code nanos}: monotonic nanoseconds. */
  public Stopwatch(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Time for which this condition has lasted. Zero if it does not hold now or has only begun. */
  public Duration time(K what, boolean goesOn) {
    if (!goesOn) {
      begun.remove(what);
      return Duration.ZERO;
    }
    long now = nanos.getAsLong();
    return Duration.ofNanos(now - begun.computeIfAbsent(what, w -> now));
  }

  /** The next measurement begins at zero. */
  public void reset(K what) {
    begun.remove(what);
  }

  /** Removes all other measurements. */
  public void retain(Collection<K> things) {
    begun.keySet().retainAll(things);
  }
}
