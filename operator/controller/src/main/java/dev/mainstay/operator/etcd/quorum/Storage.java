package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.MemberStatus.Space;

/**
 * The size of one member's database file, compared with the limits for a warning. A warning stays
 * until the size is clearly below the limit, because the free space changes with each compaction.
 *
 * @param space with the quota that the member has told last, in its status or its metrics
 */
public record Storage(Space space, boolean high, boolean critical, boolean fragmented) {
  public static final int HIGH_PERCENT = 75;
  public static final int CRITICAL_PERCENT = 85;
  public static final int FRAGMENTED_PERCENT = 45;

  /** With a file of this size, the alarm NOSPACE would soon return, so it is not disarmed. */
  public static final int FULL_PERCENT = 80;

  /** With less free space, a defragmentation is not worth the interruption. */
  public static final long FRAGMENTED_MIB = 100;

  /** How far the size must fall below a limit to end the warning, in percent of the quota. */
  private static final int QUOTA_LEAVE = 3;

  private static final int FRAGMENTED_LEAVE_PERCENT = 35;
  private static final long FRAGMENTED_LEAVE_MIB = 50;

  /** The default of etcd. It is assumed for a member that tells no quota. */
  private static final long DEFAULT_QUOTA = 2L << 30;

  /** A full file is a little larger than its quota, because it grows in steps. */
  private static final long OVERSHOOT = 64L << 20;

  /** Explains a result that rests on {@link #DEFAULT_QUOTA}. */
  public static final String ASSUMPTION =
      "Where neither status nor metrics report the quota, etcd's default of 2 GiB is assumed;"
          + " compare with --quota-backend-bytes.";

  /** For a member that is seen for the first time. */
  public static Storage of(Space space) {
    return new Storage(space, false, false, false).next(space);
  }

  Storage next(Space now) {
    return next(now, 0);
  }

  /**
   * {@code measuredQuota} is from the member's metrics, or 0. The status has no quota before etcd
   * 3.6, and before 3.6.6 only if the flag is set.
   */
  Storage next(Space status, long measuredQuota) {
    long quota =
        status.quota() != 0 ? status.quota() : measuredQuota != 0 ? measuredQuota : space.quota();
    var now = new Space(status.size(), status.inUse(), quota);
    int used = quotaPercent(orDefault(now));
    int free = 100 - inUsePercent(now);
    long freeMib = (now.size() - now.inUse()) >> 20;
    return new Storage(
        now,
        used >= HIGH_PERCENT - (high ? QUOTA_LEAVE : 0),
        used >= CRITICAL_PERCENT - (critical ? QUOTA_LEAVE : 0),
        fragmented
            ? free >= FRAGMENTED_LEAVE_PERCENT && freeMib >= FRAGMENTED_LEAVE_MIB
            : free >= FRAGMENTED_PERCENT && freeMib >= FRAGMENTED_MIB);
  }

  /** Whether the member has never told its quota. */
  public boolean quotaUnknown() {
    return space.quota() == 0;
  }

  /**
   * Fills in the default for a quota that is not known. A file that has grown beyond the default
   * proves another quota, which then stays unknown.
   */
  public static Space orDefault(Space space) {
    return space.quota() == 0 && space.size() <= DEFAULT_QUOTA + OVERSHOOT
        ? new Space(space.size(), space.inUse(), DEFAULT_QUOTA)
        : space;
  }

  /** Size of the file in percent of the quota; 0 if the quota is not known. */
  public static int quotaPercent(Space space) {
    return space.quota() <= 0 ? 0 : percent(space.size(), space.quota());
  }

  /** How much of the file is in use, in percent; 100 for an empty file. */
  public static int inUsePercent(Space space) {
    return space.size() <= 0 ? 100 : percent(space.inUse(), space.size());
  }

  private static int percent(long part, long whole) {
    return (int) Math.clamp(Math.floor(part * 100.0 / whole), 0, 100);
  }
}
