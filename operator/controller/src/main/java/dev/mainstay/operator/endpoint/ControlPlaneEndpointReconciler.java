package dev.mainstay.operator.endpoint;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.cluster.Allocations;
import dev.mainstay.operator.endpoint.cluster.Applier;
import dev.mainstay.operator.endpoint.cluster.ClusterFacts;
import dev.mainstay.operator.endpoint.cluster.Departures;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader.ClusterSources;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader.Probes;
import dev.mainstay.operator.endpoint.cluster.FormerKubeVip;
import dev.mainstay.operator.endpoint.cluster.Leases;
import dev.mainstay.operator.endpoint.cluster.NamedServers;
import dev.mainstay.operator.endpoint.cluster.PodRefusals;
import dev.mainstay.operator.endpoint.cluster.Remover;
import dev.mainstay.operator.endpoint.cluster.ServiceKeeper;
import dev.mainstay.operator.endpoint.cluster.ServiceStore;
import dev.mainstay.operator.endpoint.cluster.Sources;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.gate.AddressConflicts;
import dev.mainstay.operator.endpoint.gate.DataPlaneImages;
import dev.mainstay.operator.endpoint.gate.EditPolicy;
import dev.mainstay.operator.endpoint.gate.EndpointPolicy;
import dev.mainstay.operator.endpoint.gate.LastBackend;
import dev.mainstay.operator.endpoint.gate.PortPolicy;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.DrainExchange.Answer;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.PeerTransitions;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.report.Reporter;
import dev.mainstay.operator.endpoint.rollout.DrainProgress;
import dev.mainstay.operator.endpoint.rollout.NextStep;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.endpoint.rollout.ServerListUpdate;
import dev.mainstay.operator.endpoint.service.ServiceOutcome;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.NotOnlyStatus;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.PodDryRuns;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.kube.UnknownAnnotations;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.kube.UnreadableReporter;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.Reminders;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reconciler of ControlPlaneEndpoints. It changes at most one thing per call. Failed reconciles
 * are retried without limit, at most 10 s apart.
 */
@ControllerConfiguration(
    name = "controlplaneendpoint",
    fieldManager = ServerSideApply.FIELD_MANAGER,
    generationAwareEventProcessing = false,
    informer = @Informer(onUpdateFilter = NotOnlyStatus.class),
    // Only endpoints with deletionPolicy Delete need a finalizer. JOSDK's Cleaner adds it to all.
    triggerReconcilerOnAllEvents = true)
@GradualRetry(maxAttempts = -1, maxInterval = 10_000)
public final class ControlPlaneEndpointReconciler implements Reconciler<ControlPlaneEndpoint> {
  private static final Duration WHILE_REMOVING = Duration.ofSeconds(1);

  private final EndpointDependencies dependencies;
  private final Reporter reporter;
  private final Remover remover;
  private final Applier applier;
  private final DataPlane dataPlane;
  private final PodDryRuns dryRuns;
  private final UnknownAnnotations annotations;
  private final Map<String, EndpointState> states = new ConcurrentHashMap<>();
  private final Allocations allocations;
  private @Nullable EndpointFactsReader gatherer;
  private @Nullable ServiceKeeper serviceKeeper;

  public ControlPlaneEndpointReconciler(EndpointDependencies dependencies) {
    this.dependencies = dependencies;
    this.dataPlane =
        new DataPlane(
            dependencies.namespace(),
            dependencies.images(),
            dependencies.pullSecrets(),
            dependencies.seLinuxType(),
            dependencies.ca(),
            dependencies.pagePort());
    this.reporter = new Reporter(dependencies.events(), dependencies.clock(), dataPlane::provider);
    this.allocations = new Allocations(dependencies.json(), dependencies.namespace());
    this.annotations =
        new UnknownAnnotations(
            dependencies.events(), Labels.SWITCHOVER, Labels.GIVE_UP, Labels.ADOPT, Labels.KEEP);
    this.dryRuns =
        new PodDryRuns(
            dependencies.client(),
            dependencies.nanos(),
            EndpointReason.ROLLING,
            EndpointReason.POD_REFUSED);
    this.applier =
        new Applier(
            dependencies.client(),
            dependencies.namespace(),
            dependencies.json(),
            dependencies.clock(),
            dataPlane::provider);
    this.remover =
        new Remover(
            dependencies.client(), dependencies.namespace(), dependencies.events(), applier);
  }

