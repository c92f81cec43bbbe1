package dev.mainstay.operator.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.CertificateRefusals;
import dev.mainstay.operator.endpoint.observe.CertificateWatch;
import dev.mainstay.operator.endpoint.observe.ComponentClient;
import dev.mainstay.operator.endpoint.observe.ComponentWatch;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.Fetcher;
import dev.mainstay.operator.endpoint.observe.PeerTransitions;
import dev.mainstay.operator.endpoint.observe.TokenWatch;
import dev.mainstay.operator.endpoint.report.EndpointTraffic;
import dev.mainstay.operator.endpoint.report.FaultTolerance;
import dev.mainstay.operator.etcd.client.GrpcEtcdClient;
import dev.mainstay.operator.etcd.client.MetricsPort;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.monitor.EtcdMonitors;
import dev.mainstay.operator.etcd.monitor.MonitorDependencies;
import dev.mainstay.operator.etcd.monitor.StateFile;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileProblems;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileWriter;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import dev.mainstay.operator.etcd.repair.io.RepairJournal;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.PeriodicTask;
import dev.mainstay.operator.pool.KnownPools;
import dev.mainstay.operator.pool.PoolDependencies;
import dev.mainstay.operator.pool.PoolMetrics;
import dev.mainstay.operator.pool.cluster.Agents;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.runtime.api.Targets;
import dev.mainstay.operator.runtime.config.CertificateFiles;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.status.CertificateDate;
import dev.mainstay.operator.status.CertificateDates;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of a replica that observe. They run as long as the process, also without the API. */
final class Probes implements AutoCloseable {
  private static final Duration STALE_AFTER = Duration.ofMinutes(3);
  private static final Duration CERTIFICATE_ROUND = Duration.ofSeconds(5);
  private static final Duration TOKEN_ROUND = Duration.ofSeconds(2);
  private static final Duration COMPONENT_ROUND = Duration.ofSeconds(2);

