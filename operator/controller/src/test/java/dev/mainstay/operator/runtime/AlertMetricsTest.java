package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.endpoint.report.EndpointMetrics;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.backup.BackupMetrics;
import dev.mainstay.operator.etcd.backup.BackupSamples;
import dev.mainstay.operator.etcd.client.FakeEtcd;
import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import dev.mainstay.operator.etcd.client.GrpcEtcdClient;
import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.etcd.drain.GuardMetrics;
import dev.mainstay.operator.etcd.drain.io.GuardSamples;
import dev.mainstay.operator.etcd.monitor.EtcdMonitors;
import dev.mainstay.operator.pool.PoolMetrics;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.runtime.pages.ComponentMetrics;
import dev.mainstay.operator.runtime.pages.ConditionMetrics;
import dev.mainstay.operator.runtime.pages.Readiness;
import dev.mainstay.operator.runtime.pages.ReplicaMetrics;
import dev.mainstay.operator.runtime.reconcile.ReconcileMetrics;
import dev.mainstay.operator.status.ComponentSamples;
import dev.mainstay.operator.testing.ReleasedMetrics;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An alert that uses a missing metric never fires, and nobody would notice. */
@Timeout(120)
class AlertMetricsTest {
  private static final Pattern METRIC =
      Pattern.compile("\\b(mainstay_[a-z][a-z0-9_]*)(?:\\{([^}]*)})?");
  @TempDir Path folder;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @Test
  void metricsInAlertsAndDocsExist() throws Exception {
    // Given
    List<String> lines = new ArrayList<>(rules());
    try (var pages = Files.walk(Path.of("../../docs"))) {
      for (Path doc : pages.filter(file -> file.toString().endsWith(".md")).toList()) {
        // These two pages also have names of the node agent and of nftables tables.
        // The next test checks metrics.md.
        if (!doc.endsWith("metrics.md") && !doc.endsWith("formats.md")) {
          lines.addAll(Files.readAllLines(doc));
        }
      }
    }
    var used = new TreeSet<String>();
    for (String line : lines) {
      // Their labels are texts of the status.
      METRIC
          .matcher(line)
          .results()
          .forEach(
              m ->
                  used.add(
                      m.group(1).matches("mainstay_(condition|warning)") ? m.group(1) : m.group()));
    }

    // When
    String page = everything();

    // Then
    assertThat(used).hasSizeGreaterThan(10);
    assertThat(used).allSatisfy(metric -> assertThat(page).containsPattern(sample(metric)));
  }

  @Test
  void docsListEveryMetric() throws Exception {
    // Given
    Set<String> listed =
        names("../../docs/metrics.md", "(?m)^\\| `((?:mainstay|operator_sdk)_[a-z_0-9]+)`");
    Path page = folder.resolve("metrics");

    // When
    Files.writeString(page, everything());

    // Then
    assertThat(listed)
        .isEqualTo(names(page.toString(), "(?m)^# TYPE ((?:mainstay|operator_sdk)_[a-z_0-9]+) "));
  }

  @Test
  void releasedMetricsAreKept() throws Exception {
    ReleasedMetrics.assertKept("operator", everything());
  }

