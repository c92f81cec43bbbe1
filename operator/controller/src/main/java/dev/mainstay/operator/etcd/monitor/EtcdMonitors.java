package dev.mainstay.operator.etcd.monitor;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.backup.NodeCertificates;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.drain.io.DrainClient;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.RefusingMembers;
import dev.mainstay.operator.etcd.repair.io.RepairClient;
import dev.mainstay.operator.etcd.repair.io.RepairJournal;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.etcd.report.PageReporter;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.status.CertificateDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs a prober for each EtcdTopology, with a report and metrics. None of them needs the Kubernetes
 * API. Thread-safe.
 */
public final class EtcdMonitors implements EtcdSource, DrainClient, RepairClient, AutoCloseable {
  private final MonitorDependencies with;
  private final Exclusions exclusions;
  private final StatusFactory unwatched;
  private final PageReporter noTopology;
  private final List<Consumer<EtcdObservation>> listeners = new CopyOnWriteArrayList<>();
  private volatile Map<String, EtcdMonitor> running = Map.of();
  private volatile Map<String, String> duplicates = Map.of();

  /** Creates an instance that watches nothing yet. */
  public EtcdMonitors(MonitorDependencies with) {
    this.with = with;
    this.exclusions = new Exclusions(with.nanos());
    this.unwatched =
        new StatusFactory(
            with.clock(),
            with.nanos(),
            with.staleAfter(),
            with.addresses(),
            with.components(),
            with.observer(),
            (_, status) -> status);
    this.noTopology = new PageReporter(Optional::empty, unwatched, view -> Optional.empty());
  }

  /**
   * Starts and stops probers until exactly the wanted clusters are watched. {@code wanted} begins
   * with the oldest resource.
   */
  public synchronized void update(List<MonitorConfig> wanted) {
    Map<String, String> repeated = new LinkedHashMap<>();
    List<MonitorConfig> distinct = new ArrayList<>();
    for (MonitorConfig watch : wanted) {
      distinct.stream()
          .filter(watch::sameServers)
          .findFirst()
          .ifPresentOrElse(
              first -> repeated.put(watch.topology(), first.topology()), () -> distinct.add(watch));
    }
    Map<String, EtcdMonitor> before = running;
    Map<String, EtcdMonitor> next = new LinkedHashMap<>();
    for (MonitorConfig watch : distinct) {
      EtcdMonitor known = before.get(watch.topology());
      next.put(watch.topology(), known != null && known.takes(watch) ? known : start(watch));
    }
    duplicates = Map.copyOf(repeated);
    running = next;
    before.values().stream().filter(r -> !next.containsValue(r)).forEach(EtcdMonitor::close);
  }

  private EtcdMonitor start(MonitorConfig watch) {
    var started = new EtcdMonitor(watch, with, this::hasRecoveryFile);
    started.start(
        seen -> {
          listeners.forEach(l -> l.accept(seen));
          exclusions.observed(
              seen.view().latest().nodes(), seen.answers(), watch.times().interval());
        });
    return started;
  }

  /** A node has one recovery file. It is that of the oldest resource for a stacked etcd. */
  private boolean hasRecoveryFile(EtcdMonitor etcd) {
    return running.values().stream()
        .filter(r -> r.watch().targets().stacked())
        .limit(1)
        .anyMatch(etcd::equals);
  }

  @Override
  public Optional<EtcdObservation> latest(String topology) {
    return Optional.ofNullable(running.get(topology)).flatMap(EtcdMonitor::latest);
  }

  @Override
  public Optional<String> duplicateOf(String topology) {
    return Optional.ofNullable(duplicates.get(topology));
  }

  @Override
  public StatusFactory factory(String topology) {
    EtcdMonitor watch = running.get(topology);
    return watch == null ? unwatched : watch.factory();
  }

  /**
   * One report for each resource, the oldest first. Without a resource, the only report says so.
   */
  public List<EtcdReport> reports() {
    List<EtcdReport> all = running.values().stream().map(EtcdMonitor::report).toList();
    return all.isEmpty() ? List.of(noTopology.get()) : all;
  }

  /** The certificates in the nodes' files, as the backup pods have last seen them. */
  public List<CertificateDate> nodeCertificates() {
    return running.values().stream()
        .map(r -> NodeCertificates.dates(r.watch().backup()))
        .filter(dates -> !dates.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** The nodes whose member refused connections in the latest round. */
  public Set<String> refusing() {
    return running.values().stream()
        .flatMap(r -> r.latest().stream())
        .flatMap(seen -> RefusingMembers.of(seen.view().latest(), seen.answers()).stream())
        .collect(Collectors.toSet());
  }

  /** The nodes whose member is a follower with a slow disk. */
  public Set<String> slowFollowers() {
    return running.values().stream()
        .flatMap(r -> r.slowFollower().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<String> guarded() {
    return guardedWatch().map(MonitorConfig::topology);
  }

  @Override
  public Disruptions disruptions(String topology) {
    return factory(topology).disruptions();
  }

  /** The drain guard's state in the resource. */
  public Optional<GuardStatus> guardStatus() {
    return guardedWatch().map(MonitorConfig::guard);
  }

  /** The oldest resource that asks for the guard, or else the oldest that has it by default. */
  private Optional<MonitorConfig> guardedWatch() {
    return running.values().stream()
        .map(EtcdMonitor::watch)
        .filter(w -> w.guard() != null)
        .min(Comparator.comparing(w -> !w.guardAsked()));
  }

  @Override
  public void moveLeader(String topology, long from, long to) throws EtcdCallException {
    watched(topology).moveLeader(from, to);
  }

  @Override
  public void removeMember(String topology, long through, long member) throws EtcdCallException {
    watched(topology).removeMember(through, member);
  }

  private EtcdMonitor watched(String topology) throws EtcdCallException {
    EtcdMonitor watch = running.get(topology);
    if (watch == null) {
      throw new EtcdCallException(Failure.UNREACHABLE, "the leader does not answer", null);
    }
    return watch;
  }

  @Override
  public Optional<Rounds> rounds(String topology) {
    return Optional.ofNullable(running.get(topology)).flatMap(EtcdMonitor::rounds);
  }

  @Override
  public RepairJournal journal() {
    return with.journal();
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
    running.values().forEach(EtcdMonitor::close);
    running = Map.of();
  }
}
