package dev.mainstay.operator.etcd.report;

import static dev.mainstay.operator.status.ConditionType.BACKUP_CURRENT;
import static dev.mainstay.operator.status.ConditionType.BACKUP_RESTORABLE;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Probe;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatusBuilder;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.QuorumStatus;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.backup.BackupConditions;
import dev.mainstay.operator.etcd.backup.BackupHealth;
import dev.mainstay.operator.etcd.backup.BackupReport;
import dev.mainstay.operator.etcd.backup.NodeCertificates;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import dev.mainstay.operator.etcd.quorum.Quorum;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.safety.Disruption;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Timestamps;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns an observation into a status. The resource, the status page and the metrics all use this
 * status.
 *
 * <p>It does no I/O. The clock is needed to recognise a stale observation, for which every
 * condition is Unknown.
 */
public final class StatusFactory {
  /** The resource is written at least once a minute. The rest is for a change of the leader. */
  private static final Duration VALID_FOR = Duration.ofSeconds(90);

  private final Clock clock;
  private final LongSupplier nanos;
  private final Duration staleAfter;
  private final Disruptions disruptions;
  private final String observer;
  private final BiFunction<EtcdObservation, EtcdTopologyStatus, EtcdTopologyStatus> advice;

  /**
   * Creates a factory.
   *
   * @param nanos the same monotonic counter that the prober uses
   * @param staleAfter the age at which an observation says nothing about the present any more
   * @param addresses tells whether the virtual IPs survive the loss of a node
   * @param observer name of this replica, for the history
   * @param advice adds recommended actions and a recovery plan to the status of a fresh observation
   */
  public StatusFactory(
      Clock clock,
      LongSupplier nanos,
      Duration staleAfter,
      AddressSurvival addresses,
      Supplier<ComponentHealth> components,
      String observer,
      BiFunction<EtcdObservation, EtcdTopologyStatus, EtcdTopologyStatus> advice) {
    this.clock = clock;
    this.nanos = nanos;
    this.staleAfter = staleAfter;
    this.disruptions =
        new Disruptions(addresses, components, seen -> age(seen).compareTo(seen.view().hold()) > 0);
    this.observer = observer;
    this.advice = advice;
  }

  /**
   * The status for an observation. {@code before} is the status that was written last, or null; its
   * times and history are continued.
   */
  public EtcdTopologyStatus of(
      EtcdObservation seen, @Nullable EtcdTopologyStatus before, long generation, boolean paused) {
    return of(seen, before, generation, paused, disruptions.guard());
  }

  /** The same with a state of the drain guard that is not recorded yet. */
  public EtcdTopologyStatus of(
      EtcdObservation seen,
      @Nullable EtcdTopologyStatus before,
      long generation,
      boolean paused,
      @Nullable GuardStatus guard) {
    return withGuard(
            isStale(seen)
                ? stale(seen, before, generation, paused)
                : advice.apply(
                    seen, fresh(seen, disruptions.of(seen, guard), before, generation, paused)),
            guard)
        .withRestore(restore(seen, before));
  }

  /** Without a current quorum, this replica may still see the cluster from before the restore. */
  private @Nullable RestoreStatus restore(
      EtcdObservation seen, @Nullable EtcdTopologyStatus before) {
    RestoreStatus written = before == null ? null : before.restore();
    boolean current = !isStale(seen) && seen.view().latest().quorate();
    return current || written == null ? seen.view().restore() : written;
  }

  public static EtcdTopologyStatus withGuard(
      EtcdTopologyStatus status, @Nullable GuardStatus guard) {
    return status.withDisruption(Objects.requireNonNull(status.disruption()).withGuard(guard));
  }

