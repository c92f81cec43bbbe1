package dev.mainstay.operator.web;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.etcd.recovery.RecoveryStep;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan;
import dev.mainstay.operator.etcd.report.EtcdFigures;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.web.StatusView.Fact;
import dev.mainstay.operator.web.StatusView.Mark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is not well with one etcd. Pure.
 *
 * @param name how the sentences call it
 */
record EtcdFindings(EtcdReport report, String name, Layout layout, Instant now) {
  /** Their messages name the member and the remedy, where the summary only names them. */
  private static final Set<String> EXPLAINING =
      Set.of(
          "MembersHealthy",
          "MembershipConsistent",
          "AlarmsClear",
          "StorageHealthy",
          "PerformanceHealthy",
          "CertificatesValid");

  /** Of etcd itself. */
  List<Finding> ofQuorum() {
    if (report.topology().isEmpty()) {
      return List.of(
          Finding.of(
              Mark.UNKNOWN,
              "etcd is not watched, and has no backups from Mainstay.",
              "Apply an EtcdTopology, such as the chart's samples/etcd.yaml. If there is one, wait for its first probe."));
    }
    List<Finding> found = new ArrayList<>(state());
    SpacePlan space = report.spacePlan();
    if (space != null) {
      found.add(new Finding(Mark.BAD, space.summary(), space()));
    }
    return List.copyOf(found);
  }

  /** Of backups and drains. */
  List<Finding> ofProtections() {
    if (report.topology().isEmpty()) {
      return List.of();
    }
    List<Finding> found = new ArrayList<>();
    Fact backups = BackupFact.of(report.status(), now);
    // k3s and RKE2 take snapshots themselves.
    if (backups.mark() != Mark.GOOD
        && !(layout.rancher() && backups.text().equals(BackupFact.OFF))) {
      String text = "Backups of %s: %s.".formatted(name, backups.text());
      var protection = report.status().protection();
      String why = protection == null ? null : protection.backupsMessage();
      found.add(Finding.of(Mark.WARNING, text, Stream.ofNullable(why).toArray(String[]::new)));
    }
    found.addAll(drains(report.status().drainGuard()));
    return List.copyOf(found);
  }

  private List<Finding> state() {
    EtcdTopologyStatus status = report.status();
    var figures = new EtcdFigures(status);
    String summary = Objects.requireNonNullElse(status.summary(), "");
    RecoveryPlan plan = status.recoveryPlan();
    List<RecoveryStep> recovery =
        plan == null ? List.of() : plan.steps().stream().map(RecoveryStep::parse).toList();
    Finding finding =
        switch (figures.state()) {
          case QuorumLost ->
              figures.changing()
                  ? new Finding(
                      Mark.UNKNOWN,
                      name + " seems to have its quorum back.",
                      List.of(text("Wait for the next probe.")),
                      recovery)
                  : Finding.withPlan(Mark.BAD, name + " has lost its quorum.", recovery);
          case SplitBrain ->
              Finding.of(
                  Mark.BAD,
                  name + " has split into more than one cluster.",
                  summary + " See docs/recovery.md.");
          case ReadOnly -> new Finding(Mark.BAD, name + " is full, and refuses writes.", space());
          case Unknown ->
              new Finding(
                  Mark.UNKNOWN,
                  "Whether %s has a quorum is not known.".formatted(name),
                  List.of(text(summary + " Read the page of another node.")),
                  recovery);
          case Healthy, Degraded, AtRisk ->
              plan == null ? withQuorum(figures, summary) : unfinished(recovery);
        };
    return Stream.ofNullable(finding).toList();
  }

  private @Nullable Finding withQuorum(EtcdFigures figures, String summary) {
    List<MemberStatus> down =
        Stream.ofNullable(report.status().members())
            .flatMap(List::stream)
            .filter(member -> !StatusView.works(member))
            .toList();
    if (figures.tolerance().isEmpty()) {
      return withoutProof(down);
    }
    List<RecoveryStep> steps = new ArrayList<>(down.stream().map(this::check).toList());
    int tolerance = figures.tolerance().getAsInt();
    String left = tolerance == 0 ? "can lose no more members" : "can lose " + tolerance + " more";
    if (!down.isEmpty()) {
      List<String> titles = down.stream().map(EtcdFindings::title).toList();
      String text =
          "%s works without %s, and %s.".formatted(name, String.join(" and ", titles), left);
      return new Finding(Mark.WARNING, text, steps);
    }
    if (figures.stateText().equals("Healthy")) {
      return null;
    }
    if (figures.changing()) {
      return Finding.of(
          Mark.UNKNOWN,
          "A member of %s has missed a probe.".formatted(name),
          "Wait for the next probe, and take no node down.");
    }
    Stream.ofNullable(report.status().conditions())
        .flatMap(List::stream)
        .filter(c -> EXPLAINING.contains(c.type()) && c.status().equals("False"))
        .map(Condition::message)
        .distinct()
        .forEach(message -> steps.add(text(message)));
    return new Finding(
        Mark.WARNING,
        "%s works and %s, but is not fully healthy.".formatted(name, left),
        steps.isEmpty() ? List.of(text(summary)) : steps);
  }

