package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.operator.etcd.drain.DrainFacts.MoveError;
import dev.mainstay.operator.etcd.drain.DrainPlan.Change;
import dev.mainstay.operator.etcd.drain.DrainPlan.MoveLeader;
import dev.mainstay.operator.etcd.drain.DrainPlan.Notice;
import dev.mainstay.operator.etcd.drain.DrainPlan.Release;
import dev.mainstay.operator.etcd.drain.Timers.Kind;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.DrainSafety;
import dev.mainstay.operator.etcd.safety.Successors;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives the one permit to the oldest drain that is safe, empties that node, and then lets its drain
 * end. Each step follows from the status and from what is observed, so the operator may die at any
 * time. Time alone never returns a permit.
 */
public final class DrainPlanner {
  /** Longer than the call and the round that shows its result. */
  private static final Duration MOVE_AGAIN = Duration.ofSeconds(6);

  private final DrainFacts facts;
  private final DrainSafety safety;
  private final Timers timers;
  private final GuardUpkeep upkeep;
  private final List<GuardedNode> nodes;
  private final DrainReport report;
  private final List<Change> changes = new ArrayList<>();

  private DrainPlanner(DrainFacts facts, Timers timers) {
    this.facts = facts;
    this.timers = timers;
    safety = facts.safety();
    upkeep = new GuardUpkeep(facts, timers);
    nodes = upkeep.nodes();
    report = new DrainReport(facts, nodes);
  }

  /** {@code timers}: those of the last plan that this replica has carried out. */
  public static DrainPlan plan(DrainFacts facts, Map<Timers.Key, Long> timers) {
    return new DrainPlanner(facts, new Timers(timers, facts.nanos())).plan();
  }

  private DrainPlan plan() {
    Permit held = facts.before().permit();
    Permit permit = held == null ? null : continued(held);
    for (GuardedNode node : oldestDrainFirst()) {
      if ((permit == null || !permit.node().equals(node.name())) && mayHavePermit(node, permit)) {
        permit = grant(node);
      }
    }
    nodes.stream()
        .filter(node -> node.gone() && facts.before().guarded().contains(node.name()))
        .filter(node -> !timers.ran(Kind.RELEASED, node.name()))
        .forEach(node -> report.guardLost(node.name()));
    changes.addAll(upkeep.changes(nodes));
    GuardStatus status = report.status(permit, upkeep.gone(nodes), upkeep.tooFewNodes());
    if (changes.stream().anyMatch(MoveLeader.class::isInstance)) {
      status = status.withLeaderMove(safety.view().latest().leaderTerm(), facts.now());
    }
    return new DrainPlan(status, List.copyOf(changes), report.events(), timers.running());
  }

  private List<GuardedNode> oldestDrainFirst() {
    return nodes.stream()
        .filter(GuardedNode::draining)
        .sorted(Comparator.comparing(node -> facts.drainingSince(node.name())))
        .toList();
  }

  /** If not, the drain waits, or ends because the node is broken. */
  private boolean mayHavePermit(GuardedNode node, @Nullable Permit taken) {
    String name = node.name();
    boolean probed = safety.isAfter(timers.run(Kind.DRAINING, name));
    if (facts.paused()) {
      report.paused(name);
    } else if (probed && broken(node)) {
      releaseBroken(node);
    } else if (taken != null) {
      report.permitTaken(name, taken.node());
    } else if (safety.of(name).reason() == EtcdReason.NODE_CORDONED && facts.nodeIsBack()) {
      report.checking(name);
    } else if (safety.of(name).safe() != ConditionStatus.TRUE) {
      report.unsafe(name);
    } else if (!probed || facts.before().permit() != null) {
      report.checking(name);
    } else {
      return true;
    }
    return false;
  }

  /** Whether the cluster already does without the node, so that its drain takes nothing away. */
  private boolean broken(GuardedNode node) {
    DrainSafety.OfNode judged = safety.of(node.name());
    boolean external =
        safety.view().latest().nodes().stream().noneMatch(n -> n.name().equals(node.name()))
            && safety.members(node.name()).isEmpty();
    return judged.spare() && (judged.memberOut() || (external && !node.state().ready()));
  }

  private Permit grant(GuardedNode node) {
    timers.run(Kind.GRANTED, node.name());
    report.granted(node.name());
    boolean leads = movesLeader(node.name());
    if (!leads) {
      report.movingTraffic(node.name(), List.of());
    }
    String step = leads ? Permit.MOVING_LEADER : Permit.MOVING_TRAFFIC;
    return new Permit(node.name(), node.state().uid(), node.state().bootId(), facts.time(), step);
  }

  private static Permit at(Permit held, String step) {
    return new Permit(held.node(), held.nodeUID(), held.bootID(), held.since(), step);
  }