  /**
   * Objects that the reconciler uses.
   *
   * @param images that the operands may run
   * @param pullSecrets names of the Secrets with which the images are pulled
   * @param nodes cache of the cluster's nodes, already filled
   * @param ca hash of the certificate authorities of the API servers, now
   * @param layout whose certificates for etcd are on this node, now
   * @param secretRefusal why the Secret that new agents need cannot be written, now
   * @param namespace of the operands
   * @param apiPort on which the operator's replicas look for API servers
   * @param pagePort of the replicas' pages
   * @param nanos monotonic nanoseconds. All durations use it, because the system clock may be set
   *     back
   */
  public record EndpointDependencies(
      KubernetesClient client,
      Nodes nodes,
      String namespace,
      int apiPort,
      int pagePort,
      DataPlaneImages images,
      List<String> pullSecrets,
      String seLinuxType,
      Supplier<String> ca,
      Supplier<Layout> layout,
      Supplier<Optional<String>> secretRefusal,
      EndpointObserver observer,
      PeerTransitions peers,
      BackgroundLookups lookups,
      EventRecorder events,
      ObjectMapper json,
      Clock clock,
      LongSupplier nanos,
      Pace pace) {}

  @Override
  public List<EventSource<?, ControlPlaneEndpoint>> prepareEventSources(
      EventSourceContext<ControlPlaneEndpoint> context) {
    var sources =
        new Sources(
            context,
            dependencies.namespace(),
            dependencies.nodes(),
            dependencies.observer(),
            dependencies.pace());
    gatherer =
        new EndpointFactsReader(
            new Departures(dependencies.nodes()),
            new PodRefusals(dependencies.client(), dependencies.namespace(), dependencies.clock()),
            sources,
            new ClusterSources(
                new ClusterFacts(dependencies.client(), dependencies.nanos()),
                new FormerKubeVip(dependencies.client(), dependencies.clock()),
                new NamedServers(dependencies.client(), dependencies.nanos()),
                new Leases(dependencies.client(), dependencies.namespace(), dependencies.clock()),
                dependencies.layout()),
            new Probes(dependencies.observer(), dependencies.peers(), dependencies.lookups()),
            allocations,
            dependencies.clock());
    serviceKeeper =
        new ServiceKeeper(
            new ServiceStore(dependencies.client(), dependencies.namespace()),
            sources,
            dependencies.apiPort(),
            dependencies.nanos());
    return sources.list();
  }

  /** Gathers, plans, checks the gates, applies one step, and writes the status. */
  @Override
  public UpdateControl<ControlPlaneEndpoint> reconcile(
      ControlPlaneEndpoint endpoint, Context<ControlPlaneEndpoint> context) {
    if (context.isPrimaryResourceDeleted()) {
      allocations.release(endpoint.getMetadata().getName());
      states.remove(endpoint.getMetadata().getName());
      dependencies.lookups().forget(endpoint.getMetadata().getName());
      return UpdateControl.noUpdate(); // with deletionPolicy Orphan the data plane keeps running
    }
    if (Unreadable.is(endpoint)) {
      states.remove(endpoint.getMetadata().getName()); // its timers must not run meanwhile
      new UnreadableReporter(dependencies.client(), dependencies.events(), dependencies.clock())
          .report(endpoint);
      return UpdateControl.noUpdate();
    }
    EndpointState state = state(endpoint);
    EndpointFacts facts = Objects.requireNonNull(gatherer).gather(endpoint, state.gather());
    if (!endpoint.getSpec().paused()) {
      nudgeLateNodes(facts, state);
      annotations.check(endpoint);
    }
    if (endpoint.isMarkedForDeletion()) {
      return StatusWriter.writeIfRequested(removeDataPlane(facts, state), endpoint, context);
    }
    // Also while paused: without the finalizer a deletion would leave the data plane behind.
    remover.updateFinalizer(endpoint);
    // First, because other checks may object to a mistaken edit without naming the cause.
    Verdict edit = EditPolicy.mayApply(facts);
    boolean held = !(edit instanceof Verdict.Allow);
    if (held) {
      facts = gatherer.asServed(facts, state.gather());
    }
    EndpointPlan plan = facts.plan();
    ServiceOutcome service = Objects.requireNonNull(serviceKeeper).reconcile(facts, false);
    Verdict verdict = held ? edit : checkGates(facts, plan, service);
    Outcome outcome = applyNextStep(facts, state, plan, verdict).with(service);
    return writeStatus(facts, state, outcome, endpoint, context);
  }

  private UpdateControl<ControlPlaneEndpoint> writeStatus(
      EndpointFacts facts,
      EndpointState state,
      Outcome outcome,
      ControlPlaneEndpoint endpoint,
      Context<ControlPlaneEndpoint> context) {
    UpdateControl<ControlPlaneEndpoint> update = report(facts, state, outcome);
    Duration pause =
        Remover.hasRightFinalizer(endpoint) ? outcome.pause(facts) : StatusWriter.AFTER_CONFLICT;
    long millis = Math.min(pause.toMillis(), update.getScheduleDelay().orElse(Long.MAX_VALUE));
    return StatusWriter.writeIfRequested(update.rescheduleAfter(millis), endpoint, context);
  }

