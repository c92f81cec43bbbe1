package dev.mainstay.operator.etcd.client;

import java.util.List;

/**
 * A member's own state; ids are unsigned.
 *
 * @param leader 0 while the member knows no leader
 * @param raftIndex index of the last log entry that the member knows to be committed
 * @param errors alarms of the whole cluster, not of this member, and "no leader"
 */
public record MemberStatus(
    long clusterId,
    long memberId,
    String version,
    long leader,
    long term,
    long appliedIndex,
    boolean learner,
    List<String> errors,
    long raftIndex,
    Space space) {
  public MemberStatus {
    errors = List.copyOf(errors);
  }

  /**
   * The database file, in bytes.
   *
   * @param size of the file
   * @param inUse the part that contains data; the rest can take new data, but is not free on the
   *     disk
   * @param quota the size at which etcd refuses writes; 0 if it is not known (before etcd 3.6)
   */
  public record Space(long size, long inUse, long quota) {
    public static final Space UNKNOWN = new Space(0, 0, 0);
  }

  public boolean hasLeader() {
    return leader != 0;
  }
}
