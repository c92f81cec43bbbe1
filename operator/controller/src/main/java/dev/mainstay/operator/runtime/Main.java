package dev.mainstay.operator.runtime;

import dev.mainstay.operator.endpoint.observe.TokenWatch;
import dev.mainstay.operator.kube.KubeEventRecorder;
import dev.mainstay.operator.kube.KubeJson;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.PeriodicTask;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.runtime.Ipv6Restart;
import dev.mainstay.operator.runtime.api.ApiServers;
import dev.mainstay.operator.runtime.api.DirectServerSearch;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.runtime.election.LeaderWatch;
import dev.mainstay.operator.runtime.election.LeaseTimes;
import dev.mainstay.operator.runtime.jvm.AotCache;
import dev.mainstay.operator.runtime.jvm.Heap;
import dev.mainstay.operator.runtime.pages.HttpPages;
import dev.mainstay.operator.runtime.pages.Readiness;
import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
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
  private static final Duration SHUTDOWN = Duration.ofSeconds(8);
  private static final Duration LAST_WRITES = Duration.ofSeconds(5);
  private static final Duration JOURNAL_PAUSE = Duration.ofSeconds(1);

  private final Settings settings;
  private final LeaseTimes leaseTimes;
  private final Supplier<Config> api;
  private final KubeJson kubeJson = new KubeJson();
  private final Probes probes;
  private final LeaderParts leader;
  private final LeaderWatch leaderWatch;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean ending;
  private final Readiness readiness;
  private volatile @Nullable Session session;

  /**
   * Creates a replica.
   *
   * @param api says how to reach the API server; it is asked again for each session
   * @param nanos monotonic nanoseconds. The leader election has its own
   */
  Main(
      Settings settings,
      Supplier<Config> api,
      LongSupplier nanos,
      Pace pace,
      LeaseTimes leaseTimes) {
    this.settings = settings;
    this.leaseTimes = leaseTimes;
    this.api = api;
    var tokens = new TokenWatch(server -> servers().tryToken(server), nanos);
    probes =
        new Probes(
            settings, nanos, pace, () -> session != null, () -> api.get().getCaCertFile(), tokens);
    leader = new LeaderParts(settings, probes);
    leaderWatch = new LeaderWatch(settings, probes.clock, nanos);
    readiness =
        new Readiness(
            () -> probes.clock.millis() - ManagementFactory.getRuntimeMXBean().getStartTime(),
            probes.registry);
  }

  /** Exits with status 2 if an environment variable is missing or malformed. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Ipv6Restart.watch(
        reason -> {
          LOG.info(reason);
          System.exit(0);
        });
    AotCache.complaint().ifPresent(LOG::warn);
    Settings settings;
    try {
      settings = Settings.from(System.getenv());
    } catch (IllegalArgumentException e) {
      LOG.error(e.getMessage());
      System.exit(2);
      return;
    }
    var replica =
        new Main(
            settings,
            () -> Config.autoConfigure(null),
            System::nanoTime,
            Pace.DEFAULT,
            LeaseTimes.DEFAULT);
    Runtime.getRuntime().addShutdownHook(new Thread(replica::shutdown, "shutdown"));
    Thread.ofVirtual().name("heap").start(new Heap(replica.probes.observer::calm)::watch);
    replica.run();
  }

  /** Returns after {@link #shutdown} was called. */
  void run() throws IOException, InterruptedException {
    boolean known = probes.targets.load();
    if (known) {
      probes.watchTargets();
    }
    try (var _ = leaderWatch.start(this::servers, this::leading, probes.pace);
        var _ = probes.checkTokens(this::leading);
        HttpPages pages = new ReplicaPages(settings, probes, readiness, () -> session).serve()) {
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

  /** Runs one API session: finds a server, and returns when it is lost. */
  private void session() throws IOException, InterruptedException {
    ApiServers servers = servers();
    Optional<KubernetesClient> client = servers.connect();
    if (client.isEmpty()) {
      return;
    }
    try (Session open =
            new Session(
                client.get(),
                settings,
                leaseTimes,
                probes.threads,
                probes.targets,
                probes::watchTargets,
                leaderWatch,
                leader::start);
        Closeable _ = publishRepairs(client.get())) {
      session = open;
      if (probes.pools.isPresent()) {
        probes.knownPools.watch(client.get());
      }
      readiness.reached();
      String server = client.get().getMasterUrl().toString();
      try (var direct = new DirectServerSearch(servers, server, DirectServerSearch.FIRST_PAUSE)) {
        open.watch(() -> ending || servers.isExcluded(server) || direct.found());
      }
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("API session interrupted");
    } finally {
      session = null;
      probes.knownPools.stop();
      client.get().close();
    }
  }

  /** At the end a write gets some time, because its Event would not be tried again. */
  private Closeable publishRepairs(KubernetesClient client) {
    var events = new KubeEventRecorder(client, settings.pod(), probes.clock);
    Runnable publish = () -> probes.etcd.journal().publish(client, events);
    var task = new PeriodicTask("repair journal", JOURNAL_PAUSE, publish);
    return () -> task.close(JOURNAL_PAUSE);
  }

  private ApiServers servers() {
    return new ApiServers(
        api.get(),
        () -> ApiServers.inOrder(nodeAddresses().values()),
        this::excludedAddresses,
        settings.apiPort(),
        probes.threads,
        kubeJson);
  }

  private boolean leading() {
    Session open = session;
    return open != null && open.leading();
  }

  /** By name, this node first. */
  private Map<String, List<IpAddress>> nodeAddresses() {
    Map<String, List<IpAddress>> addresses = new LinkedHashMap<>();
    addresses.put(settings.node(), settings.hostAddresses());
    probes.targets.nodeAddresses().forEach(addresses::putIfAbsent);
    return addresses;
  }

  private Set<IpAddress> excludedAddresses() {
    Map<String, List<IpAddress>> addresses = nodeAddresses();
    addresses
        .keySet()
        .retainAll(probes.etcd.exclusions().current().orElse(ExcludedNodes.NONE).names());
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
      probes.close();
      probes.threads.shutdownNow();
      if (!probes.threads.awaitTermination(LAST_WRITES.toMillis(), TimeUnit.MILLISECONDS)
          || !released) {
        LOG.warn("shutdown timed out");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