  /** An endpoint that was recreated under the same name gets an empty state. */
  private EndpointState state(ControlPlaneEndpoint endpoint) {
    String uid = endpoint.getMetadata().getUid();
    return states.compute(
        endpoint.getMetadata().getName(),
        (name, known) ->
            known != null && known.uid().equals(uid)
                ? known
                : EndpointState.empty(uid, dependencies.json(), dependencies.nanos()));
  }

  private UpdateControl<ControlPlaneEndpoint> report(
      EndpointFacts facts, EndpointState state, Outcome outcome) {
    answerDrainGuard(facts, node -> DrainProgress.of(facts, outcome, node));
    return reporter.report(facts, state.report(), outcome);
  }

  private void answerDrainGuard(EndpointFacts facts, Function<String, Progress> progress) {
    String node = facts.drain().permit().orElse(null);
    if (node != null) {
      dependencies
          .observer()
          .drains()
          .put(facts.name(), node, new Answer(progress.apply(node), facts.now()));
    }
  }

  private void nudgeLateNodes(EndpointFacts facts, EndpointState state) {
    state
        .reminders()
        .due(Reminders.late(facts.nodeConfigs().texts(), facts.running()))
        .forEach(node -> applier.nudges().agent(facts, node));
    state
        .serverReminders()
        .due(ServerListUpdate.of(facts, ServerList.NONE).late())
        .forEach(node -> applier.nudges().loadBalancers(facts, node));
  }

  private Verdict checkGates(EndpointFacts facts, EndpointPlan plan, ServiceOutcome service) {
    return Verdict.strictest(
        List.of(
            // This check comes first: waiting for agents starts them, and they need ports.
            facts.numbers(),
            secretIsWritten(facts.name()),
            service.mayDropAddresses(),
            AddressConflicts.noKubeletTookOurs(facts),
            EndpointPolicy.mayServe(facts),
            PortPolicy.slotIsFree(facts),
            dependencies.images().mayRun(facts.name(), facts.spec()),
            dataPlane.provider(facts.spec()).mayServe(facts),
            facts.shrink().verdict(),
            LastBackend.mayLeave(facts, plan),
            AddressConflicts.nobodyHasNewOnes(facts)));
  }

  private Verdict secretIsWritten(String name) {
    return dependencies
        .secretRefusal()
        .get()
        .map(cause -> "ControlPlaneEndpoint %s: %s".formatted(name, cause))
        .<Verdict>map(text -> new Verdict.Reject(EndpointReason.SECRET_WRITE_FORBIDDEN, text))
        .orElse(new Verdict.Allow());
  }

  /** Does one step of the removal, or nothing if only other controllers' finalizers are left. */
  private UpdateControl<ControlPlaneEndpoint> removeDataPlane(
      EndpointFacts facts, EndpointState state) {
    ServiceOutcome service =
        Remover.removes(facts.endpoint())
            ? Objects.requireNonNull(serviceKeeper).reconcile(facts, true)
            : ServiceOutcome.OFF;
    Optional<String> waiting =
        service.inUse()
            ? Optional.of("Removing: " + service.waiting())
            : remover.removeNext(
                facts,
                state.removal(),
                dataPlane.settingsOnRemoval(facts),
                dataPlane.running(facts));
    if (waiting.isEmpty()) {
      answerDrainGuard(facts, node -> Progress.LEFT);
      return UpdateControl.noUpdate();
    }
    EndpointReason reason =
        facts.spec().paused() ? EndpointReason.PAUSED_BY_USER : EndpointReason.REMOVING;
    var step = new RolloutStep.Wait(reason, waiting.get());
    return report(facts, state, new Outcome(facts.plan(), Rendering.NONE, step, null, service))
        .rescheduleAfter(WHILE_REMOVING);
  }

  /** Decides the next step, and applies it unless the verdict or spec.paused forbids that. */
  private Outcome applyNextStep(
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
        state
            .leavingNodes()
            .keepPods(dataPlane.settings(facts, plan), facts, dependencies.observer()::ask);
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
                dependencies
                    .events()
                    .normal(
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

  @Override
  public ErrorStatusUpdateControl<ControlPlaneEndpoint> updateErrorStatus(
      ControlPlaneEndpoint endpoint, Context<ControlPlaneEndpoint> context, Exception error) {
    return Unreadable.is(endpoint)
        ? ErrorStatusUpdateControl.noStatusUpdate()
        : reporter.failed(endpoint, error);
  }
}
