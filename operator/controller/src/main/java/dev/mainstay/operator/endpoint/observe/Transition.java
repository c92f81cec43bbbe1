package dev.mainstay.operator.endpoint.observe;

import static java.util.Objects.requireNonNull;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One interruption or change of holder of a virtual IP, as one replica saw it.
 *
 * @param from holder before; null if this replica saw none yet
 * @param to holder after; equal to {@code from} if the same node answers again
 * @param at start of the first failed attempt; if none failed, start of the first attempt that the
 *     new holder answered
 * @param outageMillis time without an answer, see {@link OutageTracker}; 0 if no attempt failed;
 *     null if it was not measured
 * @param failedAttempts attempts that failed in between
 * @param observer node of the replica
 */
public record Transition(
    IpAddress address,
    @Nullable String from,
    String to,
    Instant at,
    @Nullable Integer outageMillis,
    int failedAttempts,
    String observer) {

  public Transition {
    requireNonNull(address, "address");
    requireNonNull(to, "to");
    requireNonNull(observer, "observer");
    Timestamps.check(at);
  }

  /** The outage; null for a replica on the old or the new holder, which its own kernel answers. */
  public @Nullable Integer independentOutageMillis() {
    return independentOutageMillis(from, to);
  }

  /** The same if other replicas know better between which nodes the address moved. */
  @Nullable Integer independentOutageMillis(@Nullable String oldHolder, String newHolder) {
    return observer.equals(oldHolder) || observer.equals(newHolder) ? null : outageMillis;
  }

  /** When the address answered again. */
  public Instant end() {
    return outageMillis == null ? at : at.plusMillis(outageMillis);
  }
}
