package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Comparison;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.BackupStatus.Hash;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.KeyHash;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next pod. One runs at a time: a backup that is due, else a look at a node that was
 * not checked since a restore, else an upload that is missing, else a look at a node whose script
 * and tools were not checked within two intervals. Beside a slow upload, the pods send nothing.
 *
 * @param request value of the annotation that asks for a backup; null if there is none
 * @param secret of the off-site store; null if there is none, or it cannot be read
 */
public record BackupPlanner(
    String topology,
    boolean stacked,
    BackupSpec spec,
    BackupSettings settings,
    BackupStatus status,
    @Nullable String request,
    ClusterState cluster,
    ExtraBackup extra,
    @Nullable StoreVersion secret,
    Instant now) {

  /** Between the starts of two backups, however often the annotation changes. */
  private static final Duration LEAST_GAP = Duration.ofSeconds(15);

  /** With a voter missing, a busy follower delays every write. */
  static final Duration WITH_VOTER_MISSING = Duration.ofHours(1);

  private static final int MAX_DISK_PERCENT = 10;

  private static final Duration FIRST_RETRY = Duration.ofMinutes(1);
  private static final Duration POD_START = Duration.ofSeconds(30);
  private static final Duration BETWEEN_COMPARISONS = Duration.ofDays(1);

  public Optional<Task> next() {
    return cluster.clusterId().isEmpty()
        ? Optional.empty()
        : backup().or(this::visitAfterRestore).or(this::upload).or(this::visit);
  }

  /** Why no backup can be taken now; empty if one can. */
  public Optional<String> obstacle() {
    return Optional.ofNullable(cluster.obstacle())
        .or(
            () ->
                source().isPresent()
                    ? Optional.empty()
                    : Optional.of("no healthy member has a ready node for the pod"));
  }

  /** Whether the annotation has a value that was not answered yet. */
  public boolean requested() {
    return request != null && !request.equals(status.request());
  }

  private Optional<Task> backup() {
    boolean wanted = due() || ((requested() || keysChanged()) && sinceAttempt(LEAST_GAP));
    if (cluster.obstacle() != null || !(wanted || comparisonDue())) {
      return Optional.empty();
    }
    return source()
        .flatMap(source -> choice().node(source).map(node -> backup(source, node, !wanted)));
  }

  private Task backup(Source source, String node, boolean comparing) {
    Source witness =
        cluster.sources().stream().filter(s -> !s.equals(source)).findFirst().orElse(source);
    KeyHash before =
        hash()
            .filter(h -> !h.member().equals(source.member()))
            .map(h -> new KeyHash(h.etcdVersion(), h.revision(), h.compactRevision(), h.value()))
            .orElse(null);
    var snapshot = new BackupOrder.Snapshot(source.member(), source.url(), witness.url(), before);
    String store = store().orElse(null);
    return new Task(
        order(node, snapshot, store != null),
        store,
        request,
        comparing,
        source.databaseBytes(),
        extraDue(),
        joined(node));
  }

  /** Whether the schedule asks for a backup. */
  public boolean due() {
    Backup last = status.last();
    Failure failure = status.failure();
    if (failure != null) {
      return sinceAttempt(retry(failure.count()));
    }
    // Also for a drained node, which may never return.
    if (last == null || noReadyNodeHasABackup()) {
      return sinceAttempt(FIRST_RETRY) || extraDue();
    }
    Duration interval = intervalInForce();
    // The next backup must be proven, not only begun, when the interval ends.
    Duration lead =
        POD_START.plusMillis(last.saveMillis() + last.restoreMillis() + last.proveMillis());
    Duration wait = interval.minus(shorter(lead, interval.dividedBy(2)));
    // The newest backup may be an old one, if the disk with a newer one is lost.
    return sinceAttempt(wait)
        || extraDue()
        || (Times.passed(last.time(), interval, now)
            && sinceAttempt(FIRST_RETRY)
            && !Times.past(last.time(), now).equals(Instant.EPOCH));
  }

  public Duration intervalInForce() {
    return cluster.voterMissing() && interval().compareTo(WITH_VOTER_MISSING) < 0
        ? WITH_VOTER_MISSING
        : interval();
  }

  /** Whether a pod has seen another key since the last attempt. */
  private boolean keysChanged() {
    return !cluster.voterMissing()
        && status.nodes().stream()
            .flatMap(node -> Stream.ofNullable(node.keys()))
            .map(keys -> Times.past(keys.changedTime(), now))
            .anyMatch(
                changed ->
                    status.nodes().stream()
                        .allMatch(n -> Times.past(n.attemptTime(), now).isBefore(changed)));
  }

  /** Whether the Secret was written after this time, or in the same second. */
  private boolean secretWrittenSince(String time) {
    return secret != null
        && !Times.past(secret.time(), now).isBefore(Times.past(time, now))
        && Times.passed(time, LEAST_GAP, now);
  }

  private boolean noReadyNodeHasABackup() {
    return status.nodes().stream()
        .noneMatch(node -> node.newest() != null && cluster.ready().contains(node.name()));
  }

  private boolean extraDue() {
    return extra.due(status, cluster, now) && sinceAttempt(LEAST_GAP);
  }

  /** Hashes can be compared only without a compaction in between, and one comes every 5 minutes. */
  private boolean comparisonDue() {
    Comparison comparison = status.comparison();
    return comparison != null
        && status.failure() == null
        && !cluster.voterMissing()
        && !sinceAttempt(FIRST_RETRY.multipliedBy(2))
        && Times.passed(comparison.time(), BETWEEN_COMPARISONS, now)
        && Times.passed(comparison.agreedTime(), BETWEEN_COMPARISONS, now)
        && source().flatMap(s -> hash().filter(h -> !h.member().equals(s.member()))).isPresent();
  }

  private SourceChoice choice() {
    return new SourceChoice(stacked, status, cluster, now);
  }

  private Optional<Source> source() {
    return choice().source();
  }

  private Optional<String> store() {
    return settings.store(spec).filter(_ -> status.uploadingSince() == null);
  }

  private Optional<Task> upload() {
    Backup last = status.last();
    Upload sent = status.offsite();
    Failure failure = status.offsiteFailure();
    if (last == null || !cluster.ready().contains(last.node())) {
      return Optional.empty();
    }
    boolean due =
        failure == null
            ? sent == null || !sent.name().equals(last.name())
            : Times.passed(failure.time(), retry(failure.count()), now)
                || secretWrittenSince(failure.time());
    return store()
        .filter(_ -> due)
        .map(
            store ->
                new Task(
                    order(last.node(), null, true),
                    store,
                    null,
                    false,
                    last.bytes(),
                    false,
                    joined(last.node())));
  }

  private Optional<Task> visit() {
    return cluster.ready().stream()
        .filter(
            node ->
                known(node)
                    .filter(n -> !Times.passed(n.checkedTime(), betweenVisits(n), now))
                    // Each node has to know the newest Secret before a restore can roll it back.
                    .filter(n -> !secretWrittenSince(n.checkedTime()))
                    .isEmpty())
        .findFirst()
        .map(this::visit);
  }

  private Task visit(String node) {
    return new Task(order(node, null, false), null, null, false, 0, false, joined(node));
  }

  /**
   * A restore rolls the status back, and gives etcd a new id. A node that has not rejoined has no
   * static pod to take the image from, so it gets one more visit when it has. Also a visit that
   * fails is recorded, so none repeats.
   */
  private Optional<Task> visitAfterRestore() {
    return status.nodes().stream()
        .filter(n -> cluster.ready().contains(n.name()))
        .filter(
            n ->
                n.clusterId() == null
                    ? joined(n.name())
                    : !cluster.clusterId().equals(n.clusterId()))
        .findFirst()
        .map(n -> visit(n.name()));
  }

  private boolean joined(String node) {
    return !stacked || cluster.sources().stream().anyMatch(source -> node.equals(source.node()));
  }

  /** Two followers take turns, so only the leader's node needs a pod for this. */
  private Duration betweenVisits(NodeBackups node) {
    return NodeProblem.of(node).failure() == null
            && NodeCertificates.dates(node).noneMatch(date -> date.awaitsRenewal(now))
        ? interval().multipliedBy(2)
        : shorter(interval(), FIRST_RETRY.multipliedBy(5));
  }

  private BackupOrder order(String node, BackupOrder.@Nullable Snapshot snapshot, boolean offsite) {
    return new BackupOrder(
        topology,
        node,
        stacked,
        cluster.clusterId(),
        cluster.members(),
        spec.keep(),
        snapshot,
        offsite,
        settings.keys(),
        spec.keepDays(),
        snapshot != null && requested(),
        status.nodes().stream()
            .flatMap(n -> Stream.ofNullable(n.provenTools()))
            .distinct()
            .toList(),
        Objects.requireNonNullElse(spec.maxDiskPercent(), MAX_DISK_PERCENT),
        secret,
        // A node that has joined after the change of the Secret does not know it.
        status.nodes().stream()
            .flatMap(n -> Stream.ofNullable(n.newerSecret()))
            .flatMap(line -> StoreVersion.parse(line).stream())
            .max(Comparator.comparingLong(StoreVersion::revision))
            .orElse(null));
  }

  private Optional<Hash> hash() {
    return Optional.ofNullable(status.comparison()).map(Comparison::hash);
  }

  private Optional<NodeBackups> known(String node) {
    return status.nodes().stream().filter(n -> n.name().equals(node)).findFirst();
  }

  private boolean sinceAttempt(Duration time) {
    return status.nodes().stream().allMatch(n -> Times.passed(n.attemptTime(), time, now));
  }

  private Duration retry(int failures) {
    return shorter(interval(), FIRST_RETRY.multipliedBy(1L << Math.clamp(failures - 1, 0, 10)));
  }

  private Duration interval() {
    return Duration.ofMinutes(spec.intervalMinutes());
  }

  private static Duration shorter(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }
}