  final LongSupplier nanos;
  final Pace pace;
  final Clock clock = Clock.systemUTC();
  final ObjectMapper json =
      new ObjectMapper()
          .registerModule(new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
  final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  final Targets targets;
  final EndpointObserver observer;
  final EndpointTraffic traffic;
  final PeerTransitions peers;
  final BackgroundLookups lookups;
  private final CertificateWatch certificates;
  private final CertificateRefusals refusals;
  private final PeriodicTask certificateReads;
  final ComponentWatch components;
  private final PeriodicTask componentChecks;
  private final TokenWatch tokens;
  final MetricsPort etcdMetrics;
  final NoSpaceRecoveryNotes cures;
  final EtcdMonitors etcd;
  final Supplier<String> recoveryFileProblem;
  final Supplier<String> recoveryProblems;
  final RecoveryFileProblems recoveryFiles;
  final Optional<PoolDependencies> pools;
  final KnownPools knownPools;
  final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /** {@code clusterCa}: the file with the API servers' CA; null outside a cluster. */
  Probes(
      Settings settings,
      LongSupplier nanos,
      Pace pace,
      BooleanSupplier apiReachable,
      Supplier<@Nullable String> clusterCa,
      TokenWatch tokens) {
    this.nanos = nanos;
    this.pace = pace;
    this.tokens = tokens;
    targets = new Targets(settings.stateDir(), json);
    var fetcher = new Fetcher(json, () -> targets.token().token(), nanos, Fetcher.TIMEOUT);
    observer = new EndpointObserver(settings.node(), threads, fetcher, clock, nanos);
    traffic = new EndpointTraffic(observer, clock);
    peers =
        new PeerTransitions(
            fetcher,
            clock,
            threads,
            settings.hostAddress().socket(settings.httpPort()),
            observer::changed);
    Supplier<CertificateFiles> files =
        () -> new CertificateFiles(settings, clusterCa.get(), etcdSecrets());
    certificates =
        new CertificateWatch(
            settings.apiPort(), served -> withNodeFiles(files.get().dates(served)), nanos);
    refusals =
        new CertificateRefusals(certificates, observer, () -> files.get().clusterAuthorities());
    components =
        new ComponentWatch(
            settings.node(),
            new ComponentClient(
                settings.componentPorts(),
                settings.hostAddress(),
                fetcher,
                settings.httpPort(),
                threads),
            nanos);
    lookups =
        new BackgroundLookups(
            threads, nanos, certificates, components::health, tokens::line, observer::changed);
    etcdMetrics =
        new MetricsPort(
            settings.etcdMetricsPort(),
            settings.httpPort(),
            () -> targets.token().token(),
            threads,
            MetricsPort.TIMEOUT);
    var recoveryFile = new RecoveryFileWriter(settings.stateDir(), threads);
    recoveryFileProblem = () -> recoveryFile.problem(settings.recoveryReport()) + "\n";
    recoveryProblems = () -> recoveryFile.problems(settings.recoveryReport());
    recoveryFiles =
        new RecoveryFileProblems(
            node ->
                IpAddress.parse(node.address())
                    .flatMap(
                        at ->
                            fetcher
                                .text(at, settings.httpPort(), RecoveryFileProblems.PATH)
                                .or(
                                    () ->
                                        fetcher.text(
                                            at,
                                            settings.httpPort(),
                                            RecoveryFileProblems.CAUSE_PATH))),
            threads,
            nanos);
    cures =
        new NoSpaceRecoveryNotes(
            settings.stateDir(),
            json,
            address ->
                IpAddress.parse(address)
                    .flatMap(
                        at -> fetcher.text(at, settings.httpPort(), NoSpaceRecoveryNotes.PATH)));
    etcd =
        new EtcdMonitors(
            new MonitorDependencies(
                watch -> new GrpcEtcdClient(settings.etcdCredentials(watch.secret())),
                etcdMetrics,
                apiReachable,
                clock,
                nanos,
                STALE_AFTER,
                settings.node(),
                registry,
                new FaultTolerance(observer, clock),
                components::health,
                new StateFile(settings.stateDir(), json, threads),
                recoveryFile,
                settings.httpPort(),
                new RepairJournal(registry),
                cures,
                settings.maintenance()));
    var agents = new Agents(() -> targets.token().token(), threads, nanos);
    knownPools = new KnownPools(agents);
    pools =
        settings
            .pools()
            .map(
                on ->
                    new PoolDependencies(
                        on, agents, new PoolMetrics(registry), json, clock, nanos, pace));
    certificateReads =
        new PeriodicTask("certificates", pace.of(CERTIFICATE_ROUND), this::readCertificates);
    componentChecks =
        new PeriodicTask(
            "components", Duration.ZERO, () -> pace.of(COMPONENT_ROUND), this::checkComponents);
  }

  /** The nodes of etcd count too, because the drain guard also works without an endpoint. */
  private void checkComponents() {
    Map<String, IpAddress> nodes = apiServers();
    targets.etcdNodes().forEach(nodes::putIfAbsent);
    if (components.refresh(nodes)) {
      observer.endpoints().forEach(observer::changed);
    }
  }

  /** Only the leader asks, because only the status shows the result. */
  PeriodicTask checkTokens(BooleanSupplier leading) {
    return new PeriodicTask(
        "tokens",
        pace.of(TOKEN_ROUND),
        () -> {
          if (tokens.refresh(leading.getAsBoolean() ? apiServers() : Map.of())) {
            observer.endpoints().forEach(observer::changed);
          }
        });
  }

  CertificateDates certificateDates() {
    return certificates.dates(apiServers().keySet());
  }

  private void readCertificates() {
    // The agents ask the replica of their node, which must not lag behind the status.
    if (targets.certificateRefused()) {
      certificates.leaderHasFoundAFlaw();
    }
    certificates.refresh(apiServers(), clock.instant());
    refusals.refresh(targets.endpoints(), clock.instant());
  }

  private Map<String, IpAddress> apiServers() {
    Map<String, IpAddress> byNode = new HashMap<>();
    targets.endpoints().forEach(endpoint -> endpoint.nodes().forEach(byNode::putIfAbsent));
    return byNode;
  }

  private List<String> etcdSecrets() {
    return targets.etcd().stream().map(MonitorConfig::secret).toList();
  }

  /** Several informers call this, and an older permit must not overwrite a newer one. */
  synchronized void watchTargets() {
    observer.watch(targets.endpoints());
    etcd.update(targets.etcd());
    traffic.recorded(etcd.guardStatus());
  }

  @Override
  public void close() {
    certificateReads.close();
    componentChecks.close();
    etcd.close();
    etcdMetrics.close();
    observer.close();
  }

  private List<CertificateDate> withNodeFiles(List<CertificateDate> own) {
    return Stream.concat(own.stream(), etcd.nodeCertificates().stream()).toList();
  }
}
