package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Probe;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides when {@code status.probe.time} is renewed, which shows that a status is current. */
final class Heartbeat {
  private static final Duration EVERY = Duration.ofMinutes(1);

  /** A reconcile that comes a little early renews the time, so that no further one is needed. */
  private static final Duration EARLY = Duration.ofSeconds(5);

  private static final Duration OLD = Duration.ofMinutes(3);

  private Heartbeat() {}

  static Probe stamp(Instant now) {
    return new Probe(Timestamps.format(now));
  }

  /** Whether a status has to be written although nothing in it has changed. */
  static boolean due(ControlPlaneEndpointStatus status, Instant now) {
    return left(status, now).compareTo(EARLY) <= 0;
  }

  /** When to reconcile again after this status was written or kept. */
  static Duration pause(ControlPlaneEndpointStatus status, Instant now) {
    Duration left = left(status, now);
    return left.isPositive() ? left : EVERY;
  }

  /** Whether the status is too old to say anything about the present. */
  static boolean isOld(@Nullable ControlPlaneEndpointStatus status, Instant now) {
    return age(status, now).filter(age -> age.compareTo(OLD) > 0).isPresent();
  }

  private static Duration left(ControlPlaneEndpointStatus status, Instant now) {
    return age(status, now).map(EVERY::minus).orElse(Duration.ZERO);
  }

  private static Optional<Duration> age(@Nullable ControlPlaneEndpointStatus status, Instant now) {
    Probe probe = status == null ? null : status.probe();
    return probe == null ? Optional.empty() : Timestamps.age(probe.time(), now);
  }
}
