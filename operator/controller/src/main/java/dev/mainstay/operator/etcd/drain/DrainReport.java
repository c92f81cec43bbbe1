package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Gone;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.api.v1alpha1.GuardStatus.Waiting;
import dev.mainstay.operator.etcd.drain.DrainFacts.MoveError;
import dev.mainstay.operator.etcd.drain.DrainPlan.Notice;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.etcd.safety.DrainSafety;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the results of one decision, and puts them into words for the status and for Events. */
public final class DrainReport {
  private static final int MAX_MESSAGE = 1024;

  /** The state before the first decision. */
  public static final GuardStatus INITIAL =
      inactive(
          DrainReason.SAFETY_UNKNOWN,
          "No node has a guard pod yet, because it is not known which nodes may be taken down. See"
              + " the condition DisruptionAllowed.");

  private final DrainFacts facts;
  private final List<GuardedNode> nodes;
  private final List<Waiting> waiting = new ArrayList<>();
  private final List<Notice> events = new ArrayList<>();
  private String warning = "";

  DrainReport(DrainFacts facts, List<GuardedNode> nodes) {
    this.facts = facts;
    this.nodes = nodes;
  }

  /** The state of a guard that has no nodes. */
  public static GuardStatus inactive(DrainReason reason, String message) {
    return new GuardStatus(
        reason.text(), message, List.of(), List.of(), null, List.of(), List.of(), List.of());
  }

  /** The same state, with the reason why it cannot go on. */
  public static GuardStatus failed(GuardStatus state, String error, String namespace) {
    return new GuardStatus(
        DrainReason.GUARD_FAILED.text(),
        withEscape(error, namespace, Role.GUARD.podName("NODE")),
        state.guarded(),
        state.unguarded(),
        state.permit(),
        state.waiting(),
        state.gone(),
        state.leaderMoves());
  }

  void checking(String node) {
    waits(
        node,
        DrainReason.CHECKING,
        "Waiting for the next etcd probe to confirm that the drain is safe.");
  }

  void paused(String node) {
    waits(
        node,
        EtcdReason.PAUSED_BY_USER,
        "spec.paused of this EtcdTopology is true: set it to false.");
  }

  void unsafe(String node) {
    DrainSafety.OfNode judged = facts.safety().of(node);
    boolean small =
        facts.safety().observed()
            && facts.safety().view().quorum().filter(q -> q.voters() < 3).isPresent();
    waits(
        node,
        judged.reason(),
        judged.message()
            + (small
                ? " If etcd is to stay below three voters, set spec.disruption to {guard: false}."
                : ""));
  }

  void permitTaken(String node, String holder) {
    waits(
        node,
        DrainReason.PERMIT_TAKEN,
        "%s has the permit until it is back and uncordoned.".formatted(holder));
  }

  void movingLeader(String node, Optional<MemberResult> next) {
    MoveError error = facts.moveError();
    waits(
        node,
        DrainReason.MOVING_LEADER,
        next.map(f -> "etcd's leadership is moving to %s.".formatted(f.title()))
                .orElse(
                    "It is the etcd leader, and no other voter is caught up: check their disks and"
                        + " network.")
            + (error == null ? "" : " The last attempt failed: %s.".formatted(error.message())));
  }

  void movingTraffic(String node, List<String> causes) {
    waits(
        node,
        DrainReason.MOVING_TRAFFIC,
        causes.isEmpty()
            ? "Connections and virtual IPs are moving to other nodes."
            : String.join(" ", causes));
  }

  private void waits(String node, Reason reason, String cause) {
    String message =
        withEscape(
            "The drain of %s is waiting. %s".formatted(node, cause),
            facts.namespace(),
            Role.GUARD.podName(node));
    waiting.add(new Waiting(node, facts.drainingSince(node), reason.text(), message));
    boolean known = facts.waited(node).filter(old -> old.message().equals(message)).isPresent();
    if (!known && reason != DrainReason.CHECKING) {
      boolean unsafe = reason instanceof EtcdReason && reason != EtcdReason.SETTLING;
      events.add(new Notice(unsafe, DrainReason.DRAIN_WAITING, message));
    }
  }

  private static String withEscape(String text, String namespace, String pod) {
    String escape = " To bypass the checks: kubectl -n %s delete pod %s".formatted(namespace, pod);
    return Excerpt.cut(text, MAX_MESSAGE - escape.length()) + escape;
  }

  void granted(String node) {
    events.add(
        new Notice(
            false,
            DrainReason.PERMIT_GRANTED,
            node + " has the permit, because it is being drained and can safely be taken down."));
  }

  void returned(String node, String cause) {
    events.add(
        new Notice(
            false,
            DrainReason.PERMIT_RETURNED,
            "%s no longer has the permit, because %s.".formatted(node, cause)));
  }

  /** A drain that has ended cannot be taken back, so a warning is all that is left. */
  void noLongerSafe(String node) {
    warning =
        "%s is drained, but taking it down is no longer safe: keep it running, or start it. %s"
            .formatted(node, facts.safety().of(node).message());
    if (!facts.before().reason().equals(DrainReason.NO_LONGER_SAFE.text())) {
      events.add(new Notice(true, DrainReason.NO_LONGER_SAFE, warning));
    }
  }

