package dev.mainstay.operator.endpoint;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.cluster.Remover;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.gate.EditPolicy;
import dev.mainstay.operator.endpoint.observe.DrainExchange.Answer;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.DrainProgress;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.endpoint.service.ServiceOutcome;
import dev.mainstay.operator.kube.NotOnlyStatus;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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

  private final EndpointParts parts;
  private final Map<String, EndpointState> states = new ConcurrentHashMap<>();
  private EndpointParts.@Nullable Watched watched;

  public ControlPlaneEndpointReconciler(EndpointParts parts) {
    this.parts = parts;
  }

  @Override
  public List<EventSource<?, ControlPlaneEndpoint>> prepareEventSources(
      EventSourceContext<ControlPlaneEndpoint> context) {
    watched = parts.watched().apply(context);
    return watched.sources();
  }

  private EndpointParts.Watched watched() {
    return Objects.requireNonNull(watched);
  }

  /** Gathers, plans, checks the gates, applies one step, and writes the status. */
  @Override
  public UpdateControl<ControlPlaneEndpoint> reconcile(
      ControlPlaneEndpoint endpoint, Context<ControlPlaneEndpoint> context) {
    if (context.isPrimaryResourceDeleted()) {
      parts.allocations().release(endpoint.getMetadata().getName());
      states.remove(endpoint.getMetadata().getName());
      parts.lookups().forget(endpoint.getMetadata().getName());
      return UpdateControl.noUpdate(); // with deletionPolicy Orphan the data plane keeps running
    }
    if (Unreadable.is(endpoint)) {
      states.remove(endpoint.getMetadata().getName()); // its timers must not run meanwhile
      parts.unreadable().report(endpoint);
      return UpdateControl.noUpdate();
    }
    EndpointState state = state(endpoint);
    EndpointFacts facts = watched().reader().gather(endpoint, state.gather());
    if (!endpoint.getSpec().paused()) {
      parts.steps().nudgeLateNodes(facts, state);
      parts.annotations().check(endpoint);
    }
    if (endpoint.isMarkedForDeletion()) {
      return StatusWriter.writeIfRequested(removeDataPlane(facts, state), endpoint, context);
    }
    // Also while paused: without the finalizer a deletion would leave the data plane behind.
    parts.remover().updateFinalizer(endpoint);
    // First, because other checks may object to a mistaken edit without naming the cause.
    Verdict edit = EditPolicy.mayApply(facts);
    boolean held = !(edit instanceof Verdict.Allow);
    if (held) {
      facts = watched().reader().asServed(facts, state.gather());
    }
    EndpointPlan plan = facts.plan();
    ServiceOutcome service = watched().service().reconcile(facts, false);
    Verdict verdict = held ? edit : parts.gates().check(facts, plan, service);
    Outcome outcome = parts.steps().applyNextStep(facts, state, plan, verdict).with(service);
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
            known != null && known.uid().equals(uid) ? known : parts.newState().apply(uid));
  }

  private UpdateControl<ControlPlaneEndpoint> report(
      EndpointFacts facts, EndpointState state, Outcome outcome) {
    answerDrainGuard(facts, node -> DrainProgress.of(facts, outcome, node));
    return parts.reporter().report(facts, state.report(), outcome);
  }

  private void answerDrainGuard(EndpointFacts facts, Function<String, Progress> progress) {
    String node = facts.drain().permit().orElse(null);
    if (node != null) {
      parts.drains().put(facts.name(), node, new Answer(progress.apply(node), facts.now()));
    }
  }

  /** Does one step of the removal, or nothing if only other controllers' finalizers are left. */
  private UpdateControl<ControlPlaneEndpoint> removeDataPlane(
      EndpointFacts facts, EndpointState state) {
    ServiceOutcome service =
        Remover.removes(facts.endpoint())
            ? watched().service().reconcile(facts, true)
            : ServiceOutcome.OFF;
    Optional<String> waiting =
        service.inUse()
            ? Optional.of("Removing: " + service.waiting())
            : parts
                .remover()
                .removeNext(
                    facts,
                    state.removal(),
                    parts.dataPlane().settingsOnRemoval(facts),
                    parts.dataPlane().running(facts));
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

  @Override
  public ErrorStatusUpdateControl<ControlPlaneEndpoint> updateErrorStatus(
      ControlPlaneEndpoint endpoint, Context<ControlPlaneEndpoint> context, Exception error) {
    return Unreadable.is(endpoint)
        ? ErrorStatusUpdateControl.noStatusUpdate()
        : parts.reporter().failed(endpoint, error);
  }
}
