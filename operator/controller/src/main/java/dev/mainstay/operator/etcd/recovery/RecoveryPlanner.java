package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.api.v1alpha1.QuorumStatus.Precision;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.recovery.Peer.Position;
import dev.mainstay.operator.status.Excerpt;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the plan for a lost quorum. It names the member with the newest data. */
final class RecoveryPlanner {
  // The largest integer that is exact in JSON.
  private static final long MAX_NUMBER = 9007199254740991L;

  // The limits of the schema. Beyond them the API server would refuse the whole status.
  private static final int MAX_STEPS = 32;
  private static final int MAX_STEP = 2048;
  private static final String CUT = " ... truncated: names are too long";

  /**
   * A restore keeps the applied entries. The term in a status is no help: it is the current one,
   * which grows with every election that a member loses.
   */
  private static final Comparator<Peer> NEWEST =
      Comparator.comparing((Peer p) -> position(p).applied(), Long::compareUnsigned)
          .thenComparing(p -> p.member().id(), (a, b) -> Long.compareUnsigned(b, a));

  private RecoveryPlanner() {}

  static RecoveryPlan plan(
      EtcdTargets targets,
      TopologyView view,
      Roster roster,
      int pagePort,
      Optional<String> backup) {
    List<Long> answering =
        view.findings().stream()
            .filter(RecoveryPlanner::answers)
            .map(f -> f.member().id())
            .toList();
    List<Peer> voters = roster.peers().stream().filter(p -> !p.member().learner()).toList();
    List<Peer> out = voters.stream().filter(p -> !answering.contains(p.member().id())).toList();
    List<Peer> usable = voters.stream().filter(p -> p.position() != null && !p.corrupt()).toList();
    Optional<Peer> named = usable.stream().filter(p -> !out.contains(p)).max(NEWEST);
    List<RecoveryStep> steps = new ArrayList<>();
    steps.add(startMembers(out, Math.max(1, out.size() - (voters.size() - 1) / 2)));
    steps.add(save(voters.size(), pagePort));
    if (view.lossPrecision() != Precision.Proven) {
      steps.add(compare(targets, pagePort));
    }
    Procedure.forWholeCluster(targets, roster).ifPresent(steps::add);
    // Only nodes have a file with their own steps.
    Optional<Peer> source = targets.stacked() ? named : named.or(() -> usable.stream().max(NEWEST));
    steps.add(choice(targets, view, roster, source));
    backup.map(RecoveryStep::of).ifPresent(steps::add);
    source.ifPresent(peer -> steps.addAll(Procedure.of(targets, roster, peer, pagePort)));
    return new RecoveryPlan(
        named.map(p -> Member.hex(p.member().id())).orElse(null),
        named.map(p -> Excerpt.cut(p.title(), 253)).orElse(null),
        named.map(p -> number(position(p).term())).orElse(null),
        named.map(p -> number(position(p).committed())).orElse(null),
        steps.stream()
            .flatMap(RecoveryPlanner::split)
            .limit(MAX_STEPS)
            .map(RecoveryPlanner::bounded)
            .toList());
  }

  private static RecoveryStep save(int voters, int pagePort) {
    return new RecoveryStep(
        ("Save this plan, and do each step once. It stays the same until the old cluster has its"
                + " quorum back, or %s voters participate in the new one. While etcd has a quorum,"
                + " follow only the steps that bring members back.")
            .formatted(voters),
        "curl -s --noproxy '*' 127.0.0.1:" + pagePort + " >mainstay-plan.txt");
  }

  /** A plan that is carried out although the others have a quorum would create a second cluster. */
  private static RecoveryStep compare(EtcdTargets targets, int pagePort) {
    return RecoveryStep.of(
        "Rule out a network partition first: an isolated node reports the same while the others"
            + " have a quorum, and rebuilding from it would create a second cluster. Continue"
            + " only if the status pages of all "
            + (targets.stacked() ? "other " : "")
            + "control-plane nodes say the same, and each one whose page cannot be read is"
            + " confirmed to be powered off. On each: curl -s --noproxy '*' 127.0.0.1:"
            + pagePort);
  }

