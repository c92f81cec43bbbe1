package dev.mainstay.operator.runtime.election;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The times of the leader election.
 *
 * @param duration for how long the Lease lasts
 * @param renewDeadline the leader stops if it has not renewed the Lease for this time
 * @param retry pause after each attempt to get or renew the Lease
 * @param fresh a younger Lease is not renewed
 * @param patience after this time without an answer, the API server is lost
 * @param nanos monotonic nanoseconds, never 0
 */
public record LeaseTimes(
    Duration duration,
    Duration renewDeadline,
    Duration retry,
    Duration fresh,
    Duration patience,
    LongSupplier nanos) {
  public static final LeaseTimes DEFAULT =
      new LeaseTimes(
          // With the usual 15 s, the fault tolerance of etcd could not be on the resource within
          // 10 s after the leader's node died.
          Duration.ofSeconds(6),
          // The Lease is renewed after two seconds. The rest is for a slow etcd. The reconcilers
          // have 1.5 s to stop before the Lease ends.
          Duration.ofMillis(4400),
          Duration.ofSeconds(1),
          // Every second attempt is enough, and each write costs etcd most. While etcd is slow,
          // each renewal is sent, because the next one may be late.
          Duration.ofMillis(1100),
          // Two requests are up to 2.2 s apart, and etcd may need some seconds for one.
          Duration.ofSeconds(7),
          System::nanoTime);

  long now() {
    return nanos.getAsLong();
  }
}
