package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.endpoint.observe.PortCheck.Result;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the clients' port of one virtual IP is tried, and when failures count. It looks for
 * lasting faults such as a firewall; {@link VipWatch} measures outages. For one thread, except
 * {@link #result}.
 */
final class PortWatch {
  /** A handshake costs some milliseconds of CPU time on both sides. */
  private static final Duration AT_REST = Duration.ofSeconds(10);

  private static final Duration WHILE_CLOSED = Duration.ofSeconds(3);

  /** A single attempt may reach an API server that has just died. */
  private static final int FAILURES = 3;

  private final Supplier<Result> attempt;
  private volatile Result result = Result.PENDING;
  private @Nullable String tried;
  private int failures;
  private long next;

  PortWatch(Supplier<Result> attempt) {
    this.attempt = attempt;
  }

  Result result() {
    return result;
  }

  /**
   * Makes an attempt if one is due. To be called once a second.
   *
   * @param now monotonic nanoseconds
   * @param holder node that answers on the address; null in an outage, which is no fault of the
   *     port
   * @return whether the result has changed
   */
  boolean step(long now, @Nullable String holder) {
    if (holder == null || !holder.equals(tried)) {
      // Each node has its own firewall.
      tried = holder;
      failures = 0;
      next = now;
    }
    if (holder == null || now - next < 0) {
      return false;
    }
    Result found = attempt.get();
    failures = found.failed() ? Math.min(failures + 1, FAILURES) : 0;
    if (found.failed() && failures < FAILURES) {
      return false;
    }
    next = now + (found.failed() ? WHILE_CLOSED : AT_REST).toNanos();
    Result before = result;
    result = found;
    return found != before;
  }
}
