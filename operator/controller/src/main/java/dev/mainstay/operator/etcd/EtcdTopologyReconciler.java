package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Probe;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.actions.RepairPlan.Note;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.report.Conditions;
import dev.mainstay.operator.etcd.report.History;
import dev.mainstay.operator.etcd.report.ReadyNote;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Resync;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.kube.UnknownAnnotations;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.kube.UnreadableReporter;
import dev.mainstay.operator.status.EtcdReason;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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

  private static final Duration WHILE_BUSY = Duration.ofSeconds(1);
  private static final Duration RESYNC = Duration.ofSeconds(10);

  private final EtcdSource source;
  private final Backups backups;
  private final DrainGuard drains;
  private final Repairs repairs;
  private final Function<List<NodeFact>, Optional<String>> recoveryFileProblem;
  private final EventRecorder events;
  private final UnknownAnnotations annotations;
  private final Clock clock;

  public EtcdTopologyReconciler(
      EtcdSource source,
      Backups backups,
      DrainGuard drains,
      Repairs repairs,
      Function<List<NodeFact>, Optional<String>> recoveryFileProblem,
      EventRecorder events,
      Clock clock) {
    this.source = source;
    this.backups = backups;
    this.drains = drains;
    this.repairs = repairs;
    this.recoveryFileProblem = recoveryFileProblem;
    this.events = events;
    this.annotations = new UnknownAnnotations(events, Labels.BACKUP);
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, EtcdTopology>> prepareEventSources(
      EventSourceContext<EtcdTopology> context) {
    return List.of(new Observations(source, drains), new Resync<>(context, RESYNC));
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
   * Decides on a status and writes it.
   *
   * @param writer writes the status of the object that it gets; returns false if the topology has
   *     changed since it was read
   */
  UpdateControl<EtcdTopology> reconcile(EtcdTopology topology, Predicate<EtcdTopology> writer) {
    EtcdTopologyStatus before = writtenStatus(topology);
    String name = topology.getMetadata().getName();
    Optional<EtcdObservation> seen = source.latest(name).filter(EtcdObservation::confirmed);
    boolean watched = source.duplicateOf(name).isEmpty();
    if (watched
        && seen.isEmpty()
        && describes(before, topology)
        && sinceProbe(before).compareTo(KEEP_UNSEEN) < 0) {
      return UpdateControl.<EtcdTopology>noUpdate().rescheduleAfter(FIRST_ROUNDS);
    }
    DrainGuard.Step guard = drains.step(topology, seen, source);
    Backups.Step step =
        backups.step(
            topology,
            StatusFactory.withGuard(status(topology, seen, before, guard.status()), guard.status()),
            seen.filter(s -> watched && !source.factory(name).isStale(s)));
    Repairs.Step repair = repairs.step(topology, guard.status());
    List<Note> notes = new ArrayList<>(repair.notes());
    seen.flatMap(s -> recoveryFileProblem.apply(s.view().latest().nodes()))
        .ifPresent(text -> notes.add(new Note(EtcdReason.RECOVERY_FILE_NOT_WRITTEN, text, "")));
    EtcdTopologyStatus now = step.status().withRepairs(repair.status());
    for (Note note : notes) {
      now = ReadyNote.add(now, note.text());
    }
    boolean news = !sameMeaning(now, before);
    boolean alive = !Objects.equals(probe(now), probe(before));
    boolean write =
        news || guard.mustWrite() || (alive && sinceProbe(before).compareTo(HEARTBEAT) >= 0);
    if (write && !writer.test(carrier(topology, now))) {
      return UpdateControl.<EtcdTopology>noUpdate().rescheduleAfter(StatusWriter.AFTER_CONFLICT);
    }
    guard.afterWrite().run();
    repair.afterWrite().run();
    // Events come after the write. If the write fails, it is repeated, and the Events would be too.
    if (news && !topology.getSpec().paused()) {
      record(topology, before, now);
      notes.stream()
          .filter(note -> !ReadyNote.has(before, note.subject()))
          .forEach(note -> events.warning(topology, note.reason(), note.text()));
    }
    step.afterWrite().run();
    Duration next = seen.isEmpty() ? FIRST_ROUNDS : untilHeartbeat(write ? now : before);
    return UpdateControl.<EtcdTopology>noUpdate()
        .rescheduleAfter(guard.again().orElse(step.busy() || repair.soon() ? WHILE_BUSY : next));
  }

  private EtcdTopologyStatus status(
      EtcdTopology topology,
      Optional<EtcdObservation> seen,
      @Nullable EtcdTopologyStatus before,
      @Nullable GuardStatus guard) {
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
      String summary = "no two rounds of probes have ended yet.";
      return factory.nothing(EtcdReason.FIRST_PROBES, false, summary, before, generation, paused);
    }
    EtcdTopologyStatus status = factory.of(seen.get(), before, generation, paused, guard);
    return malformed
        .map(
            m ->
                factory.stalled(
                    status, EtcdReason.MALFORMED_ENDPOINT, m.message(), before, generation))
        .orElse(status);
  }

  private void record(
      EtcdTopology topology, @Nullable EtcdTopologyStatus before, EtcdTopologyStatus now) {
    List<Transition> known =
        before == null || before.history() == null ? List.of() : before.history();
    List<Transition> all = now.history() == null ? List.of() : now.history();
    for (Transition change : History.added(known, all)) {
      String message =
          "etcd is %s, was %s: %s".formatted(change.to(), change.from(), change.reason());
      EtcdReason reason = Conditions.reason(change.to());
      if (change.to().compareTo(change.from()) < 0) {
        events.normal(topology, reason, message);
      } else {
        events.warning(topology, reason, message);
      }
    }
  }

  /** Whether the two are equal apart from the readings that change in every round. */
  static boolean sameMeaning(EtcdTopologyStatus a, @Nullable EtcdTopologyStatus b) {
    return b != null && a.withoutReadings().equals(b.withoutReadings());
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
    try {
      Duration since = Duration.between(Instant.parse(probe.time()), clock.instant());
      // A replica whose clock is far ahead wrote this time. Waiting for it could take hours.
      return since.compareTo(HEARTBEAT.negated()) < 0 ? HEARTBEAT : since;
    } catch (DateTimeException e) {
      return HEARTBEAT; // somebody edited the status
    }
  }

  private static @Nullable Probe probe(@Nullable EtcdTopologyStatus status) {
    return status == null ? null : status.probe();
  }

  /** After a change of the spec, the old status may be that of another etcd. */
  private static boolean describes(@Nullable EtcdTopologyStatus status, EtcdTopology topology) {
    return status != null
        && status.state() != null
        && topology.getMetadata().getGeneration().equals(status.observedGeneration());
  }

  private static @Nullable EtcdTopologyStatus writtenStatus(EtcdTopology topology) {
    return topology.getStatus();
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
