package dev.mainstay.operator.etcd.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.FakeEtcd;
import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import dev.mainstay.operator.etcd.client.GrpcEtcdClient;
import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.etcd.client.TlsFiles;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.report.EtcdReport;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches several etcd clusters at once over real TLS, each with its own credentials. */
@Timeout(120)
class EtcdMonitorsTest {
  @TempDir Path secrets;
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final AtomicInteger opened = new AtomicInteger();
  @AutoClose private FakeEtcd etcd;
  @AutoClose private FakeEtcd events;
  @AutoClose private EtcdMonitors watches;

  @BeforeEach
  void start() throws Exception {
    etcd = FakeEtcd.of(Mode.UP, Mode.UP, Mode.UP);
    events = FakeEtcd.of(Mode.UP);
    TestTls.place(secrets, "ca", "client-ec", "client-ec");
    watches =
        EtcdSamples.watches(
            watch -> {
              opened.incrementAndGet();
              return new GrpcEtcdClient(
                  watch.secret().equals("good")
                      ? TlsFiles.ofHost(secrets)
                      : TlsFiles.ofSecret(secrets.resolve("none"), "ns", watch.secret()));
            },
            registry,
            secrets);
  }

  @Test
  void twoClustersAreWatchedAtOnce() {
    // When
    watches.update(List.of(watch("main", etcd, 3, "good"), watch("events", events, 1, "good")));
    await(() -> tolerance("main") == 1 && tolerance("events") == 0);

    // Then
    assertThat(watches.reports())
        .extracting(EtcdReport::topology)
        .containsExactly("main", "events");
    assertThat(labels()).containsExactlyInAnyOrder("main", "events");
  }

  @Test
  void missingCredentialsAffectOnlyTheirOwnCluster() {
    // When
    watches.update(List.of(watch("main", etcd, 3, "good"), watch("events", events, 1, "absent")));
    await(() -> tolerance("main") == 1 && watches.latest("events").isPresent());

    // Then
    EtcdReport report = watches.reports().getLast();
    assertThat(report.status().state()).isEqualTo(State.Unknown);
    assertThat(report.status().summary()).contains("Secret ns/absent").contains("etcd.secrets");
    assertThat(events.calls).hasValue(0);
  }

  @Test
  void secondResourceForSameServersIsNotWatched() {
    // When
    watches.update(List.of(watch("main", etcd, 3, "good"), watch("again", etcd, 2, "good")));

    // Then
    assertThat(watches.duplicateOf("again")).contains("main");
    assertThat(watches.duplicateOf("main")).isEmpty();
    assertThat(watches.reports()).hasSize(1);
  }

  @Test
  void correctedEndpointForgetsWrongCluster() {
    // Given
    watches.update(List.of(watch("main", events, 1, "good")));
    await(() -> tolerance("main") == 0);

    // When
    watches.update(List.of(watch("main", etcd, 3, "good")));

    // Then: a new prober runs, which knows nothing of the other cluster
    assertThat(opened).hasValue(2);
    await(() -> tolerance("main") == 1);
    assertThat(watches.latest("main").orElseThrow().view().history())
        .noneMatch(t -> t.to() == State.SplitBrain);
  }

  @Test
  void addedEndpointKeepsProber() {
    // Given
    watches.update(List.of(watch("main", etcd, 2, "good")));

    // When
    watches.update(List.of(watch("main", etcd, 3, "good")));

    // Then
    assertThat(opened).hasValue(1);
  }

  @Test
  void metricsOfDeletedResourceAreRemoved() {
    // Given
    watches.update(List.of(watch("main", etcd, 3, "good"), watch("events", events, 1, "good")));

    // When
    watches.update(List.of(watch("main", etcd, 3, "good")));

    // Then
    assertThat(labels()).containsExactly("main");
    assertThat(watches.latest("events")).isEmpty();
  }

  @Test
  void reportSaysThatThereIsNoResource() {
    assertThat(watches.reports())
        .singleElement()
        .satisfies(r -> assertThat(r.status().summary()).contains("no EtcdTopology is known"));
  }

  private Set<String> labels() {
    return registry.getMeters().stream()
        .map(Meter::getId)
        .map(id -> Objects.requireNonNull(id.getTag("topology")))
        .collect(Collectors.toSet());
  }

  private int tolerance(String topology) {
    return watches
        .latest(topology)
        .map(seen -> seen.view().faultToleranceNow().orElse(-1))
        .orElse(-1);
  }

  private static MonitorConfig watch(String name, FakeEtcd etcd, int members, String secret) {
    List<URI> urls = IntStream.rangeClosed(1, members).mapToObj(etcd::url).toList();
    return EtcdSamples.watch(name, urls, secret);
  }

  private static void await(Callable<Boolean> reached) {
    Awaitility.await().atMost(Duration.ofSeconds(60)).until(reached);
  }
}
