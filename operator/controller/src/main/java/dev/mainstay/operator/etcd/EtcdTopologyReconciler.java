package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Probe;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.backup.BackupReport;
import dev.mainstay.operator.etcd.backup.io.BackupController;
import dev.mainstay.operator.etcd.config.MalformedEndpoints;
import dev.mainstay.operator.etcd.drain.io.DrainGuard;
import dev.mainstay.operator.etcd.monitor.EtcdSource;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileProblems;
import dev.mainstay.operator.etcd.repair.io.RepairController;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.Resync;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.StaleStatusReporter;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.kube.UnknownAnnotations;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.kube.UnreadableReporter;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.status.Timestamps;
import dev.mainstay.operator.status.Warnings;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes the prober's latest observation to the resource: at once if the status changed, and
 * otherwise once a minute, to show that the observation goes on. Only the drain guard and the
 * repairs send requests to etcd. Failed writes are retried without end, at most 10 s apart.
 */
@ControllerConfiguration(name = "etcdtopology", fieldManager = ServerSideApply.FIELD_MANAGER)
@GradualRetry(maxAttempts = -1, maxInterval = 10_000)
public final class EtcdTopologyReconciler implements Reconciler<EtcdTopology> {
  /**
   * Time between writes while nothing changes. It is long because etcd has to store every write.
   */
  public static final Duration HEARTBEAT = Duration.ofSeconds(60);

  /**
   * How long a replica that has just started keeps the status of its predecessor. It has no
   * observation of its own yet.
   */
  private static final Duration KEEP_UNSEEN = Duration.ofMinutes(1);

  private static final Duration FIRST_ROUNDS = Duration.ofSeconds(5);

  private static final Duration RESYNC = Duration.ofSeconds(10);
  private static final String STEP_FAILED = "An operator request failed and will be retried:";

  private final EtcdSource source;
  private final BackupController backups;
  private final DrainGuard drains;
  private final RepairController repairs;
  private final RecoveryFileProblems recoveryFiles;
  private final EventRecorder events;
  private final UnknownAnnotations annotations;
  private final Clock clock;
  private final Pace pace;
  private final Map<String, Warning> failedSteps = new ConcurrentHashMap<>();

