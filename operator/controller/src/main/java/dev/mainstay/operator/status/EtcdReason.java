package dev.mainstay.operator.status;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reasons in the conditions and Events of an EtcdTopology. The names are API and must not change.
 */
public enum EtcdReason implements Reason {
  // States; also the reasons of Ready and of Events.
  HEALTHY("Healthy"),
  DEGRADED("Degraded"),
  AT_RISK("AtRisk"),
  READ_ONLY("ReadOnly"),
  UNKNOWN("Unknown"),
  QUORUM_LOST("QuorumLost"),
  SPLIT_BRAIN("SplitBrain"),
  // Ready, while the state is unknown.
  PROBE_FAILED("ProbeFailed"),
  // Ready, while etcd works and a protection does not; also Events.
  BACKUPS_FAILING("BackupsFailing"),
  GUARD_FAILING("GuardFailing"),
  // An Event.
  PROTECTION_TURNED_OFF("ProtectionTurnedOff"),
  // A warning.
  SETTING_IGNORED("SettingIgnored"),
  // QuorumAvailable.
  QUORATE("Quorate"),
  CREDENTIALS_MISSING("CredentialsMissing"),
  CREDENTIALS_REJECTED("CredentialsRejected"),
  UNREACHABLE("Unreachable"),
  NO_MEMBERS_LISTED("NoMembersListed"),
  NO_NODES_SELECTED("NoNodesSelected"),
  STALE_OBSERVATION("StaleObservation"),
  // FaultTolerant.
  TOLERANCE_SUFFICIENT("ToleranceSufficient"),
  TOLERANCE_EXHAUSTED("ToleranceExhausted"),
  BELOW_MINIMUM("BelowMinimum"),
  SINGLE_MEMBER("SingleMember"),
  TWO_MEMBERS("TwoMembers"),
  MEMBERS_UNKNOWN("MembersUnknown"),
  ZONE_SINGLE_POINT_OF_FAILURE("ZoneSinglePointOfFailure"),
  // MembersHealthy.
  ALL_PARTICIPATING("AllParticipating"),
  MEMBER_UNREACHABLE("MemberUnreachable"),
  MEMBER_ISOLATED("MemberIsolated"),
  MEMBER_NO_LEADER("MemberNoLeader"),
  MEMBER_UNSTARTED("MemberUnstarted"),
  LINK_BROKEN("LinkBroken"),
  RAFT_LAGGING("RaftLagging"),
  PARTIAL_OBSERVATION("PartialObservation"),
  // MembershipConsistent.
  IN_SYNC("InSync"),
  CLUSTER_ID_MISMATCH("ClusterIDMismatch"),
  VIEWS_DIFFER("ViewsDiffer"),
  DUPLICATE_NAME("DuplicateName"),
  ORPHAN_MEMBER("OrphanMember"),
  LEARNER_STUCK("LearnerStuck"),
  NODE_WITHOUT_MEMBER("NodeWithoutMember"),
  EVEN_VOTER_COUNT("EvenVoterCount"),
  VIEW_UNAVAILABLE("ViewUnavailable"),
  // AlarmsClear.
  NO_ALARMS("NoAlarms"),
  NO_SPACE("NoSpace"),
  CORRUPT("Corrupt"),
  // StorageHealthy.
  WITHIN_QUOTA("WithinQuota"),
  QUOTA_HIGH("QuotaHigh"),
  QUOTA_CRITICAL("QuotaCritical"),
  FRAGMENTED("Fragmented"),
  QUOTA_UNKNOWN("QuotaUnknown"),
  // PerformanceHealthy.
  NOMINAL("Nominal"),
  LEADER_CHURN("LeaderChurn"),
  SLOW_FSYNC("SlowFsync"),
  SLOW_COMMIT("SlowCommit"),
  HIGH_PEER_LATENCY("HighPeerLatency"),
  SLOW_MEMBER("SlowMember"),
  METRICS_UNAVAILABLE("MetricsUnavailable"),
  // VersionsSupported.
  UNIFORM("Uniform"),
  MIXED_VERSIONS("MixedVersions"),
  // CertificatesValid.
  VALID("Valid"),
  EXPIRING("Expiring"),
  EXPIRED("Expired"),
  // DisruptionAllowed.
  TOLERANCE_AVAILABLE("ToleranceAvailable"),
  ADDRESS_NOT_REDUNDANT("AddressNotRedundant"),
  COMPONENT_NOT_REDUNDANT("ComponentNotRedundant"),
  ADDRESS_UNKNOWN("AddressUnknown"),
  QUORUM_UNKNOWN("QuorumUnknown"),
  MEMBER_WITHOUT_NODE("MemberWithoutNode"),
  NODE_CORDONED("NodeCordoned"),
  ALARMS_UNKNOWN("AlarmsUnknown"),
  LINKS_UNKNOWN("LinksUnknown"),
  SETTLING("Settling"),
  // BackupCurrent.
  SUCCEEDED("Succeeded"),
  HISTORY_SHORTENED("HistoryShortened"),
  NEVER_RUN("NeverRun"),
  OVERDUE("Overdue"),
  POD_NOT_STARTED("PodNotStarted"),
  DISK_FULL("DiskFull"),
  SAVE_FAILED("SaveFailed"),
  OFFSITE_FAILED("OffsiteFailed"),
  NOT_ALLOWED("NotAllowed"),
  OWN_SNAPSHOTS("OwnSnapshots"),
  // BackupRestorable.
  PROVEN("Proven"),
  NOT_PROVEN_YET("NotProvenYet"),
  PROOF_STALE("ProofStale"),
  RESTORE_FAILED("RestoreFailed"),
  DATA_DIFFERS("DataDiffers"),
  MEMBERS_DIFFER("MembersDiffer"),
  KEYS_CHANGED("KeysChanged"),
  BACKUP_UNREACHABLE("BackupUnreachable"),
  // Warnings and Events.
  RECOVERY_FILE_NOT_WRITTEN("RecoveryFileNotWritten"),
  REPAIRED("Repaired"),
  REPAIR_FAILED("RepairFailed"),
  REPAIRS_DISABLED("RepairsDisabled"),
  MEMBER_BLOCKS_JOIN("MemberBlocksJoin"),
  RESTORED("Restored"),
  KUBECTL_MISSING("KubectlMissing"),
  OLD_DATA_KEPT("OldDataKept"),
  // Every condition about members, while no member answers.
  NOT_OBSERVED("NotObserved"),
  // Reconciling, Stalled, Paused.
  RECONCILE_FAILED("ReconcileFailed"),
  FIRST_PROBES("FirstProbes"),
  OBSERVING("Observing"),
  NOT_STALLED("NotStalled"),
  ANOTHER_TOPOLOGY_ACTIVE("AnotherTopologyActive"),
  MALFORMED_ENDPOINT("MalformedEndpoint"),
  PAUSED_BY_USER("PausedByUser"),
  NOT_PAUSED("NotPaused");

  private final String text;

  EtcdReason(String text) {
    this.text = text;
  }

  public static Optional<EtcdReason> of(String text) {
    return Stream.of(values()).filter(reason -> reason.text.equals(text)).findFirst();
  }

  @Override
  public String text() {
    return text;
  }
}