  void guardLost(String node) {
    events.add(
        new Notice(
            true,
            DrainReason.GUARD_LOST,
            node
                + " is cordoned and has lost its guard pod. It counts as down until you uncordon it."));
  }

  /** The Events for a release after all steps. */
  List<Notice> released(String node, boolean stillLeads) {
    List<Notice> all = new ArrayList<>();
    if (stillLeads) {
      all.add(
          new Notice(
              true,
              DrainReason.STEP_SKIPPED,
              node
                  + " is still the etcd leader, because etcd denies the leadership transfer. Give"
                  + " the user of Mainstay's client certificate the role root."));
    }
    facts
        .traffic()
        .skipped()
        .forEach(text -> all.add(new Notice(true, DrainReason.STEP_SKIPPED, text)));
    all.add(new Notice(false, DrainReason.NODE_RELEASED, mayGo(node)));
    return all;
  }

  static List<Notice> releasedBroken(String node) {
    return List.of(
        new Notice(
            false,
            DrainReason.NODE_RELEASED,
            ("The cluster already works without %s, so its drain can complete. Uncordon it when it"
                    + " is repaired.")
                .formatted(node)));
  }

  private static String mayGo(String node) {
    return "The drain of %s can complete. Uncordon it when it is back; other drains wait until then."
        .formatted(node);
  }

  List<Notice> events() {
    return List.copyOf(events);
  }

  GuardStatus status(@Nullable Permit permit, List<Gone> gone, boolean tooFewNodes) {
    if (nodes.isEmpty()) {
      return tooFewNodes
          ? inactive(
              DrainReason.NOTHING_TO_GUARD,
              "No node has a guard pod, because fewer than two run etcd or belong to a"
                  + " ControlPlaneEndpoint.")
          : INITIAL;
    }
    List<String> unguarded = names(node -> !node.guarded());
    DrainReason reason = DrainReason.GUARDED;
    String message = "Every node has a guard pod.";
    if (!warning.isEmpty()) {
      reason = DrainReason.NO_LONGER_SAFE;
      message = warning;
    } else if (!waiting.isEmpty()) {
      reason = DrainReason.DRAIN_WAITING;
      message = waiting.getFirst().message();
    } else if (permit != null) {
      reason = DrainReason.NODE_RELEASED;
      message = mayGo(permit.node());
    } else if (!unguarded.isEmpty()) {
      reason = DrainReason.NODES_UNGUARDED;
      message = "Nothing blocks a drain of %s.".formatted(String.join(", ", unguarded));
    }
    // The message comes last, because it may end with a command.
    String notes = notes(permit, gone);
    var status =
        new GuardStatus(
            reason.text(),
            notes.length() + message.length() > MAX_MESSAGE
                ? Excerpt.cut(message, MAX_MESSAGE)
                : notes + message,
            names(GuardedNode::guarded),
            unguarded,
            permit,
            waiting,
            gone,
            facts.before().leaderMoves());
    return facts.apiError().isEmpty()
        ? status
        : failed(status, facts.apiError(), facts.namespace());
  }

  private String notes(@Nullable Permit permit, List<Gone> gone) {
    return note(
            "The guard pod does not run on ",
            names(node -> !node.guarded() && !node.state().cordoned()),
            "if this persists, describe the pod in namespace " + facts.namespace())
        + note(
            "No new guard pod is created on ",
            names(node -> node.gone() && (permit == null || !permit.node().equals(node.name()))),
            "a cordoned node without one counts as down until you uncordon it")
        + note(
            "etcd still runs on the deleted Node ",
            gone.stream().map(Gone::node).filter(name -> facts.node(name).isEmpty()).toList(),
            "it counts as down, so remove its member")
        + note(
            "No drain was seen after the cordon of ",
            names(node -> node.state().cordoned() && node.guarded() && !node.draining()),
            "if a drain is waiting, run kubectl drain again");
  }

  private static String note(String fact, List<String> names, String remedy) {
    return names.isEmpty() ? "" : "%s%s: %s. ".formatted(fact, String.join(", ", names), remedy);
  }

  private List<String> names(Predicate<GuardedNode> wanted) {
    return nodes.stream().filter(wanted).map(GuardedNode::name).toList();
  }

  /** Without the field, the leader decides, and the other replicas see that in the status. */
  public static boolean isOn(EtcdTopology topology) {
    return topology.getSpec().guardsDrains()
        || (topology.getSpec().guardsByDefault()
            && topology.getStatus() != null
            && topology.getStatus().drainGuard() != null);
  }

  /** Whether a drain that should wait would not. A cordoned node may have been released. */
  public static boolean isFailing(GuardStatus state) {
    return !Disruptions.gone(state).containsAll(state.unguarded())
        || Stream.of(
                DrainReason.SAFETY_UNKNOWN,
                DrainReason.MAINTENANCE_DISABLED,
                DrainReason.ANOTHER_GUARD_ACTIVE,
                DrainReason.GUARD_FAILED)
            .anyMatch(reason -> reason.text().equals(state.reason()));
  }

  public static GuardStatus stored(EtcdTopology topology) {
    return Optional.ofNullable(topology.getStatus())
        .map(EtcdTopologyStatus::drainGuard)
        .orElse(INITIAL);
  }
}
