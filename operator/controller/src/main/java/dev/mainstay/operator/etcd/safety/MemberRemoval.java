package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.quorum.Quorum;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member may be removed. Each rule gives its objection, or null. For the operator's own
 * removals, {@link Absences} proves the death.
 */
public final class MemberRemoval {
  private MemberRemoval() {}

  /** The member counts as out, because it does not answer and its node is gone. */
  public static @Nullable String quorumObjection(Quorum quorum) {
    return quorum.voters() < 2 || quorum.afterRemove(false).margin() < 0
        ? "the voters that are left would have no quorum."
        : null;
  }

  /** It must be proven dead, and have shown no sign of life for {@code grace}. */
  public static @Nullable String livenessObjection(
      EtcdFacts seen, long member, @Nullable Instant lastAlive, Duration grace) {
    Liveness liveness = Liveness.of(seen, seen.finding(member).orElseThrow());
    if (liveness != Liveness.DEAD) {
      return "it is not confirmed to be down: " + liveness.evidence() + ".";
    }
    return lastAlive != null && seen.now().isBefore(lastAlive.plus(grace))
        ? "its last sign of life was less than " + grace.toMinutes() + " minutes ago."
        : null;
  }
}
