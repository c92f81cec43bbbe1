package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Comparison;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Warnings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The two conditions about backups. A resource has neither while backups are off. */
public record BackupConditions(
    ConditionResult current, ConditionResult restorable, List<Warning> warnings) {
  private static final Duration GRACE = Duration.ofMinutes(10);
  private static final Duration PROOF_LASTS = Duration.ofDays(1);
  private static final List<EtcdReason> OF_THE_PROOF =
      List.of(EtcdReason.RESTORE_FAILED, EtcdReason.DATA_DIFFERS);

  /** Why Mainstay takes no backups of this etcd at all; empty if it does. */
  public static Optional<BackupConditions> refusal(
      EtcdTopologySpec spec, @Nullable BackupSettings settings, Layout layout) {
    EtcdTopologySpec.External external = spec.external();
    if (external == null && layout.rancher()) {
      String program = layout == Layout.K3S ? "k3s" : "rke2";
      return refused(
          ConditionStatus.UNKNOWN,
          EtcdReason.OWN_SNAPSHOTS,
          ("%1$s takes snapshots itself, and Mainstay takes none. See them with: %1$s etcd-snapshot"
                  + " ls. Set etcd-snapshot-schedule-cron in %2$s.%3$s")
              .formatted(
                  program,
                  layout.configuration(),
                  spec.backup() == null ? "" : " Then remove spec.backup."));
    }
    if (settings == null) {
      return refused(
          ConditionStatus.FALSE,
          EtcdReason.NOT_ALLOWED,
          "The chart does not allow backups. Set its value backup.enabled to true.");
    }
    if (external != null && !settings.etcdSecrets().contains(external.secretRef().name())) {
      return refused(
          ConditionStatus.FALSE,
          EtcdReason.NOT_ALLOWED,
          "spec.external.secretRef names the Secret %s. Add it to the chart's value etcd.secrets."
              .formatted(external.secretRef().name()));
    }
    return external != null && settings.etcdImage().isEmpty()
        ? refused(
            ConditionStatus.FALSE,
            EtcdReason.NOT_ALLOWED,
            "An external etcd needs an image with its tools. Set the chart's value backup.image to"
                + " an image of etcd with the members' minor version.")
        : Optional.empty();
  }

  private static Optional<BackupConditions> refused(
      ConditionStatus conditionStatus, EtcdReason reason, String why) {
    return Optional.of(
        new BackupConditions(
            new ConditionResult(conditionStatus, reason, why),
            new ConditionResult(ConditionStatus.UNKNOWN, reason, why),
            List.of()));
  }

  /** The messages have no ages, so that they stay the same while nothing happens. */
  public static BackupConditions of(BackupPlanner plan) {
    return new BackupConditions(
        current(plan).append(plan.extra().note(plan.now())),
        restorable(plan.status(), plan.now()),
        warnings(plan));
  }

  private static List<Warning> warnings(BackupPlanner plan) {
    List<Warning> warnings = new ArrayList<>();
    ExtraBackup.unreachable(plan.status(), plan.cluster())
        .ifPresent(last -> warnings.add(unreachable(plan, last)));
    List<String> nodes = NodeProblem.shortened(plan.status());
    if (!nodes.isEmpty()) {
      warnings.add(
          Warnings.of(
              EtcdReason.HISTORY_SHORTENED,
              String.join(", ", nodes),
              NodeProblem.shortenedMessage(nodes)));
    }
    String keys = ChangedKeys.message(plan.status());
    if (!keys.isEmpty()) {
      warnings.add(Warnings.of(EtcdReason.KEYS_CHANGED, "status.backup.nodes", keys));
    }
    warnings.addAll(OldData.warnings(plan.status(), plan.now()));
    return warnings;
  }

  private static Warning unreachable(BackupPlanner plan, Backup last) {
    String other =
        plan.status().nodes().stream()
            .filter(node -> plan.cluster().ready().contains(node.name()))
            .flatMap(node -> Stream.ofNullable(node.newest()))
            .max(Comparator.comparing(backup -> Times.past(backup.time(), plan.now())))
            .map(
                b ->
                    "The newest backup on a ready node is from %s, on node %s."
                        .formatted(b.time(), b.node()))
            .orElse("No ready node has one.");
    return Warnings.of(
        EtcdReason.BACKUP_UNREACHABLE,
        last.node(),
        "The newest backup cannot be reached: node %s is not ready, and there is no off-site copy. %s"
            .formatted(last.node(), other));
  }

  private static ConditionResult current(BackupPlanner plan) {
    BackupStatus status = plan.status();
    Backup last = status.last();
    Failure failure = status.failure();
    String newest = last == null ? "There is no verified backup yet." : describe(last);
    if (failure != null) {
      return new ConditionResult(
          ConditionStatus.FALSE, reason(failure), failure.message() + " " + newest);
    }
    String waiting =
        plan.obstacle().map(why -> " Backups are suspended because " + why + ".").orElse("");
    if (last == null) {
      return new ConditionResult(ConditionStatus.UNKNOWN, EtcdReason.NEVER_RUN, newest + waiting);
    }
    Duration allowed = Duration.ofMinutes(2L * plan.spec().intervalMinutes()).plus(GRACE);
    if (Times.passed(last.time(), allowed, plan.now())) {
      String cause =
          !waiting.isEmpty()
              ? waiting
              : plan.cluster().voterMissing()
                  ? " While a voter is missing, backups run only once an hour. Bring the voter"
                      + " back."
                  : " If no new backup follows within minutes, check the clocks of the nodes.";
      return new ConditionResult(ConditionStatus.FALSE, EtcdReason.OVERDUE, newest + cause);
    }
    // A short history leaves it True, because scripts wait for that after they request a backup.
    EtcdReason reason =
        NodeProblem.shortened(status).isEmpty()
            ? EtcdReason.SUCCEEDED
            : EtcdReason.HISTORY_SHORTENED;
    return offsiteProblem(plan)
        .map(
            why ->
                new ConditionResult(
                    ConditionStatus.FALSE, EtcdReason.OFFSITE_FAILED, why + " " + newest))
        .orElse(
            new ConditionResult(
                ConditionStatus.TRUE, reason, newest + limit(plan) + nodeProblem(status)));
  }

  /** No warning, because on a small disk this is the normal state. */
  private static String limit(BackupPlanner plan) {
    List<String> nodes =
        plan.status().nodes().stream()
            .filter(node -> Boolean.TRUE.equals(node.historyLimited()))
            .map(NodeBackups::name)
            .toList();
    return nodes.isEmpty()
        ? ""
        : (" On %s, the history is limited by spec.backup.maxDiskPercent. To keep more, raise it,"
                + " or give the backups a disk of their own.")
            .formatted(Excerpt.cut(String.join(", ", nodes), 253));
  }

  private static Optional<String> offsiteProblem(BackupPlanner plan) {
    BackupSpec.Offsite offsite = plan.spec().offsite();
    if (offsite != null && plan.settings().store(plan.spec()).isEmpty()) {
      return Optional.of(
          "spec.backup.offsite.secretRef names the Secret %s. Add it to the chart's value backup.secrets."
              .formatted(offsite.secretRef().name()));
    }
    Failure failure = plan.status().offsiteFailure();
    if (offsite != null && failure == null && plan.secret() == null) {
      return Optional.of(
          ("The operator cannot read the Secret %s, so copies may be encrypted for a replaced key."
                  + " Create the Secret in Mainstay's namespace. If you manage RBAC, allow get on it.")
              .formatted(offsite.secretRef().name()));
    }
    return Optional.ofNullable(failure).map(Failure::message);
  }

  private static String nodeProblem(BackupStatus status) {
    for (NodeBackups node : status.nodes()) {
      String failure = NodeProblem.of(node).failure();
      if (failure != null) {
        return " The last pod on node %s has failed: %s".formatted(node.name(), failure);
      }
    }
    return "";
  }

  private static ConditionResult restorable(BackupStatus status, Instant now) {
    Failure failure = status.failure();
    if (failure != null && OF_THE_PROOF.contains(reason(failure))) {
      return new ConditionResult(ConditionStatus.FALSE, reason(failure), failure.message());
    }
    Comparison comparison = status.comparison();
    if (comparison != null && comparison.differing() != null) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EtcdReason.MEMBERS_DIFFER,
          ("The members %s had different data at the same revision, so one may be corrupt. Copy the"
                  + " older backups to a safe place, and see docs/alerts.md#mainstayetcdcorrupt.")
              .formatted(String.join(" and ", comparison.differing())));
    }
    Backup last = status.last();
    if (last == null) {
      return new ConditionResult(
          ConditionStatus.UNKNOWN, EtcdReason.NOT_PROVEN_YET, "No test restore has run yet.");
    }
    String proof =
        "%s passed a test restore in %d ms. It has the %d keys of the live cluster, and the %d values that were compared are the same."
            .formatted(last.name(), last.restoreMillis(), last.keys(), last.keysCompared());
    return Times.passed(last.time(), PROOF_LASTS.plus(GRACE), now)
        ? new ConditionResult(
            ConditionStatus.UNKNOWN,
            EtcdReason.PROOF_STALE,
            "No backup has been verified for a day. See BackupCurrent.")
        : new ConditionResult(ConditionStatus.TRUE, EtcdReason.PROVEN, proof);
  }

  private static String describe(Backup last) {
    return "The newest verified backup is from %s, on node %s.".formatted(last.time(), last.node());
  }

  /** The reason of a failure in the status. */
  public static EtcdReason reason(Failure failure) {
    return EtcdReason.of(failure.reason()).orElse(EtcdReason.SAVE_FAILED);
  }
}
