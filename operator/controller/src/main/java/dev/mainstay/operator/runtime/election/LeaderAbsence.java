package dev.mainstay.operator.runtime.election;

import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * For how long this replica has seen no leader in the Lease. Times in the Lease are only compared
 * for equality, because other clocks wrote them. Each {@code now} is in monotonic nanoseconds.
 *
 * @param last the Lease when it was last read; null if there was none
 * @param readAt when that was
 * @param unchanged time since the Lease last changed
 * @param term time since its holder acquired it
 * @param unsteady time since it was last renewed by a holder that had kept it for a while
 */
record LeaderAbsence(
    @Nullable LeaderElectionRecord last,
    long readAt,
    Duration unchanged,
    Duration term,
    Duration unsteady) {
  static final Duration LIMIT = Duration.ofSeconds(30);

  /**
   * If a write takes two to five seconds, replicas get the Lease and lose it before their
   * reconcilers have started. So only a term of this length shows that somebody works.
   */
  private static final Duration STEADY = Duration.ofSeconds(15);

  /**
   * A write that hangs keeps the election from reading for about this time. A longer gap is an
   * outage of the API, after which the replicas get the time for an election.
   */
  private static final Duration LONGEST_GAP = Duration.ofSeconds(10);

  static LeaderAbsence none(long now) {
    return new LeaderAbsence(null, now, Duration.ZERO, Duration.ZERO, Duration.ZERO);
  }

  LeaderAbsence next(@Nullable LeaderElectionRecord lease, long now) {
    Duration gap = gap(now);
    boolean changed = !Objects.equals(lease, last);
    Duration held = continuesTerm(lease) ? term.plus(gap) : Duration.ZERO;
    return new LeaderAbsence(
        lease,
        now,
        changed ? Duration.ZERO : unchanged.plus(gap),
        held,
        changed && held.compareTo(STEADY) >= 0 ? Duration.ZERO : unsteady.plus(gap));
  }

  /** Whether nobody has led for too long, unless the Lease has changed since it was read. */
  boolean tooLong(long now) {
    return unchanged.plus(gap(now)).compareTo(LIMIT) >= 0
        || unsteady.plus(gap(now)).compareTo(LIMIT.plus(STEADY)) >= 0;
  }

  private boolean continuesTerm(@Nullable LeaderElectionRecord lease) {
    return lease != null
        && last != null
        && Objects.equals(lease.getHolderIdentity(), last.getHolderIdentity())
        && Objects.equals(lease.getAcquireTime(), last.getAcquireTime());
  }

  private Duration gap(long now) {
    return Duration.ofNanos(Math.clamp(now - readAt, 0, LONGEST_GAP.toNanos()));
  }
}
