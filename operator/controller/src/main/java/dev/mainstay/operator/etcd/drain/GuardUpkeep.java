package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.GuardStatus.Gone;
import dev.mainstay.operator.etcd.drain.DrainPlan.Change;
import dev.mainstay.operator.etcd.drain.DrainPlan.CreateBudget;
import dev.mainstay.operator.etcd.drain.DrainPlan.CreatePod;
import dev.mainstay.operator.etcd.drain.DrainPlan.DeletePod;
import dev.mainstay.operator.etcd.drain.DrainPlan.RemoveObjects;
import dev.mainstay.operator.etcd.drain.NodeGuard.PodState;
import dev.mainstay.operator.etcd.drain.Timers.Kind;
import dev.mainstay.operator.etcd.quorum.Hosts;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.status.ConditionStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Decides which nodes have a budget and pods, and when missing ones are created. */
record GuardUpkeep(DrainFacts facts, Timers timers) {
  /** A replica that has just started may not know all nodes of the virtual IPs yet. */
  private static final Duration KEEP_UNNEEDED = Duration.ofSeconds(30);

  /** Some updates reboot a node twice. */
  private static final Duration AFTER_REBOOT = Duration.ofMinutes(5);

  /** A kubelet that shuts down fails each new pod at once. */
  private static final Duration RETRY = Duration.ofSeconds(10);

  /** The nodes that should have a guard. */
  List<GuardedNode> nodes() {
    return facts.nodes().stream().filter(node -> needed(node.name()) || kept(node.name())).toList();
  }

  /** The drain of a single node could never end. */
  boolean tooFewNodes() {
    return facts.safety().observed() && facts.safety().nodes().size() < 2;
  }

  private boolean needed(String node) {
    return facts.safety().nodes().containsKey(node) && !tooFewNodes() && (started() || known());
  }

  /** A released node has no objects, so only the status tells a new leader of it. */
  private boolean kept(String node) {
    return (facts.withObjects().contains(node) || Disruptions.gone(facts.before()).contains(node))
        && (!facts.safety().observed() || !timers.lasted(Kind.NOT_NEEDED, node, KEEP_UNNEEDED));
  }

  private boolean started() {
    return !facts.withObjects().isEmpty() || recorded();
  }

  private boolean recorded() {
    return !facts.before().guarded().isEmpty() || !facts.before().unguarded().isEmpty();
  }

  /** Where the answer is never known, a guard would hold every drain for ever. */
  private boolean known() {
    return facts.safety().nodes().values().stream()
        .noneMatch(node -> node.safe() == ConditionStatus.UNKNOWN);
  }

  List<Change> changes(List<GuardedNode> nodes) {
    List<Change> changes = new ArrayList<>();
    facts.withObjects().stream()
        .filter(name -> nodes.stream().noneMatch(node -> node.name().equals(name)))
        .forEach(name -> changes.add(new RemoveObjects(name)));
    for (GuardedNode node : nodes) {
      if (!mayCreate(node, nodes)) {
        if (hasLeftovers(node)) {
          changes.add(new RemoveObjects(node.name()));
        }
      } else if (!node.complete() && timers.due(Kind.REPAIRED, node.name(), RETRY)) {
        changes.addAll(repair(node));
      }
    }
    return changes;
  }

  /**
   * A budget without its pod fires kube-prometheus' alert KubePdbNotEnoughHealthyPods. On a dead
   * node, a detector that was evicted with a grace period never ends, and the drain waits for it.
   */
  private boolean hasLeftovers(GuardedNode node) {
    PodState guard = node.pod(Role.GUARD);
    return facts.withObjects().contains(node.name()) && (guard == null || ended(guard));
  }

  /**
   * The drain of a cordoned node may have ended, and a new guard would hide that. A new detector
   * would hide a drain that waits. But some sites keep their whole control plane cordoned.
   */
  private boolean mayCreate(GuardedNode node, List<GuardedNode> all) {
    if (!node.state().cordoned()) {
      return true;
    }
    // If the status was lost, a node without objects may be a released one.
    boolean first =
        !node.objects().budget()
            && (recorded() || facts.withObjects().isEmpty())
            && !facts.before().guarded().contains(node.name())
            && !facts.before().unguarded().contains(node.name());
    return (first && all.stream().allMatch(other -> other.state().cordoned()))
        || (rebooted(node) && timers.lasted(Kind.REBOOTED, node.name(), AFTER_REBOOT));
  }

  private boolean rebooted(GuardedNode node) {
    return node.gone()
        && node.state().ready()
        && facts
            .wasGone(node.name())
            .filter(gone -> !gone.bootID().equals(node.state().bootId()))
            .isPresent()
        && facts.safety().observed()
        && facts.safety().members(node.name()).stream().allMatch(MemberResult::good);
  }

  private static List<Change> repair(GuardedNode node) {
    List<Change> changes = new ArrayList<>();
    if (!node.objects().budget()) {
      changes.add(new CreateBudget(node.name()));
    }
    // A drain that found only the guard would wait, and nobody would know of it.
    for (Role role : List.of(Role.DETECTOR, Role.GUARD)) {
      PodState pod = node.pod(role);
      if (pod != null && ended(pod)) {
        changes.add(new DeletePod(node.name(), role, pod.uid()));
      }
      if (pod == null || ended(pod)) {
        changes.add(new CreatePod(node.name(), role));
      }
    }
    return changes;
  }

  private static boolean ended(PodState pod) {
    return pod.terminating() || pod.phase().equals("Failed") || pod.phase().equals("Succeeded");
  }

  /** The nodes that may be switched off, each with its boot id from when that began. */
  List<Gone> gone(List<GuardedNode> nodes) {
    Stream<Gone> cordoned =
        nodes.stream()
            .filter(GuardedNode::gone)
            .map(
                node ->
                    facts
                        .wasGone(node.name())
                        .orElse(new Gone(node.name(), node.state().bootId())));
    Stream<Gone> deleted =
        Disruptions.gone(facts.before()).stream()
            .filter(name -> facts.node(name).isEmpty() && memberMayRun(name))
            .map(name -> facts.wasGone(name).orElse(new Gone(name, "")));
    return Stream.concat(cordoned, deleted).toList();
  }

  /** A member goes on voting after its Node was deleted, until the machine is switched off. */
  private boolean memberMayRun(String node) {
    return !facts.safety().observed()
        || facts.safety().view().findings().stream()
            .anyMatch(
                f -> f.good() && (node.equals(f.node()) || Hosts.namedAfter(f.member(), node)));
  }
}