  /** The permit after this decision; null if it is returned. */
  private @Nullable Permit continued(Permit held) {
    GuardedNode node = facts.node(held.node()).orElse(null);
    if (node == null || !node.state().uid().equals(held.nodeUID())) {
      report.returned(held.node(), "its Node was deleted");
    } else if (!nodes.contains(node)) {
      report.returned(held.node(), "it no longer needs a guard pod");
    } else if (!node.guarded()) {
      // Its member may win an election before the node is switched off.
      if (node.gone() && !facts.paused() && mustHandOver(node.name())) {
        askLeaderToMove(node.name());
      }
      if (node.gone() && neededAgain(node.name())) {
        report.noLongerSafe(node.name());
      }
      return at(held, Permit.RELEASED);
    } else if (held.step().equals(Permit.RELEASED)) {
      report.returned(held.node(), "its guard pod is back");
    } else if (!node.draining()) {
      report.returned(held.node(), "it was uncordoned before its drain ended");
    } else {
      return nextStep(held, node);
    }
    return null;
  }

  /** Takes two rounds, because one may have met the moment in which the node went off. */
  private boolean neededAgain(String node) {
    DrainSafety.OfNode judged = safety.of(node);
    return judged.safe() == ConditionStatus.FALSE
        && judged.reason() != EtcdReason.SETTLING
        && safety.isAfter(timers.run(Kind.UNSAFE, node));
  }

  private @Nullable Permit nextStep(Permit held, GuardedNode node) {
    String name = node.name();
    boolean safe = stillSafe(name);
    if (facts.paused()) {
      report.paused(name);
      return held;
    }
    if (broken(node)) {
      releaseBroken(node);
      return held;
    }
    if (!safe) {
      // A single round may have met our own move of the leader or of an address.
      if (safety.isAfter(timers.run(Kind.UNSAFE, name))) {
        report.returned(name, "taking it down is no longer safe");
        return null;
      }
      report.unsafe(name);
      return held;
    }
    if (movesLeader(name)) {
      return at(held, Permit.MOVING_LEADER);
    }
    if (!facts.traffic().hasLeft()) {
      report.movingTraffic(name, facts.traffic().waiting());
    } else if (safety.isAfter(timers.run(Kind.EMPTIED, name))) {
      release(node, report.released(name, leads(name)));
    } else {
      report.checking(name);
    }
    return at(held, Permit.MOVING_TRAFFIC);
  }

  /**
   * A node is safe after 30 s without a fault. The replica that granted the permit need not wait
   * for them again: it would have returned the permit after any fault of more than one round.
   */
  private boolean stillSafe(String node) {
    boolean watched = timers.ran(Kind.GRANTED, node) && !facts.paused();
    if (watched) {
      timers.run(Kind.GRANTED, node);
    }
    DrainSafety.OfNode judged = safety.of(node);
    return judged.safe() == ConditionStatus.TRUE
        || (watched && judged.reason() == EtcdReason.SETTLING);
  }

  private boolean leads(String node) {
    return safety.members(node).stream()
        .anyMatch(f -> f.member().id() == safety.view().latest().leaderId());
  }

  /** Whether the drain has to wait for another leader. */
  private boolean movesLeader(String node) {
    if (!mustHandOver(node)) {
      return false;
    }
    askLeaderToMove(node);
    report.movingLeader(node, successor(node));
    return true;
  }

  private boolean mustHandOver(String node) {
    MoveError error = facts.moveError();
    return leads(node) && (error == null || !error.denied());
  }

  private void askLeaderToMove(String node) {
    Optional<MemberResult> next = successor(node);
    if (next.isPresent() && timers.due(Kind.LEADER_ASKED, node, MOVE_AGAIN)) {
      changes.add(
          new MoveLeader(node, safety.view().latest().leaderId(), next.get().member().id()));
    }
  }

  /** Prefers a member that is not slow, and will not have to hand over again soon. */
  private Optional<MemberResult> successor(String leaving) {
    Set<String> gone = DrainFacts.gone(facts.before(), facts.nodes());
    List<String> queue = oldestDrainFirst().reversed().stream().map(GuardedNode::name).toList();
    return safety.view().latest().findings().stream()
        .filter(f -> Successors.forDrain(f, safety.view()))
        .filter(f -> !f.title().equals(leaving) && !gone.contains(f.title()))
        .min(
            Comparator.comparing((MemberResult f) -> safety.view().disks().isSlow(f.member().id()))
                .thenComparingInt(f -> queue.indexOf(f.title()))
                .thenComparing(f -> safety.view().cordons().nodes().contains(f.title()))
                .thenComparing(MemberResult::title));
  }

  private void releaseBroken(GuardedNode node) {
    release(node, DrainReport.releasedBroken(node.name()));
  }

  /** One node in a decision, because each was judged as if the others stayed. */
  private void release(GuardedNode node, List<Notice> events) {
    if (changes.stream().noneMatch(Release.class::isInstance)) {
      timers.run(Kind.RELEASED, node.name());
      changes.add(
          new Release(node.name(), Objects.requireNonNull(node.pod(Role.GUARD)).uid(), events));
    }
    report.checking(node.name());
  }
}
