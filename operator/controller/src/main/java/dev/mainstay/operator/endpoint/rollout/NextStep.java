package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.VacantAddresses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides the next step: a step of the roll-out, a step of a switchover, or to wait. */
public final class NextStep {
  private static final Set<Reason> WAITS_FOR_A_NODE =
      Set.of(
          EndpointReason.NODE_LIST_SHRANK,
          EndpointReason.LEAVER_NOT_READY,
          EndpointReason.TOO_FEW_PARTICIPANTS,
          EndpointReason.LAST_BACKEND);

  private final Provider provider;
  private final EndpointFacts facts;
  private final RolloutMemory memory;
  private final EndpointPlan plan;
  private final Rendering rendering;
  private final RolloutReadiness fitness;
  private final NetworkFaults faults;
  private final RolloutStates states;
  private final ServerListUpdate servers;

  /** The timers of one endpoint's rollout. */
  public static final class RolloutMemory {
    private final RolloutReadiness.PodTimers pods;
    private final LeaseFaults leases;
    private final Timer holderInDoubt;

    public RolloutMemory(LongSupplier nanos, Timer holderInDoubt) {
      this.pods = new RolloutReadiness.PodTimers(nanos);
      this.leases = new LeaseFaults(new Stopwatch<>(nanos), new HashSet<>());
      this.holderInDoubt = holderInDoubt;
    }
  }

  /**
   * {@code templates}: hash of each pod template that is wanted; empty if nothing may be applied.
   */
  public NextStep(
      Provider provider,
      EndpointFacts facts,
      RolloutMemory memory,
      EndpointPlan plan,
      Rendering rendering,
      Map<Component, String> templates) {
    this.provider = provider;
    this.facts = facts;
    this.memory = memory;
    this.plan = plan;
    this.rendering = rendering;
    Map<Component, Set<String>> holding = provider.holding(facts, plan, rendering.nodes());
    this.fitness =
        new RolloutReadiness(
            facts,
            provider.name(),
            holding.keySet(),
            templates,
            rendering.loadBalancer(),
            memory.pods);
    this.faults = NetworkFaults.of(facts, fitness.links(), memory.holderInDoubt);
    this.states = new RolloutStates(facts, templates, rendering, fitness, holding, faults);
    this.servers = ServerListUpdate.of(facts, rendering.servers());
  }

  /**
   * The next step after this verdict. {@code damaged}: components that somebody changed, or whose
   * configuration is gone.
   */
  public Outcome after(Verdict verdict, Set<Component> damaged) {
    return after(verdict, damaged, _ -> new Verdict.Allow());
  }

  /** The same for a step that is carried out. {@code dryRun}: as for {@link Admission}. */
  public Outcome after(
      Verdict verdict, Set<Component> damaged, Function<Component, Verdict> dryRun) {
    return switch (verdict) {
      case Verdict.Reject r -> instead(new RolloutStep.Stop(r.reason(), r.message() + unmet()));
      case Verdict.Hold h when h.reason() == EndpointReason.WAITING_FOR_AGENTS -> {
        RolloutState state = states.agents(damaged);
        RolloutStep step = Admission.checked(state, Rollout.agents(state), dryRun);
        yield instead(
            step instanceof RolloutStep.Done
                ? new RolloutStep.Wait(h.reason(), h.message())
                : step);
      }
      case Verdict.Hold h -> {
        Optional<RolloutStep> urgent =
            waits(h, facts) ? Optional.empty() : urgent(states.all(damaged));
        yield instead(
            urgent.orElseGet(() -> new RolloutStep.Wait(h.reason(), h.message() + unmet())));
      }
      case Verdict.Allow a -> {
        RolloutState state = states.all(damaged);
        yield urgent(state).map(this::instead).orElseGet(() -> switched(state, dryRun));
      }
    };
  }

  /**
   * Uses this step instead of a computed one. No switchover starts or continues, but one that takes
   * too long is ended.
   */
  public Outcome instead(RolloutStep step) {
    return new Outcome(plan, rendering, step, switchover());
  }

  /** The steps that come before the rollout and before a switchover. */
  private Optional<RolloutStep> urgent(RolloutState state) {
    return servers
        .write()
        .or(
            () ->
                ProviderChange.isPending(state)
                    ? Optional.empty()
                    : VacantAddresses.taken(state, vacant(facts)));
  }

  /** The replicas' probes count too, because they may come from another network. */
  private static Map<IpAddress, Set<String>> vacant(EndpointFacts facts) {
    Map<IpAddress, Set<String>> vacant = VacantAddresses.in(facts.reports());
    facts.holders().views().stream()
        .filter(view -> !view.network().isEmpty() || !view.kernels().isEmpty())
        .forEach(view -> vacant.remove(view.address()));
    return vacant;
  }

