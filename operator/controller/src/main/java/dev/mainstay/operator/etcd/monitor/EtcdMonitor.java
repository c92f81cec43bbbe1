package dev.mainstay.operator.etcd.monitor;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.operator.etcd.backup.BackupMetrics;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.drain.GuardMetrics;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.EtcdProber;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.recovery.Recovery;
import dev.mainstay.operator.etcd.recovery.RecoveryFile;
import dev.mainstay.operator.etcd.repair.Recommender;
import dev.mainstay.operator.etcd.repair.RepairMemory;
import dev.mainstay.operator.etcd.repair.SlowMember;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryCalls;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryRunner;
import dev.mainstay.operator.etcd.repair.io.RepairClient.Rounds;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlanner;
import dev.mainstay.operator.etcd.report.EtcdMetrics;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.etcd.report.PageReporter;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One watched cluster: its prober, and the advice, report and metrics from its rounds. */
final class EtcdMonitor {
  private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration REMOVE_TIMEOUT = Duration.ofSeconds(5);

  private final MonitorDependencies with;
  private final Predicate<EtcdMonitor> hasRecoveryFile;
  private final EtcdClient client;
  private final EtcdProber prober;
  private final StatusFactory factory;
  private final NoSpaceRecoveryRunner cure;
  private final PageReporter reporter;
  private final MeterRegistry metrics;
  private volatile MonitorConfig watch;
  private volatile RepairMemory repairMemory = RepairMemory.NONE;
  private volatile Recovery recovery = Recovery.NONE;

  EtcdMonitor(
      MonitorConfig first, MonitorDependencies with, Predicate<EtcdMonitor> hasRecoveryFile) {
    this.with = with;
    this.hasRecoveryFile = hasRecoveryFile;
    metrics = new CompositeMeterRegistry().add(with.registry());
    watch = first;
    client = with.clients().apply(first);
    prober =
        new EtcdProber(
            this::targets, client, with.detour(), with.clock(), with.nanos(), first.times());
    factory =
        new StatusFactory(
            with.clock(),
            with.nanos(),
            with.staleAfter(),
            with.addresses(),
            with.components(),
            with.observer(),
            this::advise);
    cure =
        new NoSpaceRecoveryRunner(
            this::watch, own -> NoSpaceRecoveryCalls.of(own, prober), with.forCure());
    reporter =
        new PageReporter(
            prober::latest,
            factory,
            view -> SpacePlanner.plan(targets(), view).map(plan -> plan.withNote(cure.progress())));
    factory.disruptions().recorded(first.guard());
    prober.recorded(first.restore());
    prober.listen(factory::observed);
    prober.listen(seen -> repairMemory = RepairMemory.next(repairMemory, facts(seen, seen.time())));
    prober.listen(this::remember);
    prober.listen(seen -> cure.observed(seen.view().latest().alarmed(Alarm.Kind.NOSPACE)));
  }

  void start(Consumer<EtcdObservation> listener) {
    metrics.config().commonTags("topology", watch.topology());
    prober.listen(EtcdMetrics.register(metrics, reporter));
    BackupMetrics backups = new BackupMetrics(metrics);
    prober.listen(_ -> backups.show(watch.backup()));
    var drains = new GuardMetrics(metrics);
    prober.listen(_ -> drains.show(watch.guard()));
    prober.listen(listener);
    with.memory().take(watch).ifPresent(this::resume);
    prober.start();
  }

  MonitorConfig watch() {
    return watch;
  }

  Optional<EtcdObservation> latest() {
    return prober.latest();
  }

  /**
   * The node of a slow follower of a stacked etcd. While the leader is slow, all API servers are.
   */
  Optional<String> slowFollower() {
    return latest()
        .filter(seen -> watch.targets().stacked() && !factory.isStale(seen))
        .flatMap(seen -> seen.view().disks().member(seen.view().latest()))
        .filter(member -> member.role() == Role.Follower)
        .map(MemberResult::node);
  }

  StatusFactory factory() {
    return factory;
  }

  EtcdReport report() {
    return reporter.get();
  }

  void moveLeader(long from, long to) throws EtcdCallException {
    client.moveLeader(leaderUrl(from), to, MOVE_TIMEOUT);
  }

  void removeMember(long leader, long member) throws EtcdCallException {
    client.removeMember(leaderUrl(leader), member, REMOVE_TIMEOUT);
  }

  private URI leaderUrl(long id) throws EtcdCallException {
    return prober
        .url(id)
        .orElseThrow(
            () -> new EtcdCallException(Failure.UNREACHABLE, "the leader does not answer", null));
  }

  Optional<Rounds> rounds() {
    return prober
        .latest()
        .map(seen -> new Rounds(facts(seen, with.clock().instant()), repairMemory));
  }

  private void resume(StateFile.Kept kept) {
    prober.resume(kept.membership(), kept.history());
    recovery = kept.recovery();
  }

  private void remember(EtcdObservation seen) {
    EtcdTargets targets = targets();
    Recovery next = recovery.next(targets, seen.view(), with.pagePort(), watch.backup());
    recovery = next;
    with.memory().observed(seen, watch, next);
    if (hasRecoveryFile.test(this)) {
      RecoveryFile.of(with.observer(), targets, seen.view(), next, with.pagePort(), watch.backup())
          .ifPresent(with.recoveryFile()::offer);
    }
  }

  private EtcdTargets targets() {
    return watch.targets().seenWith(with.apiReachable().getAsBoolean(), client.layout());
  }

  /**
   * Adds recommended actions and the recovery plan to a status. Every replica collects the data for
   * them, so a new leader can answer at once.
   */
  private EtcdTopologyStatus advise(EtcdObservation seen, EtcdTopologyStatus status) {
    RepairMemory known = repairMemory;
    RepairStatus repairs = watch.repairs();
    EtcdFacts facts = facts(seen, with.clock().instant());
    return Recommender.withoutOwnRemovals(
        new SlowMember(facts, known)
            .withCommand(status.withBackup(watch.backup(), status.conditions()))
            .withProtection(watch.protection())
            .withRepairs(
                repairs == null ? null : with.journal().complete(watch.topology(), repairs))
            .withAdvice(
                watch.recommend() ? Recommender.plan(facts, known) : null,
                recovery.published(targets(), seen.view()).orElse(null)));
  }

  private EtcdFacts facts(EtcdObservation seen, Instant at) {
    MonitorConfig now = watch;
    return new EtcdFacts(
        at, seen, targets(), Set.copyOf(now.cordoned()), now.paused(), now.times().hold());
  }

  /** Takes over new settings. Returns false if a new prober is needed for them. */
  boolean takes(MonitorConfig now) {
    MonitorConfig old = watch;
    if (!old.secret().equals(now.secret())
        || old.intervalSeconds() != now.intervalSeconds()
        || !now.asksAllOf(old.targets().endpoints())) {
      return false;
    }
    watch = now;
    factory.disruptions().recorded(now.guard());
    prober.recorded(now.restore());
    return true;
  }

  void close() {
    cure.close();
    prober.close();
    client.close();
    metrics.clear();
    metrics.close();
  }
}