  /** Adds the backups, or removes their conditions if they are off. */
  public EtcdTopologyStatus withBackups(
      EtcdTopologyStatus status, BackupReport backups, long generation) {
    ConditionSet all = set(status, generation);
    BackupConditions conditions = backups.conditions();
    if (conditions == null) {
      var types = List.of(BACKUP_CURRENT.text(), BACKUP_RESTORABLE.text());
      return status.withBackup(
          null, all.toList().stream().filter(c -> !types.contains(c.type())).toList());
    }
    all.put(BACKUP_CURRENT, conditions.current());
    all.put(BACKUP_RESTORABLE, conditions.restorable());
    return status.withBackup(backups.status(), all.toList());
  }

  /** The status for a resource of which there is no observation. */
  public EtcdTopologyStatus nothing(
      EtcdReason reason,
      boolean stalled,
      String summary,
      @Nullable EtcdTopologyStatus before,
      long generation,
      boolean paused) {
    return unknown(reason, stalled, summary, null, null, before, generation, paused)
        .withRestore(before == null ? null : before.restore());
  }

  /** Adds what backups and guard have to say about Ready and the certificates. */
  public EtcdTopologyStatus withProtection(
      EtcdTopologyStatus status,
      BackupHealth backups,
      @Nullable EtcdTopologyStatus before,
      long generation) {
    var protection = Protection.of(before, status, backups, clock.instant());
    EtcdTopologyStatus result = status.withProtection(protection.status());
    ConditionResult lapse = protection.lapse();
    if (lapse != null && has(status, ConditionType.READY, ConditionStatus.TRUE)) {
      result = replace(result, ConditionType.READY, lapse, before, generation);
    }
    var files = new CertificateDates(NodeCertificates.dates(status.backup()), List.of());
    var due = new CertificateReport(files, Layout.KUBEADM, clock.instant()).lineOfEtcd();
    return due.isEmpty() || has(status, ConditionType.CERTIFICATES_VALID, ConditionStatus.FALSE)
        ? result
        : replace(result, ConditionType.CERTIFICATES_VALID, due.get(), before, generation);
  }

  private static boolean has(
      EtcdTopologyStatus status, ConditionType type, ConditionStatus conditionStatus) {
    return Stream.ofNullable(status.conditions())
        .flatMap(List::stream)
        .anyMatch(c -> c.type().equals(type.text()) && c.status().equals(conditionStatus.text()));
  }

  /** The same status with another result for one condition. */
  public EtcdTopologyStatus replace(
      EtcdTopologyStatus status,
      ConditionType type,
      ConditionResult result,
      @Nullable EtcdTopologyStatus before,
      long generation) {
    // The transition time is that of the written condition, not of the one that is replaced.
    Stream<Condition> written =
        set(before, generation).toList().stream()
            .filter(condition -> condition.type().equals(type.text()));
    List<Condition> all =
        Stream.concat(set(status, generation).toList().stream(), written).toList();
    return status.withBackup(
        status.backup(), new ConditionSet(all, generation, clock).put(type, result).toList());
  }

  /** Name of this replica. */
  String observer() {
    return observer;
  }

  public boolean isStale(EtcdObservation seen) {
    return age(seen).compareTo(staleAfter) > 0;
  }

  /**
   * Time since the round began, by the clock or by the counter, whichever is longer. So an
   * observation does not look fresh again after the clock was set back.
   */
  public Duration age(EtcdObservation seen) {
    Duration byClock = Duration.between(seen.time(), clock.instant());
    Duration byCounter = Duration.ofNanos(nanos.getAsLong() - seen.nanos());
    return byClock.compareTo(byCounter) > 0 ? byClock : byCounter;
  }

  /**
   * Takes note of a round; call it for each one, from one thread. No node is called safe before the
   * rounds of 30 seconds were noted.
   */
  public void observed(EtcdObservation seen) {
    disruptions.observed(seen);
  }

  public Disruptions disruptions() {
    return disruptions;
  }

  /** Which nodes may be taken down. This may change while the observations stay the same. */
  public EtcdTopologyStatus.Disruption answer(EtcdObservation seen) {
    return disruptions.of(seen, disruptions.guard()).toStatus(null);
  }

