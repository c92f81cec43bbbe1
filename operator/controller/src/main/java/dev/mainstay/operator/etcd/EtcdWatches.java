package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.operator.etcd.actions.ActionMemory;
import dev.mainstay.operator.etcd.actions.ActionPlanner;
import dev.mainstay.operator.etcd.actions.Situation;
import dev.mainstay.operator.etcd.actions.SpacePlanner;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.EtcdProber;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.RefusingMembers;
import dev.mainstay.operator.etcd.recovery.Recovery;
import dev.mainstay.operator.etcd.recovery.RecoveryFile;
import dev.mainstay.operator.etcd.report.BackupMetrics;
import dev.mainstay.operator.etcd.report.EtcdMetrics;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.etcd.report.GuardMetrics;
import dev.mainstay.operator.etcd.report.PageReporter;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.status.AddressSurvival;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Runs a prober for each EtcdTopology, with a report and metrics. None of them needs the Kubernetes
 * API. Thread-safe.
 */
public final class EtcdWatches implements EtcdSource, GuardedEtcd, AutoCloseable {
  private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(3);

  private final Function<EtcdWatch, EtcdClient> clients;
  private final MetricsDetour detour;
  private final BooleanSupplier apiReachable;
  private final Clock clock;
  private final LongSupplier nanos;
  private final Duration staleAfter;
  private final String observer;
  private final MeterRegistry registry;
  private final AddressSurvival addresses;
  private final EtcdMemory memory;
  private final int pagePort;
  private final Exclusions exclusions;
  private final StatusFactory unwatched;
  private final PageReporter noTopology;
  private final List<Consumer<EtcdObservation>> listeners = new CopyOnWriteArrayList<>();
  private volatile Map<String, Running> running = Map.of();
  private volatile Map<String, String> duplicates = Map.of();

  /**
   * Creates an instance that watches nothing yet.
   *
   * @param clients opens the client for a watch; it is closed here
   * @param detour reads the metrics of members that have none on the client port
   * @param apiReachable whether an API server can be reached now; it must not block
   * @param nanos a monotonic counter in nanoseconds
   * @param addresses tells whether the virtual IPs survive the loss of a node
   * @param pagePort port of the operator's page on each node
   */
  public EtcdWatches(
      Function<EtcdWatch, EtcdClient> clients,
      MetricsDetour detour,
      BooleanSupplier apiReachable,
      Clock clock,
      LongSupplier nanos,
      Duration staleAfter,
      String observer,
      MeterRegistry registry,
      AddressSurvival addresses,
      EtcdMemory memory,
      int pagePort) {
    this.clients = clients;
    this.detour = detour;
    this.apiReachable = apiReachable;
    this.clock = clock;
    this.nanos = nanos;
    this.staleAfter = staleAfter;
    this.observer = observer;
    this.registry = registry;
    this.addresses = addresses;
    this.memory = memory;
    this.pagePort = pagePort;
    this.exclusions = new Exclusions(nanos);
    this.unwatched = new StatusFactory(clock, nanos, staleAfter, addresses, observer);
    this.noTopology = new PageReporter(Optional::empty, unwatched, view -> Optional.empty());
  }

  /**
   * Starts and stops probers until exactly the wanted clusters are watched. {@code wanted} begins
   * with the oldest resource.
   */
  public synchronized void update(List<EtcdWatch> wanted) {
    Map<String, String> repeated = new LinkedHashMap<>();
    List<EtcdWatch> distinct = new ArrayList<>();
    for (EtcdWatch watch : wanted) {
      distinct.stream()
          .filter(watch::sameServers)
          .findFirst()
          .ifPresentOrElse(
              first -> repeated.put(watch.topology(), first.topology()), () -> distinct.add(watch));
    }
    Map<String, Running> before = running;
    Map<String, Running> next = new LinkedHashMap<>();
    for (EtcdWatch watch : distinct) {
      Running known = before.get(watch.topology());
      next.put(
          watch.topology(),
          known != null && known.takes(watch) ? known : new Running(watch).start());
    }
    duplicates = Map.copyOf(repeated);
    running = next;
    before.values().stream().filter(r -> !next.containsValue(r)).forEach(Running::close);
  }

  @Override
  public Optional<EtcdObservation> latest(String topology) {
    return Optional.ofNullable(running.get(topology)).flatMap(r -> r.prober.latest());
  }

  @Override
  public Optional<String> duplicateOf(String topology) {
    return Optional.ofNullable(duplicates.get(topology));
  }

  @Override
  public StatusFactory factory(String topology) {
    Running watch = running.get(topology);
    return watch == null ? unwatched : watch.factory;
  }

  /**
   * One report for each resource, the oldest first. Without a resource, the only report says so.
   */
  public List<EtcdReport> reports() {
    List<EtcdReport> all = running.values().stream().map(r -> r.reporter.get()).toList();
    return all.isEmpty() ? List.of(noTopology.get()) : all;
  }

