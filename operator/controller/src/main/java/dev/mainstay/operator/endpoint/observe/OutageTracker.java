package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives transitions from the attempts to reach one virtual IP. The attempts must arrive in the
 * order of their start.
 *
 * <p>An outage began between the last good attempt and the first failed one, and ended between the
 * last failed one and the first good one. We take the middle of both gaps. Not thread-safe.
 */
public final class OutageTracker {
  /**
   * A longer gap means that this replica did not look. Half of this one is still an acceptable
   * error.
   */
  private static final Duration LONGEST_GAP = Duration.ofMillis(80);

  /** An outage of this length has to be noticed. */
  private static final Duration NOTICEABLE = Duration.ofMillis(100);

  /**
   * One probe of a virtual IP.
   *
   * @param startedNanos monotonic time of its start; only differences are meaningful
   * @param startedAt wall-clock time of its start
   * @param holder node that answered; null when nothing answered in time
   * @param late whether it started later than planned, because the process stood still
   */
  public record Attempt(
      long startedNanos, Instant startedAt, @Nullable String holder, boolean late) {
    Attempt asLate() {
      return new Attempt(startedNanos, startedAt, holder, true);
    }

    public boolean good() {
      return holder != null;
    }
  }

  private final IpAddress address;
  private final String observer;
  private @Nullable String holder;
  private @Nullable Attempt firstFailed;
  private int failed;
  private long previousNanos;
  private long outageBeganNanos;

  /** How long the process stood still around the start of the outage. */
  private long blindAtStartNanos;

  public OutageTracker(IpAddress address, String observer) {
    this.address = address;
    this.observer = observer;
  }

  /**
   * Processes the next attempt. Returns a transition if the attempt ended an outage or shows a new
   * holder.
   */
  public Optional<Transition> accept(Attempt attempt) {
    long gap = attempt.startedNanos() - previousNanos;
    long middle = attempt.startedNanos() - Math.min(gap, LONGEST_GAP.toNanos()) / 2;
    previousNanos = attempt.startedNanos();
    long blind = attempt.late() && gap > NOTICEABLE.toNanos() ? gap : 0;
    if (firstFailed == null) {
      outageBeganNanos = middle;
      blindAtStartNanos = blind;
    }
    String now = attempt.holder();
    if (now == null) {
      // Before the first answer there is no service whose outage could be measured.
      if (holder != null) {
        firstFailed = firstFailed == null ? attempt : firstFailed;
        failed++;
      }
      return Optional.empty();
    }
    Integer outage = measured(middle - outageBeganNanos, blindAtStartNanos + blind);
    Optional<Transition> transition = transition(now, attempt, outage);
    holder = now;
    firstFailed = null;
    failed = 0;
    return transition;
  }

  /** Begins anew, because this replica cannot see the address for a while. */
  void forget() {
    holder = null;
    firstFailed = null;
    failed = 0;
  }

  /** In milliseconds; null if it could be wrong by more than a fifth. */
  private static @Nullable Integer measured(long outageNanos, long blindNanos) {
    return blindNanos > outageNanos / 5
        ? null
        : Math.clamp(Duration.ofNanos(outageNanos).toMillis(), 0, Integer.MAX_VALUE);
  }

  private Optional<Transition> transition(String now, Attempt attempt, @Nullable Integer outage) {
    String before = holder;
    Attempt first = firstFailed;
    if (before == null || (first == null && before.equals(now))) {
      return Optional.empty();
    }
    Instant at = first == null ? attempt.startedAt() : first.startedAt();
    return Optional.of(new Transition(address, before, now, at, outage, failed, observer));
  }

  /** Node that answered last; empty before the first answer. */
  public Optional<String> holder() {
    return Optional.ofNullable(holder);
  }

  /** Start of the current outage; empty if there is none. */
  public Optional<Instant> downSince() {
    return Optional.ofNullable(firstFailed).map(Attempt::startedAt);
  }
}
