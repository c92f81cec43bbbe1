package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatusBuilder;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.PlannedMoves;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.facts.Withdrawals;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.Moves;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.report.Conditions.Doubts;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the status if it changed or is a minute old, and one Event for each thing that happened.
 */
public final class Reporter {
  private static final Duration WHILE_PROBING = Duration.ofSeconds(1);
  private static final Duration WARN_AGAIN = Duration.ofDays(1);

  private final EventRecorder events;
  private final Clock clock;
  private final Provider.OfNode providers;

  private record SentEvent(String reason, Instant at) {}

  /** What was reported about one endpoint, and for how long its faults have lasted. */
  public static final class ReportMemory {
    private final Withdrawals withdrawals = new Withdrawals();
    private final PlannedMoves plannedMoves;

    /** Runs while it is not certain that exactly one node holds each virtual IP. */
    private final Timer holderInDoubt;

    /** Runs while a virtual IP does not answer. */
    private final Timer unanswered;

    /** Runs while a virtual IP answers on its own holder only. */
    private final Timer oneSided;

    /** Runs while an API server forbids the health check. */
    private final Timer forbidden;

    /** Last status whose changes were reported as Events; null before the first one. */
    private @Nullable ControlPlaneEndpointStatus reported;

    /** The last warning of an expiry; null while no certificate has to be renewed. */
    private @Nullable SentEvent certificateWarning;

    /** Whether the opening of the redirect's port has had its Event. */
    private boolean openedPort;

    public ReportMemory(LongSupplier nanos, Timer holderInDoubt, PlannedMoves plannedMoves) {
      this.plannedMoves = plannedMoves;
      this.holderInDoubt = holderInDoubt;
      this.unanswered = new Timer(nanos);
      this.oneSided = new Timer(nanos);
      this.forbidden = new Timer(nanos);
    }
  }

  public Reporter(EventRecorder events, Clock clock, Provider.OfNode providers) {
    this.providers = providers;
    this.events = events;
    this.clock = clock;
  }

  /**
   * The result says when to look again: when a move is old enough to be reported, a probe has its
   * result, or the time in the status has to be renewed.
   */
  public UpdateControl<ControlPlaneEndpoint> report(
      EndpointFacts facts, ReportMemory memory, Outcome outcome) {
    List<Transition> moves = facts.spec().routed() ? memory.withdrawals.next(facts) : facts.moves();
    UpdateControl<ControlPlaneEndpoint> update = update(facts, memory, outcome, moves);
    ControlPlaneEndpointStatus status = update.getResource().orElse(facts.endpoint()).getStatus();
    Duration pause =
        ClientPorts.pending(facts) ? WHILE_PROBING : Heartbeat.pause(status, facts.now());
    return update.rescheduleAfter(
        Moves.settling(moves, facts.now()).filter(left -> left.compareTo(pause) < 0).orElse(pause));
  }

  private UpdateControl<ControlPlaneEndpoint> update(
      EndpointFacts facts, ReportMemory memory, Outcome outcome, List<Transition> moves) {
    ControlPlaneEndpointStatus before = facts.status();
    boolean doubt =
        facts.holders().doubt().isPresent()
            && !MoveCause.excuses(
                outcome.switchover(), facts.holders().inSeveralKernels(), facts.now());
    ControlPlaneEndpointStatus after =
        StatusFactory.status(
            facts,
            outcome,
            new Doubts(
                memory.holderInDoubt.time(doubt),
                memory.unanswered.time(facts.holders().anySilent()),
                memory.oneSided.time(!facts.holders().oneSided().isEmpty()),
                memory.forbidden.time(BackendHealth.anyForbids(facts))),
            failovers(facts, memory, outcome, moves));
    warnOfCertificates(facts, memory, after);
    warnOfOpenedPort(facts, memory);
    if (before != null
        && after.equals(before.with(before.conditions(), null))
        && !Heartbeat.due(before, facts.now())) {
      return UpdateControl.noUpdate();
    }
    // A status from a cache may be older than the last one that was written.
    ControlPlaneEndpointStatus reported = memory.reported == null ? before : memory.reported;
    memory.reported = after;
    for (EventTexts.Item item : EventTexts.of(reported, after)) {
      events.record(item.good(), facts.endpoint(), item.reason(), item.text());
    }
    return UpdateControl.patchStatus(
        carrier(facts.endpoint(), after.with(after.conditions(), Heartbeat.stamp(facts.now()))));
  }

  private void warnOfOpenedPort(EndpointFacts facts, ReportMemory memory) {
    boolean opens =
        !facts.spec().loadBalancer().closesRedirectPort()
            && facts.nodeConfigs().any(c -> !c.head().ports().closed().isEmpty());
    if (opens && !memory.openedPort) {
      events.warning(
          facts.endpoint(),
          EndpointReason.PROTECTION_TURNED_OFF,
          "spec.loadBalancer.closeRedirectPort is false, so HAProxy's own port is a second way to"
              + " the API on every node. Close it in your firewall: docs/ports.md.");
    }
    memory.openedPort = opens;
  }