  private static RecoveryStep startMembers(List<Peer> out, int missing) {
    return RecoveryStep.of(
        "Try to recover without data loss: start etcd again on "
            + missing
            + " of the members that are down ("
            + Peer.titles(out)
            + "), with the data they have; then the quorum is back and no other step is needed."
            + " Continue only if their machines or data cannot be recovered: the next steps"
            + " discard what only they have, and none of them may ever be started again with its"
            + " old data.");
  }

  /** Says whose data is used and what that loses, so that people can prefer a backup. */
  private static RecoveryStep choice(
      EtcdTargets targets, TopologyView view, Roster roster, Optional<Peer> source) {
    var text =
        new StringBuilder(
            source
                .map(peer -> loss(peer, roster))
                .orElse(
                    "No member with intact data answers, so none can be chosen for the recovery."));
    text.append(" Applied entries, as last seen: ")
        .append(
            roster.peers().stream().map(RecoveryPlanner::applied).collect(Collectors.joining(", ")))
        .append('.');
    if (view.latest().alarms().contains(new Alarm(Alarm.Kind.CORRUPT, 0))) {
      text.append(" etcd reports corrupt data without naming the member, so prefer a backup.");
    }
    if (targets.stacked()) {
      text.append(" Each node has the steps for its own data in ")
          .append(RecoveryFile.PATH)
          .append("; follow those of exactly one node.");
    }
    Procedure.advice(targets).ifPresent(advice -> text.append(' ').append(advice));
    return RecoveryStep.of(
        text + " If no data is left or a backup is newer, restore that: " + Procedure.GUIDE);
  }

  private static String loss(Peer source, Roster roster) {
    long highest =
        roster.peers().stream()
            .filter(p -> p.position() != null)
            .map(p -> position(p).committed())
            .reduce(position(source).applied(), (a, b) -> Long.compareUnsigned(a, b) < 0 ? b : a);
    Instant tookPart = source.tookPart();
    return ("The next steps use the data of %s, which %s. It is %s entries behind the highest"
            + " index that was seen. These are lost, and whatever the others accepted after they"
            + " were last seen.")
        .formatted(
            source.title(),
            tookPart == null
                ? "was never seen in the quorum"
                : "was last in the quorum at " + tookPart.truncatedTo(ChronoUnit.SECONDS),
            Long.toUnsignedString(highest - position(source).applied()));
  }

  private static String applied(Peer peer) {
    return peer.title()
        + " "
        + (peer.position() == null ? "unknown" : Long.toUnsignedString(position(peer).applied()))
        + (peer.corrupt() ? " (corrupt)" : "");
  }

  private static Position position(Peer peer) {
    return Objects.requireNonNull(peer.position());
  }

  private static boolean answers(MemberResult finding) {
    return switch (finding.health()) {
      case Participating, ReadFailed, NoLeader, Isolated -> true;
      case Replicating, Unreachable, Unstarted -> false;
    };
  }

  /** With many long addresses, the commands fit only into a step of their own. */
  private static Stream<RecoveryStep> split(RecoveryStep step) {
    return step.commands().isEmpty() || step.text().length() + step.commands().length() < MAX_STEP
        ? Stream.of(step)
        : Stream.of(
            RecoveryStep.of(step.text()),
            new RecoveryStep("Run these commands for the previous step.", step.commands()));
  }

  /** Half of a step's commands would be worse than none. */
  private static String bounded(RecoveryStep step) {
    String whole = step.commands().isEmpty() ? step.text() : step.text() + "\n" + step.commands();
    return whole.length() <= MAX_STEP
        ? whole
        : Excerpt.cut(step.text(), MAX_STEP - CUT.length()) + CUT;
  }

  private static long number(long unsigned) {
    return unsigned < 0 ? MAX_NUMBER : Math.min(unsigned, MAX_NUMBER);
  }
}