  /**
   * Names that failed after their last status. JOSDK counts no attempts while new events arrive.
   */
  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  public EtcdTopologyReconciler(
      EtcdSource source,
      BackupController backups,
      DrainGuard drains,
      RepairController repairs,
      RecoveryFileProblems recoveryFiles,
      EventRecorder events,
      Clock clock,
      Pace pace) {
    this.pace = pace;
    this.source = source;
    this.backups = backups;
    this.drains = drains;
    this.repairs = repairs;
    this.recoveryFiles = recoveryFiles;
    this.events = events;
    this.annotations = new UnknownAnnotations(events, Labels.BACKUP);
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, EtcdTopology>> prepareEventSources(
      EventSourceContext<EtcdTopology> context) {
    return List.of(new ObservationEvents(source, drains), new Resync<>(context, pace.of(RESYNC)));
  }

  @Override
  public UpdateControl<EtcdTopology> reconcile(
      EtcdTopology topology, Context<EtcdTopology> context) {
    if (Unreadable.is(topology)) {
      new UnreadableReporter(context.getClient(), events, clock).report(topology);
      return UpdateControl.noUpdate();
    }
    if (!topology.getSpec().paused()) {
      annotations.check(topology);
    }
    return reconcile(topology, carrier -> StatusWriter.write(topology, carrier, context));
  }

  /**
   * Observes, plans, writes the status, and acts. Only a backup pod starts before the write.
   *
   * @param writer writes the status of the object that it gets; returns false if the topology has
   *     changed since it was read
   */
  public UpdateControl<EtcdTopology> reconcile(
      EtcdTopology topology, Predicate<EtcdTopology> writer) {
    String name = topology.getMetadata().getName();
    Optional<EtcdObservation> seen = source.latest(name).filter(EtcdObservation::confirmed);
    if (seen.isEmpty() && source.duplicateOf(name).isEmpty() && isRecent(topology)) {
      return again(FIRST_ROUNDS);
    }

    Plan plan = plan(topology, seen);

    EtcdTopologyStatus before = topology.getStatus();
    boolean write = plan.changes(before) || plan.mustWrite() || heartbeatDue(before, plan.status());
    if (write && !writer.test(carrier(topology, plan.status()))) {
      return again(StatusWriter.AFTER_CONFLICT);
    }

    failing.remove(name);
    act(topology, plan);
    Duration rest = seen.isEmpty() ? FIRST_ROUNDS : untilHeartbeat(write ? plan.status() : before);
    return again(plan.again().orElse(rest));
  }

  /** After a failed step the status is still true, so the next one only gets a warning. */
  private void act(EtcdTopology topology, Plan plan) {
    String name = topology.getMetadata().getName();
    try {
      plan.act(topology, events);
      failedSteps.remove(name);
    } catch (RuntimeException e) {
      String cause = Excerpt.cut(RootCause.of(e), 512);
      failedSteps.put(
          name, Warnings.of(EtcdReason.RECONCILE_FAILED, "", STEP_FAILED + " " + cause));
      throw e;
    }
  }

  /** A single failure is not reported, because requests also fail during each election of etcd. */
  @Override
  public ErrorStatusUpdateControl<EtcdTopology> updateErrorStatus(
      EtcdTopology topology, Context<EtcdTopology> context, Exception error) {
    boolean repeated = !failing.add(topology.getMetadata().getName());
    // An interrupt says that this replica no longer leads.
    if (repeated && !Thread.currentThread().isInterrupted()) {
      new StaleStatusReporter(context.getClient(), events, clock).failed(topology, error);
    }
    return ErrorStatusUpdateControl.noStatusUpdate();
  }

  /** The guard plans first, because everything else depends on the nodes that it has released. */
  private Plan plan(EtcdTopology topology, Optional<EtcdObservation> seen) {
    String name = topology.getMetadata().getName();
    StatusFactory factory = source.factory(name);
    var drain = drains.plan(topology, seen);
    var status = StatusFactory.withGuard(status(topology, seen, drain.status()), drain.status());
    var fresh = seen.filter(s -> source.duplicateOf(name).isEmpty() && !factory.isStale(s));
    var backup = backups.plan(topology, drain.status(), fresh);
    var repair = repairs.plan(topology, drain.status());
    var recovery = recoveryFiles.plan(seen.map(s -> s.view().latest().nodes()).orElse(List.of()));
    BackupReport report = Objects.requireNonNull(backup.status());
    long generation = topology.getMetadata().getGeneration();
    status = factory.withBackups(status, report, generation);
    status = factory.withProtection(status, report.health(), topology.getStatus(), generation);
    var steps =
        List.of(
            drain,
            repair,
            backup,
            recovery,
            FeaturePlan.warning(failedSteps.get(name)),
            FeaturePlan.warning(ignored(topology.getSpec())));
    List<Warning> ofBackups =
        report.conditions() == null ? List.of() : report.conditions().warnings();
    return Plan.of(status.withRepairs(repair.status()), List.copyOf(steps), ofBackups);
  }

  private static @Nullable Warning ignored(EtcdTopologySpec spec) {
    return spec.external() == null || spec.stacked().clientPort() == 2379
        ? null
        : Warnings.ignored(
            EtcdReason.SETTING_IGNORED,
            "spec.stacked.clientPort",
            "with an external etcd. Put the port into each url");
  }

  private EtcdTopologyStatus status(
      EtcdTopology topology, Optional<EtcdObservation> seen, @Nullable GuardStatus guard) {
    EtcdTopologyStatus before = topology.getStatus();
    long generation = topology.getMetadata().getGeneration();
    boolean paused = topology.getSpec().paused();
    String name = topology.getMetadata().getName();
    StatusFactory factory = source.factory(name);
    Optional<String> active = source.duplicateOf(name);
    if (active.isPresent()) {
      String summary =
          "EtcdTopology %s already watches the same servers. Remove one of the two."
              .formatted(active.get());
      return factory.nothing(
          EtcdReason.ANOTHER_TOPOLOGY_ACTIVE, true, summary, before, generation, paused);
    }
    Optional<MalformedEndpoints> malformed = MalformedEndpoints.of(topology.getSpec());
    if (malformed.isPresent() && malformed.get().all()) {
      String summary = malformed.get().message();
      return factory.nothing(
          EtcdReason.MALFORMED_ENDPOINT, true, summary, before, generation, paused);
    }
    if (seen.isEmpty()) {
      String summary = "waiting for the first two etcd probes.";
      return factory.nothing(EtcdReason.FIRST_PROBES, false, summary, before, generation, paused);
    }
    EtcdTopologyStatus status = factory.of(seen.get(), before, generation, paused, guard);
    return malformed
        .map(
            m ->
                new ConditionResult(
                    ConditionStatus.TRUE, EtcdReason.MALFORMED_ENDPOINT, m.message()))
        .map(stalled -> factory.replace(status, ConditionType.STALLED, stalled, before, generation))
        .orElse(status);
  }

  private static UpdateControl<EtcdTopology> again(Duration pause) {
    return UpdateControl.<EtcdTopology>noUpdate().rescheduleAfter(pause);
  }

  private boolean heartbeatDue(@Nullable EtcdTopologyStatus written, EtcdTopologyStatus now) {
    return !Objects.equals(now.probe(), probe(written))
        && sinceProbe(written).compareTo(HEARTBEAT) >= 0;
  }

  private Duration untilHeartbeat(@Nullable EtcdTopologyStatus written) {
    Duration left = HEARTBEAT.minus(sinceProbe(written));
    return left.compareTo(FIRST_ROUNDS) > 0 ? left : FIRST_ROUNDS;
  }

  private Duration sinceProbe(@Nullable EtcdTopologyStatus written) {
    Probe probe = probe(written);
    if (probe == null) {
      return Duration.ZERO;
    }
    // After a replica whose clock is far ahead, waiting for its time could take hours.
    return Timestamps.parse(probe.time())
        .map(time -> Duration.between(time, clock.instant()))
        .filter(since -> since.compareTo(HEARTBEAT.negated()) >= 0)
        .orElse(HEARTBEAT);
  }

  private static @Nullable Probe probe(@Nullable EtcdTopologyStatus status) {
    return status == null ? null : status.probe();
  }

  /** After a change of the spec, the old status may be that of another etcd. */
  private boolean isRecent(EtcdTopology topology) {
    EtcdTopologyStatus status = topology.getStatus();
    return status != null
        && status.state() != null
        && topology.getMetadata().getGeneration().equals(status.observedGeneration())
        && sinceProbe(status).compareTo(KEEP_UNSEEN) < 0;
  }

  /**
   * A new object with nothing but the status, because server-side apply takes ownership of every
   * field that is sent.
   */
  private static EtcdTopology carrier(EtcdTopology topology, EtcdTopologyStatus status) {
    var fresh = new EtcdTopology();
    fresh.setMetadata(StatusWriter.identity(topology));
    fresh.setStatus(status);
    return fresh;
  }
}
