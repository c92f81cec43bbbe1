package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.GuardStatus.LeaderMove;
import dev.mainstay.operator.etcd.client.Latency;
import java.time.Duration;
import java.util.List;

/**
 * Times and limits that decide about the state of a cluster.
 *
 * @param hold how long a worse state must last before it is published; at least 10 s and three
 *     election timeouts of etcd, so that a leader election does not raise an alarm
 * @param minFaultTolerance how many further failures the cluster must survive; with fewer the state
 *     is AtRisk
 * @param expectedMembers how many voters there should be; 0 if the resource does not say
 * @param requireZoneTolerance whether the cluster must also survive the loss of any one zone
 * @param allowEven whether an even number of voters is intended
 * @param leaderMoves those that the operator asked for
 */
public record Rules(
    Duration hold,
    int minFaultTolerance,
    int expectedMembers,
    boolean requireZoneTolerance,
    boolean allowEven,
    List<LeaderMove> leaderMoves) {

  /** Fits the election timeout of 1 s that kubeadm configures. */
  public static final Duration DEFAULT_HOLD = Duration.ofSeconds(10);

  /**
   * After this time a learner counts as stuck. It blocks every further join until it is promoted.
   */
  public static final Duration LEARNER_TIMEOUT = Duration.ofMinutes(10);

  /**
   * While a node joins, there may be a member without a node or a node without a member. After this
   * time it counts as a problem.
   */
  public static final Duration ORPHAN_GRACE = Duration.ofMinutes(15);

  /** How long two minor versions are accepted, because a rolling upgrade needs some time. */
  public static final Duration VERSION_SKEW_GRACE = Duration.ofHours(1);

  /** Number of raft log entries. etcd does not promote a learner that is much further behind. */
  public static final long RAFT_LAG = 1000;

  /**
   * A certificate that expires within this time should be renewed. Those of kubeadm are valid for a
   * year.
   */
  public static final Duration CERTIFICATE_EXPIRING = Duration.ofDays(30);

  /** A member whose certificate expires within this time counts as lost. */
  public static final Duration CERTIFICATE_ENDING = Duration.ofDays(1);

  /** The limit of etcd's own alert about leader changes. */
  public static final int LEADER_CHANGES = 4;

  public static final Duration LEADER_CHANGES_WITHIN = Duration.ofMinutes(15);

  /**
   * The limit for the 99th percentile of a latency. The values are those of etcd's own alerts
   * etcdHighFsyncDurations, etcdHighCommitDurations and etcdMemberCommunicationSlow. A suitable
   * disk needs 10 ms for an fsync and 25 ms for a commit.
   *
   * @see <a href="https://etcd.io/docs/v3.6/faq/">etcd FAQ, on slow disks</a>
   */
  public static Duration slow(Latency.Kind kind) {
    return Duration.ofMillis(
        switch (kind) {
          case WAL_FSYNC -> 500;
          case BACKEND_COMMIT -> 250;
          case PEER_ROUND_TRIP -> 150;
        });
  }

  /**
   * How many recent measurements count; there is one every 30 s, so they cover five minutes.
   * OpenShift also waits five minutes before it reports Degraded. Before that, it raised alarms for
   * every short disturbance (OCPBUGS-38659).
   */
  public static final int MEASUREMENTS = 10;

  /** With this many measurements over the limit, a latency counts as slow. */
  public static final int SLOW_MEASUREMENTS = 6;

  /** With at most this many measurements over the limit, a slow latency counts as normal again. */
  static final int STRAY_MEASUREMENTS = 1;

  /** An older measurement is ignored, because at least three newer ones failed. */
  static final Duration MEASUREMENT_STALE = Duration.ofMinutes(2);

  /**
   * The hold time of the state Unknown. It is longer than that of other states, so that a lost
   * quorum is published directly and not after Unknown.
   */
  Duration unknownHold() {
    return hold.multipliedBy(3).dividedBy(2);
  }
}