  private static Set<String> names(String file, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(Path.of(file)))
        .results()
        .map(m -> m.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void statesInAlertsExist() throws IOException {
    // Given
    List<String> states = Arrays.stream(State.values()).map(Enum::name).toList();
    Pattern state = Pattern.compile("mainstay_etcd_state\\{state=\"([^\"]*)\"");

    // When
    List<String> used =
        rules().stream().flatMap(l -> state.matcher(l).results()).map(m -> m.group(1)).toList();

    // Then
    assertThat(used).isNotEmpty().isSubsetOf(states);
  }

  private static List<String> rules() throws IOException {
    return Files.readAllLines(Path.of("../../helm/mainstay/templates/prometheusrule.yaml")).stream()
        .filter(line -> line.strip().startsWith("expr:"))
        .toList();
  }

  /** Matches a line of the metrics page with this name and these labels, in any order. */
  private static Pattern sample(String metric) {
    Matcher parts = METRIC.matcher(metric);
    assertThat(parts.matches()).isTrue();
    String labels =
        parts.group(2) == null ? "" : "(?=[^\\n]*" + Pattern.quote(parts.group(2)) + ")";
    return Pattern.compile("(?m)^" + parts.group(1) + "(?=[{ ])" + labels);
  }

  /** The metrics page of a replica that watches one endpoint, one etcd cluster and one pool. */
  private String everything() throws Exception {
    ReplicaMetrics.register(registry, () -> true, () -> true);
    new Readiness(() -> 1000, registry).reached();
    reconcileOnce();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        var observer = EndpointSamples.observer(threads);
        var etcd = FakeEtcd.of(Mode.UP);
        var watches = watches()) {
      observer.watch(
          List.of(
              new EndpointTargets(
                  "main",
                  List.of(ip("127.0.0.1")),
                  9,
                  9,
                  Map.of("cp-1", ip("127.0.0.1")),
                  Map.of(),
                  0,
                  true)));
      watches.update(List.of(EtcdSamples.watch("main", List.of(etcd.url(1)), "")));
      Awaitility.await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> registry.scrape().contains("mainstay_etcd_member_participating{"));
      new EndpointMetrics(observer, e -> Map.of("cp-1", Instant.EPOCH), Clock.systemUTC(), registry)
          .refresh();
      MeterRegistry tagged = new CompositeMeterRegistry().add(registry);
      tagged.config().commonTags("topology", "backed-up");
      new BackupMetrics(tagged).show(BackupSamples.status("cp-1", Instant.EPOCH));
      new GuardMetrics(tagged).show(GuardSamples.WAITING);
      watches
          .journal()
          .note("main", new Repair(ActionType.MoveLeader, null, "", Result.Failed, "denied"));
      new ComponentMetrics(registry).refresh(ComponentSamples.schedulers("UP"));
      new ConditionMetrics(registry).refresh(List.of(endpoint()), List.of(), List.of());
      var pools = new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").service("web", "");
      new PoolMetrics(registry).show(List.copyOf(pools.settle().states.values()), 0);
      return registry.scrape();
    }
  }

  private static ControlPlaneEndpoint endpoint() {
    var endpoint = new ControlPlaneEndpoint();
    endpoint.setMetadata(new ObjectMetaBuilder().withName("main").build());
    var ready = new Condition("Ready", "True", "RolledOut", "", 1, "2026-01-01T00:00:00Z");
    var probe = new ControlPlaneEndpointStatus.Probe("2026-01-01T00:00:00Z");
    var warnings = List.of(new Warning("Why", "cp-1", ""), new Warning("Why", "cp-2", ""));
    endpoint.setStatus(
        EndpointSamples.status(null).with(List.of(ready), probe).withWarnings(warnings));
    return endpoint;
  }

  /** Everything that a reconcile leaves. */
  private void reconcileOnce() {
    Metrics metrics = ReconcileMetrics.of(registry);
    for (boolean fails : List.of(false, true)) {
      try {
        var _ = metrics.timeControllerExecution(new Reconcile(fails));
      } catch (Exception e) {
        assertThat(fails).isTrue();
      }
    }
  }

  private record Reconcile(boolean fails) implements Metrics.ControllerExecution<String> {
    @Override
    public String name() {
      return "reconcile";
    }

    @Override
    public String controllerName() {
      return "controlplaneendpoint";
    }

    @Override
    public String successTypeName(String result) {
      return result;
    }

    @Override
    public ResourceID resourceID() {
      return new ResourceID("main");
    }

    @Override
    public Map<String, Object> metadata() {
      return Map.of();
    }

    @Override
    public String execute() {
      if (fails) {
        throw new IllegalStateException("on purpose");
      }
      return "done";
    }
  }

  private EtcdMonitors watches() throws IOException {
    var files = TestTls.place(folder, "ca", "client-ec", "client-ec");
    return EtcdSamples.watches(watch -> new GrpcEtcdClient(files), registry, folder);
  }
}