  /** The plan waits for the end of a possible election, but members that are gone need no plan. */
  private Finding withoutProof(List<MemberStatus> down) {
    var quorum = report.status().quorum();
    List<MemberStatus> gone =
        down.stream()
            .filter(member -> member.voter() && member.health() == MemberStatus.Health.Unreachable)
            .toList();
    if (quorum == null || quorum.votingMembers() - gone.size() >= quorum.required()) {
      return new Finding(
          Mark.UNKNOWN,
          "No quorum of %s is proven now.".formatted(name),
          gone.stream().map(this::check).toList());
    }
    String titles = String.join(" and ", gone.stream().map(EtcdFindings::title).toList());
    return new Finding(
        Mark.BAD,
        "Too few members of %s answer for a quorum.".formatted(name),
        List.of(
            new RecoveryStep(
                ("Start etcd again on %s, with the data that it has. These commands show there why it stops."
                        + " If the quorum does not return, a recovery plan appears on this page.")
                    .formatted(titles),
                commands(gone.getFirst()))));
  }

  /** The earlier steps would now start old members, or recover a second time. */
  private Finding unfinished(List<RecoveryStep> plan) {
    String text = "The recovery of %s is not finished.".formatted(name);
    Predicate<RecoveryStep> rejoins = step -> step.commands().startsWith("recover rejoin");
    if (plan.stream().noneMatch(rejoins)) {
      String advice =
          "etcd has a quorum again. Of the remaining steps, follow only those that bring the other members back.";
      return new Finding(Mark.WARNING, text, List.of(text(advice)), plan);
    }
    return new Finding(
        Mark.WARNING,
        text,
        plan.stream().filter(rejoins.or(step -> step.commands().contains("recover() {"))).toList(),
        plan.stream().dropWhile(rejoins.negate()).skip(1).toList());
  }

  private String commands(MemberStatus member) {
    return switch (member.node() == null ? Layout.OTHER : layout) {
      case KUBEADM ->
          "systemctl status kubelet --no-pager; df -h /var/lib/etcd\n"
              + "crictl logs --tail 30 \"$(crictl ps -aq --name '^etcd$' | head -n 1)\"";
      case K3S -> "journalctl -u k3s -n 30 --no-pager";
      case RKE2 -> "journalctl -u rke2-server -n 30 --no-pager";
      case OTHER -> "journalctl -u etcd -n 30 --no-pager";
    };
  }

  private RecoveryStep check(MemberStatus member) {
    return new RecoveryStep(
        ("Check that %s is switched on and reaches the other members (%s). Then read why its etcd"
                + " stops, as root there. Until it is back, restart no other member.")
            .formatted(
                title(member),
                Objects.requireNonNullElse(member.message(), member.health().name())),
        commands(member));
  }

  private List<RecoveryStep> space() {
    SpacePlan plan = report.spacePlan();
    if (plan == null) {
      return List.of(text("Follow docs/etcd.md#a-full-database."));
    }
    return plan.steps().stream()
        .map(s -> new RecoveryStep(s.text(), Objects.requireNonNullElse(s.command(), "")))
        .toList();
  }

  private List<Finding> drains(@Nullable GuardStatus guard) {
    List<Finding> found = new ArrayList<>();
    if (guard != null && guard.reason().equals(DrainReason.NO_LONGER_SAFE.text())) {
      found.add(Finding.of(Mark.WARNING, "A drained node is needed again.", guard.message()));
    } else if (guard != null && DrainReport.isFailing(guard)) {
      found.add(Finding.of(Mark.WARNING, "The drain guard does not work.", guard.message()));
    }
    for (String node : report.cordoned()) {
      found.add(
          Stream.ofNullable(guard)
              .flatMap(g -> g.waiting().stream())
              .filter(drain -> drain.node().equals(node))
              .map(drain -> Finding.of(Mark.WARNING, node + " is draining.", drain.message()))
              .findFirst()
              .orElse(
                  Finding.of(
                      Mark.WARNING,
                      node + " is cordoned.",
                      "When the work on %s is done, uncordon it.".formatted(node))));
    }
    return found;
  }

  private static String title(MemberStatus member) {
    return Objects.requireNonNullElse(
        member.node(), Objects.requireNonNullElse(member.name(), member.id()));
  }

  private static RecoveryStep text(String text) {
    return new RecoveryStep(text, "");
  }
}