  /**
   * Whether the verdict blocks every step. While we wait for agents, their pods are still started.
   * A wait for a node that leaves does not keep a vacant address from the others.
   */
  public static boolean waits(Verdict verdict, EndpointFacts facts) {
    return verdict instanceof Verdict.Hold h
        && h.reason() != EndpointReason.WAITING_FOR_AGENTS
        && (!WAITS_FOR_A_NODE.contains(h.reason()) || vacant(facts).isEmpty());
  }

  /**
   * Names the hand-overs that have to wait as well, because an administrator may be about to reboot
   * the node.
   */
  private String unmet() {
    List<String> wishes = new ArrayList<>();
    boolean drained = !facts.nodes().values().stream().allMatch(Node::cordoned);
    facts.holders().nodes().stream()
        .filter(node -> drained && facts.cordoned(node))
        .forEach(node -> wishes.add("cordoned node " + node + " keeps its virtual IP"));
    SwitchoverStatus status = switchover();
    String answered = status == null || status.request() == null ? "" : status.request().node();
    asked()
        .filter(node -> !node.equals(answered))
        .ifPresent(node -> wishes.add("the switchover to " + node + " waits"));
    return wishes.isEmpty() ? "" : " Until then, " + String.join(", and ", wishes) + ".";
  }

  private Optional<String> asked() {
    return Optional.ofNullable(Labels.annotation(facts.endpoint(), Labels.SWITCHOVER))
        .map(node -> Excerpt.line(node, 253, Excerpt.DOTS))
        .filter(node -> !node.isEmpty());
  }

  private Outcome switched(RolloutState state, Function<Component, Verdict> dryRun) {
    SwitchoverStatus before = running();
    boolean moving = before != null && before.run() != null && before.run().endedAt() == null;
    RolloutStep due = Rollout.next(state);
    RolloutStep step =
        moving && due instanceof RolloutStep.HandOver ? due : Admission.checked(state, due, dryRun);
    if (ProviderChange.isPending(state) && !moving) {
      return instead(step);
    }
    Optional<RolloutStep> repair =
        moving ? Optional.empty() : provider.repair(facts, plan, state, memory.leases);
    if (repair.isPresent()) {
      return instead(repair.get());
    }
    Map<IpAddress, Optional<String>> holders = faults.served(facts.holders()).agreed();
    Switchovers.Decision decision =
        Switchovers.decide(
            new Switchovers.Input(
                facts.name(),
                facts.now(),
                asked(),
                running(),
                step instanceof RolloutStep.HandOver h ? Optional.of(h) : Optional.empty(),
                holders,
                candidates(state, holders),
                facts.drain()));
    RolloutStep next =
        SwitchoverSteps.next(
            state, decision, step, run -> provider.release(facts.name(), state, run));
    if (next instanceof RolloutStep.ReplacePod r) {
      fitness.restartTimeLimit(r.node(), r.component());
    }
    RolloutStep last = next instanceof RolloutStep.Done ? servers.waiting().orElse(next) : next;
    return new Outcome(plan, rendering, last, decision.status());
  }

  /** The status of planned moves while no step is decided; null if there is none. */
  private @Nullable SwitchoverStatus switchover() {
    return SwitchoverEnd.overdue(facts.name(), running(), facts.now());
  }

  private @Nullable SwitchoverStatus running() {
    ControlPlaneEndpointStatus status = facts.status();
    return status == null ? null : status.switchover();
  }

  /**
   * Candidates with the highest priority first, because that node would take over without a
   * switchover.
   */
  private List<Switchovers.Candidate> candidates(
      RolloutState state, Map<IpAddress, Optional<String>> holders) {
    // Only addresses with a holder can move now. Network faults of other addresses do not matter.
    Predicate<IpAddress> held =
        address -> holders.getOrDefault(address, Optional.empty()).isPresent();
    Map<String, NodeReport> reports = facts.reports();
    // Fitness ignores these, because the roll-out that ends a demotion must not wait for it.
    Map<String, String> broken = facts.partialFailures().evidence();
    return plan.instances().stream()
        .flatMap(i -> i.candidates().stream())
        .map(VrrpPlan.Candidate::node)
        .distinct()
        .map(
            node -> {
              NodeObservation observation = facts.view().nodes().get(node);
              return new Switchovers.Candidate(
                  node,
                  observation != null && (observation.seen() != null || observation.failures() > 0),
                  facts.cordoned(node),
                  broken.containsKey(node) ? "it " + broken.get(node) : fitness.unfit(node, held),
                  reports.containsKey(node) || broken.containsKey(node),
                  state.holding().keySet().stream()
                      .filter(component -> state.runsOn(node, component))
                      .allMatch(component -> state.isNewest(component, node)),
                  fitness.links().excused(node));
            })
        .toList();
  }
}
