package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.operator.etcd.client.FakeEtcd;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.runtime.api.Targets;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.runtime.election.LeaseTimes;
import dev.mainstay.operator.training.ObjectStore;
import dev.mainstay.operator.training.Refusal;
import dev.mainstay.operator.training.StandInCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The whole operator, as its process starts it, beside a cluster of fakes with one
 * ControlPlaneEndpoint and one EtcdTopology, both named {@code main}.
 *
 * <p>Tests see only what the API server has, and what a restart would find. This class alone knows
 * how the operator is started, so a refactoring changes this class and no test. What it cannot
 * show: schema, defaulting, RBAC, field ownership, garbage collection, a kubelet, VRRP.
 */
final class OperatorLoop implements AutoCloseable {
  static final String ENDPOINTS = "/apis/mainstay.dev/v1alpha1/controlplaneendpoints";
  static final String TOPOLOGIES = "/apis/mainstay.dev/v1alpha1/etcdtopologies";
  static final String CONFIG_MAPS = "/api/v1/namespaces/mainstay-system/configmaps";
  static final String DAEMON_SETS = "/apis/apps/v1/namespaces/mainstay-system/daemonsets";
  static final String PODS = "/api/v1/namespaces/mainstay-system/pods";
  static final String SECRETS = "/api/v1/namespaces/mainstay-system/secrets";
  private static final String EVENTS = "/api/v1/namespaces/default/events";

  /** Everything takes seconds, unless the machine has no free CPU time. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** Longer than a test, so that a busy machine does not end it. */
  private static final Duration LEASE = Duration.ofHours(1);

  private static final Pace PACE = new Pace(Duration.ofSeconds(1));

  private final StandInCluster cluster;
  private final List<Map.Entry<String, JsonNode>> history = new CopyOnWriteArrayList<>();
  private final AtomicLong skipped = new AtomicLong();
  private final AtomicLong leaseSkipped = new AtomicLong();
  private final ConnectionPool pages = new ConnectionPool(System::nanoTime);
  private Settings settings;
  private Main operator;
  private Thread thread;

  /** {@code folder} takes the operator's files. */
  OperatorLoop(Path folder) throws Exception {
    cluster = new StandInCluster(folder);
    cluster
        .objects()
        .watch((collection, event) -> history.add(Map.entry(collection, event.get("object"))));
    install(Map.of());
  }

  private void install(Map<String, String> changes) {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.putAll(changes);
    Config api =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://127.0.0.1:" + environment.get("KUBERNETES_SERVICE_PORT") + "/")
            .withCaCertFile(environment.get("KUBERNETES_CERTS_CA_FILE"))
            .build();
    settings = Settings.from(environment);
    var leaseTimes =
        new LeaseTimes(
            LEASE,
            LEASE.dividedBy(2),
            Duration.ofMillis(250),
            LeaseTimes.DEFAULT.fresh(),
            LEASE.multipliedBy(2),
            () -> System.nanoTime() + leaseSkipped.get());
    operator =
        new Main(settings, () -> api, () -> System.nanoTime() + skipped.get(), PACE, leaseTimes);
    thread = new Thread(this::run, "operator");
  }

  void start() {
    thread.start();
  }

  /** Starts with these environment variables in place of the usual ones. */
  void start(Map<String, String> changes) {
    install(changes);
    start();
  }

  /** Starts another operator, with these environment variables in place of the usual ones. */
  void restart(Map<String, String> changes) {
    stop();
    start(changes);
  }

  @Override
  public void close() throws Exception {
    stop();
    cluster.close();
  }

  private void stop() {
    thread.interrupt(); // it sleeps most of the time, and would look only then whether to end
    operator.shutdown();
  }

  /** See {@link StandInCluster#editReports}. */
  void editReports(Consumer<ObjectNode> change) {
    cluster.editReports(change);
  }

  private void run() {
    try {
      operator.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new IllegalStateException("the operator did not start", e);
    }
  }

  /** What the API server has; a test writes there as a user would. */
  ObjectStore objects() {
    return cluster.objects();
  }

  /** The operator's metrics page; empty text if it does not answer. */
  String metrics() {
    var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.httpPort());
    return pages.page(server, "/metrics", "", Duration.ofSeconds(10)).orElse("");
  }

  int apiPort() {
    return settings.apiPort();
  }

  FakeEtcd etcd() {
    return cluster.etcd();
  }

  /** What a replica would know if it started now, without an API server. */
  Targets keptTargets() {
    var kept = new Targets(settings.stateDir(), new ObjectMapper().findAndRegisterModules());
    var _ = kept.load();
    return kept;
  }

  /** See {@link StandInCluster#refuse}. */
  Refusal refuse(int times, String method, String resources, int status) {
    return cluster.refuse(times, method, resources, status);
  }

  /** Waits for a condition of a resource named {@code main}; {@code wanted}: status and reason. */
  void awaitCondition(String collection, String type, String wanted) {
    eventually(() -> assertThat(conditions(collection)).containsEntry(type, wanted));
  }

  /** Repeats the assertion until it holds. */
  void eventually(Runnable assertion) {
    await().atMost(LIMIT).pollInterval(Duration.ofMillis(100)).untilAsserted(assertion::run);
  }

  /**
   * Repeats the assertion until it holds, and meanwhile advances the operator's monotonic clock by
   * {@code time} each second. Once would not be enough, because a test cannot see when the operator
   * begins to measure. The wall clock stays real, so the nodes' reports stay fresh.
   */
  void skip(Duration time, Runnable assertion) {
    long before = skipped.get();
    long start = System.nanoTime();
    eventually(
        () -> {
          long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
          skipped.set(before + time.multipliedBy(seconds).toNanos());
          assertion.run();
        });
  }

  /** Lets the time pass in which the leader must renew its Lease. */
  void skipLease() {
    leaseSkipped.addAndGet(LEASE.toNanos());
  }

  /** Status and reason by type, of the resource named {@code main}. */
  Map<String, String> conditions(String collection) {
    return objects().get(collection, "main").map(OperatorLoop::conditions).orElse(Map.of());
  }

  /** Status and reason by type. */
  static Map<String, String> conditions(JsonNode resource) {
    Map<String, String> conditions = new LinkedHashMap<>();
    resource
        .at("/status/conditions")
        .forEach(
            c ->
                conditions.put(
                    c.path("type").asText(),
                    c.path("status").asText() + " " + c.path("reason").asText()));
    return conditions;
  }

  List<String> names(String collection) {
    return objects().list(collection).stream()
        .map(object -> object.at("/metadata/name").asText())
        .sorted()
        .toList();
  }

  /** Every version of an object that the API server has had since the cluster was made. */
  List<JsonNode> versions(String collection, String name) {
    return history.stream()
        .filter(change -> change.getKey().equals(collection))
        .map(Map.Entry::getValue)
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .toList();
  }

  /** What the operator made for the endpoint, with the version of each object. */
  List<JsonNode> dataPlane() {
    List<JsonNode> all = new ArrayList<>();
    List.of(DAEMON_SETS, CONFIG_MAPS, PODS).forEach(c -> all.addAll(objects().list(c)));
    return all;
  }

  /** Type, kind and reason of each Event. */
  List<String> events() {
    return objects().list(EVENTS).stream()
        .map(
            event ->
                "%s %s %s"
                    .formatted(
                        event.path("type").asText(),
                        event.at("/involvedObject/kind").asText(),
                        event.path("reason").asText()))
        .toList();
  }
}
