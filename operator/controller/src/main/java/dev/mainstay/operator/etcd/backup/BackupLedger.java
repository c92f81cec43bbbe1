package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Comparison;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.BackupStatus.Keys;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import dev.mainstay.api.v1alpha1.BackupStatusBuilder;
import dev.mainstay.api.v1alpha1.BackupStatusNodeBackupsBuilder;
import dev.mainstay.operator.etcd.backup.Outcome.Problem;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.status.Excerpt;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the outcome of a pod into the status. Writing it twice changes nothing. */
public final class BackupLedger {
  private BackupLedger() {}

  /** The status before the first pod. */
  public static BackupStatus empty(String folder) {
    return BackupStatusBuilder.builder().folder(folder).nodes(List.of()).build();
  }

  /**
   * Follows the spec and the cluster: what is known of a node that has left, or of another store,
   * is dropped.
   *
   * @param nodes empty if they are not known now
   * @param secret of the off-site store; null if there is none
   * @param uploadingSince see {@link BackupStatus#uploadingSince}
   */
  public static BackupStatus current(
      BackupStatus status,
      BackupSpec spec,
      List<String> nodes,
      @Nullable String secret,
      @Nullable String runningOn,
      @Nullable String uploadingSince,
      Instant now) {
    List<NodeBackups> kept =
        status.nodes().stream().filter(n -> nodes.isEmpty() || nodes.contains(n.name())).toList();
    Upload sent = status.offsite();
    return new BackupStatus(
        status.folder(),
        spec.intervalMinutes(),
        newest(kept, now),
        sent != null && sent.secret().equals(secret) ? sent : null,
        kept,
        runningOn,
        status.failure(),
        secret == null ? null : status.offsiteFailure(),
        status.comparison(),
        status.request(),
        kept.stream()
            .flatMap(n -> Stream.ofNullable(n.oldestTime()))
            .min(Comparator.naturalOrder())
            .orElse(null),
        uploadingSince,
        null);
  }

  public static BackupStatus after(BackupStatus status, Outcome outcome) {
    return afterSend(afterTake(status, outcome), outcome, outcome.task().request());
  }

  /** What the pod has done on its node. {@link #current} derives the newest and oldest backup. */
  public static BackupStatus afterTake(BackupStatus status, Outcome outcome) {
    return with(
        status,
        node(status, outcome),
        outcome.task().takesBackup()
            ? failure(status.failure(), outcome.local(), outcome)
            : status.failure(),
        MemberComparison.after(status.comparison(), outcome));
  }

  /** The end of the pod. {@code answered}: the request that ends with it, if any. */
  public static BackupStatus afterSend(
      BackupStatus status, Outcome outcome, @Nullable String answered) {
    Task task = outcome.task();
    // After a failed backup, the pod sends an older one, or none. That says little about the store.
    boolean sends = task.secret() != null && (!task.takesBackup() || outcome.local() == null);
    return new BackupStatus(
        status.folder(),
        status.intervalMinutes(),
        status.last(),
        sends ? upload(outcome).orElse(status.offsite()) : status.offsite(),
        status.nodes(),
        null,
        status.failure(),
        sends
            ? failure(status.offsiteFailure(), outcome.offsite(), outcome)
            : status.offsiteFailure(),
        status.comparison(),
        answered == null ? status.request() : answered,
        null,
        null,
        null);
  }

  /** Notes that a member's image cannot restore. This alone counts as no attempt. */
  public static BackupStatus withUnusableImage(
      BackupStatus status, Task task, String time, String image) {
    NodeBackups old = known(status, task, time);
    var node = BackupStatusNodeBackupsBuilder.builder(old).unusableImage(image).build();
    return with(status, node, status.failure(), status.comparison());
  }

  private static BackupStatus with(
      BackupStatus status,
      NodeBackups node,
      @Nullable Failure failure,
      @Nullable Comparison comparison) {
    List<NodeBackups> nodes =
        Stream.concat(
                status.nodes().stream().filter(n -> !n.name().equals(node.name())), Stream.of(node))
            .sorted(Comparator.comparing(NodeBackups::name))
            .toList();
    return new BackupStatus(
        status.folder(),
        status.intervalMinutes(),
        status.last(),
        status.offsite(),
        nodes,
        null,
        failure,
        status.offsiteFailure(),
        comparison,
        status.request(),
        null,
        null,
        null);
  }

