package dev.mainstay.operator.etcd.repair.nospace;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import dev.mainstay.operator.etcd.repair.Etcdctl;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan.Step;
import dev.mainstay.operator.etcd.safety.Defragmentation;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the steps that end the alarm NOSPACE. They have no gates, because nothing can be written
 * until somebody takes them.
 *
 * <p>The steps depend only on the layout, the member list and the versions, so they stay the same
 * while they are followed. The commands read the revision and the alarms themselves.
 */
public final class SpacePlanner {
  /** The plan outlasts the alarm, because the last steps come after the disarming. */
  private static final Duration KEPT = Duration.ofMinutes(15);

  private static final Set<State> WRITABLE = Set.of(State.Healthy, State.Degraded, State.AtRisk);

  /** etcdctl gives up after 5 s by default, and a file of 8 GiB takes minutes. */
  private static final String PATIENT = " --command-timeout=30m";

  private static final String COMPACT =
      "r=$(e get none -w fields | sed -n 's/^\"Revision\" : //p') && [ -n \"$r\" ] && e compact"
          + " --physical \"$r\""
          + PATIENT;

  /** The first call fails soon if the member is down. The defragmentation would wait for it. */
  private static final String DEFRAGMENT =
      "e endpoint status && e defrag" + PATIENT + " && e endpoint status";

  private static final String DISARM =
      "a=$(e alarm list) && ! echo \"$a\" | grep CORRUPT && e alarm disarm";

  private static final String CHECK = "sleep 10 && e alarm list";

  private static final Step CORRUPT =
      new Step(
          "The alarm CORRUPT is active too. Do not disarm: that would clear both alarms. Replace the"
              + " corrupted member first: docs/alerts.md#mainstayetcdcorrupt.",
          null);

  private final EtcdTargets targets;

  private SpacePlanner(EtcdTargets targets) {
    this.targets = targets;
  }

  /** Empty unless the database is full, or was so a short time ago. Pure. */
  public static Optional<SpacePlan> plan(EtcdTargets targets, TopologyView view) {
    return summary(view)
        .map(
            summary ->
                new SpacePlan(
                    summary,
                    view.troubles().alarmed(Alarm.Kind.CORRUPT)
                        ? List.of(CORRUPT)
                        : new SpacePlanner(targets).steps(view.findings())));
  }

  /** Uses the history, which is kept on disk. So a restart of the replica changes nothing. */
  private static Optional<String> summary(TopologyView view) {
    if (view.troubles().alarmed(Alarm.Kind.NOSPACE)) {
      return Optional.of("The database is full (alarm NOSPACE), and etcd refuses writes.");
    }
    List<StateChange> history = view.history();
    int full = history.stream().map(StateChange::to).toList().lastIndexOf(State.ReadOnly);
    Instant now = view.time();
    if (full < 0 || now == null) {
      return Optional.empty();
    }
    Optional<StateChange> end =
        history.stream().skip(full).filter(change -> WRITABLE.contains(change.to())).findFirst();
    if (end.isEmpty()) {
      return Optional.of(
          "The database was full, and it is not known yet whether it has recovered.");
    }
    return end.filter(change -> now.isBefore(change.time().plus(KEPT)))
        .map(
            change ->
                "The alarm NOSPACE is cleared. The steps stay here for %d minutes."
                    .formatted(KEPT.toMinutes()));
  }

  private List<Step> steps(List<MemberResult> members) {
    Optional<String> any =
        targets.stacked()
            ? members.stream().findFirst().flatMap(first -> Etcdctl.onNode(targets, first))
            : Optional.of(
                Etcdctl.external(targets.endpoints().stream().map(URI::toString).toList()));
    String anywhere = targets.stacked() ? "On any node whose member runs, " : "At any member, ";
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            preparation()
                + " The steps need a quorum, and may be repeated. "
                + Defragmentation.CAUTION,
            null));
    steps.add(
        step(
            anywhere
                + "compact up to the current revision, which drops old versions of objects."
                + " \"Required revision has been compacted\" means that this is done.",
            any,
            COMPACT));
    steps.addAll(makeRoom(members));
    steps.add(
        step(
            anywhere + "disarm the alarm. Never do that while the list of alarms has CORRUPT.",
            any,
            DISARM));
    steps.add(
        step(anywhere + "check that the list of alarms stays empty for ten seconds.", any, CHECK));
    steps.add(
        new Step(
            "If the alarm is back, a member was skipped, or the data itself is too large. Then"
                + " delete objects that you do not need (docs/etcd.md#a-full-database), or "
                + raiseQuota()
                + ". Begin again with step 2.",
            null));
    return steps;
  }

  private List<Step> makeRoom(List<MemberResult> members) {
    Optional<String> warning = Defragmentation.warning(members);
    if (warning.isPresent()) {
      return List.of(
          new Step("%s To raise the quota, %s.".formatted(warning.get(), raiseQuota()), null));
    }
    // A learner refuses a defragmentation.
    return members.stream()
        .filter(f -> f.member().started() && !f.member().learner())
        .sorted(Comparator.comparing(MemberResult::title))
        .map(this::defragment)
        .toList();
  }

  private Step defragment(MemberResult member) {
    return step(
        (targets.stacked() ? "On " : "At ")
            + member.title()
            + ", defragment the member. It is unresponsive meanwhile, and needs free disk space"
            + " for a copy of its data. If it is down, continue, and do this when it is back. If"
            + " it restarts meanwhile, see docs/etcd.md#before-you-defragment.",
        targets.stacked() ? Etcdctl.onNode(targets, member) : Etcdctl.of(targets, member),
        DEFRAGMENT);
  }

  private String preparation() {
    if (!targets.stacked()) {
      return "Work where you have etcdctl and the three files of the Secret:"
          + " docs/etcd.md#recommendations.";
    }
    return switch (targets.layout()) {
      case KUBEADM, RKE2 -> "Work as root on the nodes. The commands do not use the API.";
      case K3S -> "Work as root on the servers. " + Etcdctl.NOT_IN_K3S;
      case OTHER ->
          "There are no commands, because etcd's certificates are not where kubeadm, k3s or RKE2"
              + " keep them. Use your distribution's tools, or etcdctl with compact, defrag, alarm"
              + " list and alarm disarm.";
    };
  }

  private String raiseQuota() {
    String where =
        switch (targets.stacked() ? targets.layout() : Layout.OTHER) {
          case KUBEADM ->
              "set a larger --quota-backend-bytes in /etc/kubernetes/manifests/etcd.yaml";
          case K3S -> rancherQuota("k3s", "k3s");
          case RKE2 -> rancherQuota("rke2", "rke2-server");
          case OTHER -> "restart etcd with a larger --quota-backend-bytes";
        };
    return where + ", one member at a time";
  }

  private static String rancherQuota(String distribution, String service) {
    return "add a larger quota-backend-bytes=BYTES to etcd-arg in /etc/rancher/%s/config.yaml and restart %s"
        .formatted(distribution, service);
  }

  /** Each command defines {@code e} again, so that it works in any new shell. */
  private static Step step(String text, Optional<String> etcdctl, String script) {
    return new Step(text, etcdctl.map(e -> "e() { " + e + " \"$@\"; }; " + script).orElse(null));
  }
}