  private EtcdTopologyStatus fresh(
      EtcdObservation seen,
      Disruption disruption,
      @Nullable EtcdTopologyStatus before,
      long generation,
      boolean paused) {
    TopologyView view = seen.view();
    String summary = Summary.of(view);
    var history =
        History.join(
            History.of(before),
            before == null || before.state() == null ? State.Unknown : before.state(),
            view.history(),
            observer);
    var members = new MemberStatuses(view, disruption, before);
    List<Condition> conditions =
        Conditions.of(set(before, generation), view, disruption, paused, summary);
    return EtcdTopologyStatusBuilder.builder()
        .observedGeneration(generation)
        .state(view.state())
        .summary(summary)
        .quorumText(view.quorum().map(q -> q.participating() + "/" + q.voters()).orElse(null))
        .clusterId(clusterId(view))
        .etcdVersion(Summary.lowestVersion(view))
        .quorum(quorum(view))
        .leader(members.leader())
        .members(members.members())
        .failureDomains(members.zones())
        .orphanMembers(members.orphans())
        .nodesWithoutMember(members.nodesWithoutMember())
        .disruption(disruption.toStatus(seen.time().plus(VALID_FOR)))
        .probe(new Probe(Timestamps.format(seen.time())))
        .history(History.naming(view.restore(), history))
        .conditions(conditions)
        .build();
  }

  private EtcdTopologyStatus stale(
      EtcdObservation seen, @Nullable EtcdTopologyStatus before, long generation, boolean paused) {
    String summary =
        "the last etcd probe began at "
            + Timestamps.format(seen.time())
            + ", longer than "
            + staleAfter.toSeconds()
            + " s ago: the current state is unknown. Check the operator's pods.";
    return unknown(
        EtcdReason.STALE_OBSERVATION,
        false,
        summary,
        clusterId(seen.view()),
        new Probe(Timestamps.format(seen.time())),
        before,
        generation,
        paused);
  }

  /** A status without numbers and members: old ones would look like current ones. */
  private EtcdTopologyStatus unknown(
      EtcdReason reason,
      boolean stalled,
      String summary,
      @Nullable String clusterId,
      @Nullable Probe probe,
      @Nullable EtcdTopologyStatus before,
      long generation,
      boolean paused) {
    Disruption disruption = Disruption.unknown(summary);
    return EtcdTopologyStatusBuilder.builder()
        .observedGeneration(generation)
        .state(State.Unknown)
        .summary(summary)
        .clusterId(clusterId)
        .disruption(disruption.toStatus(null))
        .probe(probe)
        .history(before == null ? null : before.history())
        .conditions(
            Conditions.unknown(
                set(before, generation), reason, disruption, stalled, paused, summary))
        .build();
  }

  private ConditionSet set(@Nullable EtcdTopologyStatus before, long generation) {
    List<Condition> previous =
        before == null || before.conditions() == null ? List.of() : before.conditions();
    return new ConditionSet(previous, generation, clock);
  }

  private static @Nullable QuorumStatus quorum(TopologyView view) {
    Optional<Quorum> known = view.quorum();
    if (known.isEmpty()) {
      return null;
    }
    Quorum quorum = known.get();
    Instant proven = view.lastProven();
    return new QuorumStatus(
        quorum.voters(),
        view.latest().membership().members().size() - quorum.voters(),
        quorum.required(),
        quorum.participating(),
        view.count(Vote.UNKNOWN),
        quorum.nominal(),
        boxed(view.faultToleranceNow()),
        boxed(view.faultToleranceUpper()),
        view.precision(),
        proven == null ? null : Timestamps.format(proven));
  }

  private static @Nullable String clusterId(TopologyView view) {
    long id = view.latest().membership().clusterId();
    return id == 0 ? null : Member.hex(id);
  }

  private static @Nullable Integer boxed(OptionalInt number) {
    return number.isPresent() ? number.getAsInt() : null;
  }
}