  private static NodeBackups known(BackupStatus status, Task task, String time) {
    return status.nodes().stream()
        .filter(n -> n.name().equals(task.node()))
        .findFirst()
        .orElse(
            BackupStatusNodeBackupsBuilder.builder().name(task.node()).checkedTime(time).build());
  }

  private static @Nullable Backup newest(List<NodeBackups> nodes, Instant now) {
    return nodes.stream()
        .flatMap(n -> Stream.ofNullable(n.newest()))
        .max(Comparator.comparing(b -> Times.past(b.time(), now)))
        .orElse(null);
  }

  private static NodeBackups node(BackupStatus status, Outcome outcome) {
    Task task = outcome.task();
    NodeBackups before = known(status, task, outcome.time());
    TakeResult taken = outcome.taken();
    Problem problem = outcome.local();
    // A pod that has failed may not have seen the folder.
    TakeResult listed = taken != null && (problem == null || taken.newest() != null) ? taken : null;
    boolean shortened =
        listed != null ? listed.historyShortened() : NodeProblem.of(before).historyShortened();
    List<KeyChange> keyChanges =
        Optional.ofNullable(listed)
            .map(TakeResult::keyChanges)
            .orElse(NodeProblem.of(before).keyChanges());
    var found = new NodeProblem(shortened, keyChanges, problem == null ? null : problem.message());
    return new NodeBackups(
        task.node(),
        outcome.time(),
        task.takesBackup() ? outcome.time() : before.attemptTime(),
        listed != null ? listed.count() : before.count(),
        listed != null ? proven(outcome).orElse(null) : before.newest(),
        found.text(),
        listed != null ? listed.oldestTime() : before.oldestTime(),
        Optional.ofNullable(taken).map(TakeResult::provenTools).orElse(before.provenTools()),
        before.unusableImage(),
        found.details(),
        task.joined() ? task.order().clusterId() : null,
        listed != null && task.joined() ? listed.oldData() : before.oldData(),
        listed != null ? (listed.historyLimited() ? Boolean.TRUE : null) : before.historyLimited(),
        keys(before.keys(), taken == null ? null : taken.keysDigest(), outcome.time()),
        listed != null
            ? Optional.ofNullable(listed.newerStore()).map(StoreVersion::line).orElse(null)
            : before.newerSecret(),
        Optional.ofNullable(taken)
            .map(TakeResult::certificates)
            .map(NodeCertificates::forStatus)
            .orElse(before.certificates()));
  }

  private static @Nullable Keys keys(@Nullable Keys before, @Nullable String digest, String time) {
    return digest == null || (before != null && before.digest().equals(digest))
        ? before
        : new Keys(digest, before == null ? null : time);
  }

  private static Optional<Backup> proven(Outcome outcome) {
    return Optional.ofNullable(outcome.taken())
        .map(TakeResult::newest)
        .map(
            b ->
                new Backup(
                    Excerpt.cut(b.name(), 300),
                    b.time(),
                    outcome.task().node(),
                    Excerpt.cut(b.member(), 253),
                    b.revision(),
                    b.keys(),
                    b.bytes(),
                    b.sha256(),
                    b.saveMillis(),
                    b.restoreMillis(),
                    b.proveMillis(),
                    b.keysCompared()));
  }

  private static Optional<Upload> upload(Outcome outcome) {
    SendResult sent = outcome.sent();
    String secret = outcome.task().secret();
    return sent == null || secret == null
        ? Optional.empty()
        : proven(outcome)
            .filter(b -> b.name().equals(sent.backup()))
            .map(b -> new Upload(b.name(), b.time(), secret, sent.millis()));
  }

  private static @Nullable Failure failure(
      @Nullable Failure before, @Nullable Problem problem, Outcome outcome) {
    if (problem == null) {
      return null;
    }
    int count =
        before == null ? 1 : before.count() + (before.time().equals(outcome.time()) ? 0 : 1);
    String message = "On node %s: %s".formatted(outcome.task().node(), problem.message());
    return new Failure(
        outcome.time(),
        problem.reason().text(),
        Excerpt.cut(message, 1024),
        Math.min(count, 1_000_000));
  }
}