  /** The nodes whose member refused connections in the latest round. */
  public Set<String> refusing() {
    return running.values().stream()
        .flatMap(r -> r.prober.latest().stream())
        .flatMap(seen -> RefusingMembers.of(seen.view().latest(), seen.answers()).stream())
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<String> guarded() {
    return guardedWatch().map(EtcdWatch::topology);
  }

  /** The node that has the drain guard's permit. */
  public Optional<String> permit() {
    return guardedWatch().map(EtcdWatch::guard).map(GuardStatus::permit).map(Permit::node);
  }

  private Optional<EtcdWatch> guardedWatch() {
    return running.values().stream().map(r -> r.watch).filter(w -> w.guard() != null).findFirst();
  }

  @Override
  public void moveLeader(String topology, long from, long to) throws EtcdCallException {
    Running watch = running.get(topology);
    Optional<URI> leader = watch == null ? Optional.empty() : watch.prober.url(from);
    if (watch == null || leader.isEmpty()) {
      throw new EtcdCallException(Failure.UNREACHABLE, "the leader does not answer", null);
    }
    watch.client.moveLeader(leader.get(), to, MOVE_TIMEOUT);
  }

  public Exclusions exclusions() {
    return exclusions;
  }

  @Override
  public Runnable listen(Consumer<EtcdObservation> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public synchronized void close() {
    running.values().forEach(Running::close);
    running = Map.of();
  }

  private final class Running {
    private final EtcdClient client;
    private final EtcdProber prober;
    private final StatusFactory factory;
    private final PageReporter reporter;
    private final MeterRegistry metrics = new CompositeMeterRegistry().add(registry);
    private volatile EtcdWatch watch;
    private volatile ActionMemory actions = ActionMemory.NONE;
    private volatile Recovery recovery = Recovery.NONE;

    Running(EtcdWatch first) {
      watch = first;
      client = clients.apply(first);
      prober = new EtcdProber(this::targets, client, detour, clock, nanos, first.times());
      factory = new StatusFactory(clock, nanos, staleAfter, addresses, observer, this::advise);
      reporter =
          new PageReporter(prober::latest, factory, view -> SpacePlanner.plan(targets(), view));
      factory.disruptions().recorded(first.guard());
      prober.listen(factory::observed);
      prober.listen(seen -> actions = ActionMemory.next(actions, situation(seen, seen.time())));
      prober.listen(this::remember);
    }

    Running start() {
      metrics.config().commonTags("topology", watch.topology());
      prober.listen(EtcdMetrics.register(metrics, reporter));
      BackupMetrics backups = new BackupMetrics(metrics);
      prober.listen(_ -> backups.show(watch.backup()));
      var drains = new GuardMetrics(metrics);
      prober.listen(_ -> drains.show(watch.guard()));
      prober.listen(seen -> listeners.forEach(l -> l.accept(seen)));
      prober.listen(
          seen ->
              exclusions.observed(
                  seen.view().latest().nodes(), seen.answers(), watch.times().interval()));
      memory.take(watch).ifPresent(this::resume);
      prober.start();
      return this;
    }

    private void resume(EtcdMemory.Kept kept) {
      prober.resume(kept.membership(), kept.history());
      recovery = kept.recovery();
    }

    /** A node has one recovery file. It is that of the oldest resource for a stacked etcd. */
    private void remember(EtcdObservation seen) {
      EtcdTargets targets = targets();
      Recovery next = recovery.next(targets, seen.view(), pagePort, watch.backup());
      recovery = next;
      memory.observed(seen, watch, next);
      Optional<Running> oldest =
          running.values().stream().filter(r -> r.watch.targets().stacked()).findFirst();
      if (oldest.filter(this::equals).isPresent()) {
        RecoveryFile.of(observer, targets, seen.view(), next, pagePort, watch.backup())
            .ifPresent(memory::offer);
      }
    }

    private EtcdTargets targets() {
      return watch.targets().seenWith(apiReachable.getAsBoolean(), client.layout());
    }

    /**
     * Adds recommended actions and the recovery plan to a status. Every replica collects the data
     * for them, so a new leader can answer at once.
     */
    private EtcdTopologyStatus advise(EtcdObservation seen, EtcdTopologyStatus status) {
      ActionMemory known = actions;
      return status
          .withBackup(watch.backup(), status.conditions())
          .withAdvice(
              watch.recommend()
                  ? ActionPlanner.plan(situation(seen, clock.instant()), known)
                  : null,
              recovery.published(targets(), seen.view()).orElse(null));
    }

    private Situation situation(EtcdObservation seen, Instant at) {
      EtcdWatch now = watch;
      return new Situation(
          at,
          seen,
          targets(),
          Set.copyOf(now.cordoned()),
          now.paused(),
          now.times().hold(),
          now.backup() != null && now.backup().runningOn() != null);
    }

    /** Takes over new settings. Returns false if a new prober is needed for them. */
    boolean takes(EtcdWatch now) {
      EtcdWatch old = watch;
      if (!old.secret().equals(now.secret())
          || old.intervalSeconds() != now.intervalSeconds()
          || !now.asksAllOf(old.targets().endpoints())) {
        return false;
      }
      watch = now;
      factory.disruptions().recorded(now.guard());
      return true;
    }

    void close() {
      prober.close();
      client.close();
      metrics.clear();
      metrics.close();
    }
  }
}
