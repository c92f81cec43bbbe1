package dev.mainstay.operator.endpoint;

import dev.mainstay.operator.endpoint.cluster.Allocations;
import dev.mainstay.operator.endpoint.cluster.Applier;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.LeavingNodes;
import dev.mainstay.operator.endpoint.rollout.NextStep;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.endpoint.rollout.ServerListUpdate;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.PodDryRuns;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.Reminders;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Chooses an endpoint's next step, and carries it out. */
record StepRunner(
    DataPlane dataPlane,
    Applier applier,
    Allocations allocations,
    PodDryRuns dryRuns,
    LeavingNodes.Agents agents,
    EventRecorder events) {
  /** Decides the next step, and applies it unless the verdict or spec.paused forbids that. */
  Outcome applyNextStep(
      EndpointFacts facts, EndpointState state, EndpointPlan plan, Verdict verdict) {
    boolean refused = plan.slot() < 0 || verdict instanceof Verdict.Reject;
    Rendering rendering = refused ? Rendering.NONE : dataPlane.rendering(facts, plan);
    if (refused || NextStep.waits(verdict, facts)) {
      // The numbers are not claimed, because another endpoint may have them.
      return new NextStep(
              dataPlane.provider(facts.spec()), facts, state.rollout(), plan, rendering, Map.of())
          .after(verdict, Set.of());
    }
    ChildSettings settings =
        state.leavingNodes().keepPods(dataPlane.settings(facts, plan), facts, agents);
    Map<Component, Workload> wanted =
        dataPlane.workloads(facts, state.workloads(), plan, rendering, settings);
    Map<Component, String> templates = new TreeMap<>();
    wanted.forEach((component, objects) -> templates.put(component, objects.templateHash()));
    var next =
        new NextStep(
            dataPlane.provider(facts.spec()), facts, state.rollout(), plan, rendering, templates);
    Set<Component> damaged = state.drift().damaged(facts, wanted);
    if (facts.spec().paused()) {
      return next.instead(next.after(verdict, damaged).step().paused());
    }
    Outcome outcome = next.after(verdict, damaged, component -> dryRun(facts, wanted, component));
    Optional<String> other = allocations.claim(facts.name(), plan.allocation());
    if (other.isPresent()) {
      return next.instead(numbersTaken(facts.name(), other.get()));
    }
    applier.apply(
        facts,
        state.drift(),
        state.plannedMoves(),
        settings,
        plan.allocation(),
        wanted,
        outcome.step());
    if (outcome.step() instanceof RolloutStep.WriteConfig w && facts.former().kubeVip() == null) {
      recordAdoption(facts, w.node());
    }
    return outcome;
  }

  private Verdict dryRun(
      EndpointFacts facts, Map<Component, Workload> wanted, Component component) {
    DaemonSet live = facts.daemonSets().get(component);
    return dryRuns.mayReplacePodOf(
        live != null ? live : Objects.requireNonNull(wanted.get(component)).daemonSet());
  }

  /** Records an Event for each virtual IP that the node had before Mainstay and keeps. */
  private void recordAdoption(EndpointFacts facts, String node) {
    facts.former().nodes().keySet().stream()
        .filter(address -> facts.former().of(address).contains(node))
        .filter(address -> !facts.served().contains(address))
        .forEach(
            address ->
                events.normal(
                    facts.endpoint(),
                    EndpointReason.ADOPTED,
                    "Virtual IP %s is already on node %s; keepalived takes it over there."
                        .formatted(address, node)));
  }

  private static RolloutStep numbersTaken(String name, String other) {
    return new RolloutStep.Wait(
        EndpointReason.ROLLING,
        "ControlPlaneEndpoint %1$s: ControlPlaneEndpoint %2$s has taken the same ports or VRRP router id"
                .formatted(name, other)
            + " at the same time. The operator will allocate different ones. If this"
            + " persists, the ConfigMaps"
            + (" mainstay-%1$s-vip and mainstay-%2$s-vip contain the same allocation: delete"
                    + " one of the two")
                .formatted(name, other)
            + " resources with its ConfigMap, and apply it again.");
  }

  void nudgeLateNodes(EndpointFacts facts, EndpointState state) {
    state
        .reminders()
        .due(Reminders.late(facts.nodeConfigs().texts(), facts.running()))
        .forEach(node -> applier.nudges().agent(facts, node));
    state
        .serverReminders()
        .due(ServerListUpdate.of(facts, ServerList.NONE).late())
        .forEach(node -> applier.nudges().loadBalancers(facts, node));
  }
}
