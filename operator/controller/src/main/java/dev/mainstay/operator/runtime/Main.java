package dev.mainstay.operator.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.mainstay.operator.endpoint.ControlPlaneEndpointReconciler.EndpointDependencies;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.Fetcher;
import dev.mainstay.operator.endpoint.observe.PeerTransitions;
import dev.mainstay.operator.endpoint.observe.Surroundings;
import dev.mainstay.operator.endpoint.report.EndpointMetrics;
import dev.mainstay.operator.endpoint.report.FaultTolerance;
import dev.mainstay.operator.etcd.Backups;
import dev.mainstay.operator.etcd.EtcdMemory;
import dev.mainstay.operator.etcd.EtcdTopologyReconciler;
import dev.mainstay.operator.etcd.EtcdWatches;
import dev.mainstay.operator.etcd.KubeBackupPods;
import dev.mainstay.operator.etcd.RecoveryFileProblems;
import dev.mainstay.operator.etcd.client.GrpcEtcdClient;
import dev.mainstay.operator.etcd.client.MetricsPort;
import dev.mainstay.operator.kube.KubeEventRecorder;
import dev.mainstay.operator.kube.KubeJson;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.pool.KnownPools;
import dev.mainstay.operator.pool.PoolDependencies;
import dev.mainstay.operator.pool.PoolLoop;
import dev.mainstay.operator.pool.PoolMetrics;
import dev.mainstay.operator.pool.cluster.Agents;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import dev.mainstay.operator.token.TokenSecret;
import dev.mainstay.operator.web.HtmlPage;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of the operator. Probes and pages run from the start of the process to its end.
 * Everything that needs an API server is started and stopped in between.
 */
public final class Main {
  private static final Logger LOG = LoggerFactory.getLogger(Main.class);
  private static final Duration STALE_AFTER = Duration.ofMinutes(3);
  private static final Duration SHUTDOWN = Duration.ofSeconds(8);
  private static final Duration LAST_WRITES = Duration.ofSeconds(5);