  /** Warns at once of a new reason, and then daily, because the API server deletes old Events. */
  private void warnOfCertificates(
      EndpointFacts facts, ReportMemory memory, ControlPlaneEndpointStatus status) {
    Condition due =
        conditions(status).stream().filter(EventTexts::warnsDaily).findFirst().orElse(null);
    SentEvent last = memory.certificateWarning;
    if (due == null || facts.findings().dates().pending()) {
      memory.certificateWarning = null;
    } else if (last == null
        || !last.reason().equals(due.reason())
        || Duration.between(last.at(), facts.now()).abs().compareTo(WARN_AGAIN) >= 0) {
      memory.certificateWarning = new SentEvent(due.reason(), facts.now());
      EventTexts.Item item = EventTexts.item(due);
      events.warning(facts.endpoint(), item.reason(), item.text());
    }
  }

  /** Reports an unexpected error on the resource. The reconcile is tried again. */
  public ErrorStatusUpdateControl<ControlPlaneEndpoint> failed(
      ControlPlaneEndpoint endpoint, Exception error) {
    // An interrupt says that this replica no longer leads.
    if (Thread.currentThread().isInterrupted()) {
      return ErrorStatusUpdateControl.noStatusUpdate();
    }
    ControlPlaneEndpointStatus before = status(endpoint);
    var conditions =
        new ConditionSet(conditions(before), endpoint.getMetadata().getGeneration(), clock);
    String message =
        ("ControlPlaneEndpoint %s: %s. The operator will retry; the data plane keeps"
                + " running unchanged.")
            .formatted(endpoint.getMetadata().getName(), RootCause.of(error));
    // Nothing was checked, so the time stays. Conditions stay, too, until it is too old.
    boolean old = Heartbeat.isOld(before, clock.instant());
    Conditions.TYPES.stream()
        .filter(type -> !Progress.TYPES.contains(type))
        .filter(
            type -> old || conditions(before).stream().noneMatch(c -> c.type().equals(type.text())))
        .forEach(
            type ->
                conditions.put(
                    type, ConditionStatus.UNKNOWN, EndpointReason.NOT_OBSERVED, message));
    conditions.put(
        ConditionType.READY, ConditionStatus.FALSE, EndpointReason.RECONCILE_FAILED, message);
    conditions.put(
        ConditionType.RECONCILING, ConditionStatus.TRUE, EndpointReason.RECONCILE_FAILED, message);
    conditions.put(ConditionType.STALLED, Progress.NOT_STALLED);
    ControlPlaneEndpointStatus after = withConditions(before, conditions.toList());
    return after.equals(before)
        ? ErrorStatusUpdateControl.noStatusUpdate()
        : ErrorStatusUpdateControl.patchStatus(carrier(endpoint, after));
  }

  /**
   * The failover history. Null before the first complete roll-out, because addresses may move while
   * the daemons start.
   */
  private @Nullable FailoverStatus failovers(
      EndpointFacts facts, ReportMemory memory, Outcome outcome, List<Transition> moves) {
    ControlPlaneEndpointStatus before = facts.status();
    FailoverStatus known = before == null ? null : before.failover();
    if (known == null) {
      return outcome.step() instanceof RolloutStep.Done
          ? new FailoverStatus(
              0L, null, null, facts.now().truncatedTo(ChronoUnit.MILLIS).toString())
          : null;
    }
    FailoverStatus merged =
        FailoverHistory.merge(
            known,
            moves,
            facts.now(),
            move -> MoveCause.of(move, facts, outcome, memory.plannedMoves, providers));
    return WokenClients.add(known, merged, facts.view().nodes(), facts.now());
  }

  private static List<Condition> conditions(@Nullable ControlPlaneEndpointStatus status) {
    return status == null || status.conditions() == null ? List.of() : status.conditions();
  }

  private static @Nullable ControlPlaneEndpointStatus status(ControlPlaneEndpoint endpoint) {
    return endpoint.getStatus();
  }

  private static ControlPlaneEndpointStatus withConditions(
      @Nullable ControlPlaneEndpointStatus old, List<Condition> conditions) {
    return old == null
        ? ControlPlaneEndpointStatusBuilder.builder().conditions(conditions).build()
        : old.with(conditions, old.probe());
  }

  /**
   * A new object that contains only the status, because server-side apply takes ownership of all
   * fields that it gets.
   */
  private static ControlPlaneEndpoint carrier(
      ControlPlaneEndpoint endpoint, ControlPlaneEndpointStatus status) {
    var fresh = new ControlPlaneEndpoint();
    fresh.setMetadata(StatusWriter.identity(endpoint));
    fresh.setSpec(endpoint.getSpec());
    fresh.setStatus(status);
    return fresh;
  }
}