  private final Settings settings;
  private final Supplier<Config> api;
  private final LongSupplier nanos;
  private final Clock clock = Clock.systemUTC();
  private final ObjectMapper json =
      new ObjectMapper()
          .registerModule(new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
  private final KubeJson kubeJson = new KubeJson();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Targets targets;
  private final EndpointObserver observer;
  private final PeerTransitions peers;
  private final Surroundings surroundings;
  private final MetricsPort etcdMetrics;
  private final EtcdWatches etcd;
  private final Supplier<String> recoveryFileProblem;
  private final RecoveryFileProblems recoveryFiles;
  private final Optional<PoolDependencies> pools;
  private final KnownPools knownPools;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Metrics reconcileMetrics = ReconcileMetrics.of(registry);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean ending;
  private final Readiness readiness =
      new Readiness(
          () -> clock.millis() - ManagementFactory.getRuntimeMXBean().getStartTime(), registry);
  private volatile @Nullable Session session;

  /**
   * Creates a replica.
   *
   * @param api says how to reach the API server; it is asked again for each session
   * @param nanos monotonic nanoseconds. The leader election does not use them
   */
  Main(Settings settings, Supplier<Config> api, LongSupplier nanos) {
    this.settings = settings;
    this.api = api;
    this.nanos = nanos;
    targets = new Targets(settings.stateDir(), json);
    var fetcher = new Fetcher(json, () -> targets.token().token(), nanos);
    observer = new EndpointObserver(settings.node(), threads, fetcher, clock, nanos);
    peers =
        new PeerTransitions(
            fetcher,
            clock,
            threads,
            settings.hostAddress().socket(settings.httpPort()),
            observer::changed);
    surroundings = new Surroundings(threads, nanos, observer::changed);
    etcdMetrics =
        new MetricsPort(
            settings.etcdMetricsPort(),
            settings.httpPort(),
            () -> targets.token().token(),
            threads);
    var memory = new EtcdMemory(settings.stateDir(), json, threads);
    recoveryFileProblem = () -> memory.recoveryFileProblem(settings.recoveryReport()) + "\n";
    recoveryFiles =
        new RecoveryFileProblems(
            node ->
                IpAddress.parse(node.address())
                    .flatMap(
                        at -> fetcher.text(at, settings.httpPort(), RecoveryFileProblems.PATH)),
            threads,
            nanos);
    etcd =
        new EtcdWatches(
            watch -> new GrpcEtcdClient(settings.etcdCredentials(watch.secret())),
            etcdMetrics,
            () -> session != null,
            clock,
            nanos,
            STALE_AFTER,
            settings.node(),
            registry,
            new FaultTolerance(observer, clock),
            memory,
            settings.httpPort());
    var agents = new Agents(() -> targets.token().token(), threads, nanos);
    knownPools = new KnownPools(agents);
    pools =
        settings
            .pools()
            .map(
                on ->
                    new PoolDependencies(
                        on, agents, new PoolMetrics(registry), json, clock, nanos));
  }

  /** Exits with status 2 if an environment variable is missing or malformed. */
  public static void main(String[] args) throws IOException, InterruptedException {
    AotCache.complaint().ifPresent(LOG::warn);
    Settings settings;
    try {
      settings = Settings.from(System.getenv());
    } catch (IllegalArgumentException e) {
      LOG.error(e.getMessage());
      System.exit(2);
      return;
    }
    var replica = new Main(settings, () -> Config.autoConfigure(null), System::nanoTime);
    Runtime.getRuntime().addShutdownHook(new Thread(replica::shutdown, "shutdown"));
    Thread.ofVirtual().name("heap").start(new Heap(replica.observer::calm)::watch);
    replica.run();
  }

  /** Returns after {@link #shutdown} was called. */
  void run() throws IOException, InterruptedException {
    boolean known = targets.load();
    watchTargets();
    try (HttpPages pages = pages()) {
      if (known) {
        readiness.reached();
      }
      while (!ending) {
        session();
        Thread.sleep(500);
      }
    } finally {
      ended.countDown();
    }
  }

  private void watchTargets() {
    observer.watch(targets.endpoints());
    etcd.update(targets.etcd());
  }

  /** Runs one API session: finds a server, and returns when it is lost. */
  private void session() throws InterruptedException {
    var servers =
        new ApiServers(
            api.get(),
            () -> ApiServers.inOrder(nodeAddresses().values()),
            this::excludedAddresses,
            settings.apiPort(),
            threads,
            kubeJson);
    Optional<KubernetesClient> client = servers.connect();
    if (client.isEmpty()) {
      return;
    }
    try (Session open =
        new Session(
            client.get(), settings, threads, targets, this::watchTargets, this::reconcilers)) {
      session = open;
      if (pools.isPresent()) {
        knownPools.watch(client.get());
      }
      readiness.reached();
      String server = client.get().getMasterUrl().toString();
      open.watch(() -> ending || servers.isExcluded(server));
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("error", e.toString()).log("API session broke off");
    } finally {
      session = null;
      knownPools.stop();
    }
  }

  private Reconcilers reconcilers(KubernetesClient client, Nodes nodes) {
    var events = new KubeEventRecorder(client, settings.pod(), clock);
    return new Reconcilers(
        client,
        new EndpointDependencies(
            client,
            nodes,
            settings.namespace(),
            settings.apiPort(),
            settings.httpPort(),
            settings.images(),
            settings.pullSecrets(),
            settings.seLinuxType(),
            new ClusterCa(client.getConfiguration().getCaCertFile()),
            settings::layout,
            observer,
            peers,
            surroundings,
            events,
            json,
            clock,
            nanos),
        new EtcdTopologyReconciler(
            etcd,
            new Backups(
                settings.backup(),
                settings.pullSecrets(),
                new KubeBackupPods(client, settings.namespace()),
                nodes::all,
                settings::layout,
                events,
                json,
                clock),
            recoveryFiles::message,
            events,
            clock),
        new TokenSecret(client, settings.namespace(), clock),
        new Definitions(client, events, json, pools.isPresent()),
        () -> pools.map(on -> new PoolLoop(on, client, nodes, events)),
        reconcileMetrics);
  }

  private HttpPages pages() throws IOException {
    var endpointMetrics = new EndpointMetrics(observer, surroundings::expiries, clock, registry);
    var conditionMetrics = new ConditionMetrics(registry);
    ReplicaMetrics.register(registry, this::leading, () -> session != null);
    var reports =
        new ReplicaReports(
            settings.node(),
            clock,
            observer,
            targets,
            etcd,
            knownPools,
            () -> session != null,
            this::leading);
    return new HttpPages(
            new InetSocketAddress(settings.httpPort()),
            threads,
            json,
            targets::token,
            settings.namespace())
        .check("/healthz", () -> true)
        .check("/readyz", readiness::ever)
        .open(ExcludedNodes.PATH, () -> etcd.exclusions().current().map(ExcludedNodes::page))
        .text(
            "/metrics",
            () -> {
              endpointMetrics.refresh();
              Session open = session;
              conditionMetrics.refresh(
                  open == null ? List.of() : open.inventory().endpoints(),
                  open == null ? List.of() : open.inventory().topologies(),
                  open == null ? List.of() : knownPools.all());
              return registry.scrape();
            })
        .text(MetricsPort.PATH, etcdMetrics::excerpt)
        .text(RecoveryFileProblems.PATH, recoveryFileProblem)
        .text(RestoreScript.PAGE, RestoreScript::text)
        .json("/observations", reports::observations)
        .report(
            "/status",
            reports::status,
            () -> reports.page().text(),
            () -> HtmlPage.of(reports.page().view()));
  }

  private boolean leading() {
    Session open = session;
    return open != null && open.leading();
  }

  /** By name, this node first. */
  private Map<String, List<IpAddress>> nodeAddresses() {
    Map<String, List<IpAddress>> addresses = new LinkedHashMap<>();
    addresses.put(settings.node(), settings.hostAddresses());
    targets.nodeAddresses().forEach(addresses::putIfAbsent);
    return addresses;
  }

  private Set<IpAddress> excludedAddresses() {
    Map<String, List<IpAddress>> addresses = nodeAddresses();
    addresses.keySet().retainAll(etcd.exclusions().current().orElse(ExcludedNodes.NONE).names());
    return addresses.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }

  /**
   * Waits until the lease is released, so that the next leader need not wait until it expires, and
   * then for the threads that still write files.
   */
  void shutdown() {
    ending = true;
    try {
      boolean released = ended.await(SHUTDOWN.toMillis(), TimeUnit.MILLISECONDS);
      etcd.close();
      etcdMetrics.close();
      observer.close();
      threads.shutdownNow();
      if (!threads.awaitTermination(LAST_WRITES.toMillis(), TimeUnit.MILLISECONDS) || !released) {
        LOG.warn("not everything stopped in time");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
