package dev.mainstay.operator.etcd.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.SimulatedProber;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Pages;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.etcd.repair.SimulatedRounds;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlanner;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.web.PageSamples;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The page and the metrics must agree, work without an API server, and never show a stale status.
 */
class PageReporterTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final SimulatedProber prober = registered(SimulatedEtcd.withDown(3, 0));

  @Test
  void metricsShowReport() {
    // Given
    prober.sim.servedUntil.put(2, SimulatedEtcd.START.plus(Duration.ofDays(90)));
    prober.rounds(10);

    // When
    prober.sim.set(2, Fate.DOWN);
    prober.rounds(10);

    // Then
    assertThat(value("mainstay.etcd.quorum.available")).isEqualTo(1);
    assertThat(value("mainstay.etcd.disruption.allowed")).isZero();
    assertThat(tolerance("now")).isZero();
    assertThat(tolerance("nominal")).isEqualTo(1);
    assertThat(participating("cp-1")).isEqualTo(1);
    assertThat(participating("cp-3")).isZero();
    assertThat(ofMember("mainstay.etcd.certificate.expiry.timestamp", "cp-1")).isNaN();
    assertThat(ofMember("mainstay.etcd.certificate.expiry.timestamp", "cp-3"))
        .isEqualTo((double) SimulatedEtcd.START.plus(Duration.ofDays(90)).getEpochSecond());
    assertThat(value("mainstay.etcd.orphans")).isZero();
    assertThat(value("mainstay.etcd.leader.changes")).isZero();
  }

  @Test
  void latenciesAreShownUntilStale() {
    // Given
    prober.sim.performance = Pages.slow(3, 2, Kind.WAL_FSYNC, 1);
    prober.rounds(10);
    String fsync = "mainstay.etcd.member.wal.fsync.p99";
    double fresh = ofMember(fsync, "cp-2");
    double idle = ofMember(fsync, "cp-1");

    // When
    prober.frozen(Duration.ofSeconds(181));

    // Then
    assertThat(fresh).isBetween(0.512, 1.024);
    assertThat(idle).isNaN();
    assertThat(ofMember(fsync, "cp-2")).isNaN();
    assertThat(ofMember("mainstay.etcd.member.backend.commit.p99", "cp-2")).isNaN();
    assertThat(ofMember("mainstay.etcd.member.peer.round.trip.p99", "cp-2")).isNaN();
  }

  @Test
  void frozenProberMakesPageAndMetricsUnknown() {
    // Given
    prober.rounds(10);
    PageReporter reporter = reporter(prober);
    reporter.get();

    // When
    prober.frozen(Duration.ofSeconds(181));

    // Then
    EtcdReport report = reporter.get();
    assertThat(report.stale()).isTrue();
    assertThat(report.ageSeconds()).isEqualTo(181.0);
    assertThat(SimulatedProber.truths(report.status()))
        .containsEntry("QuorumAvailable", "Unknown StaleObservation");
    assertThat(page(report)).contains("181.0 s ago: STALE").contains("etcd main: Unknown");
    assertThat(value("mainstay.etcd.quorum.available")).isNaN();
    assertThat(value("mainstay.etcd.disruption.allowed")).isNaN();
    assertThat(tolerance("now")).isNaN();
    assertThat(participating("cp-1")).isNaN();
    assertThat(state(State.Unknown)).isEqualTo(1);
    assertThat(state(State.Healthy)).isZero();
    assertThat(value("mainstay.etcd.observation.age")).isEqualTo(181);
  }

  @Test
  void partitionIsUnknownAfterHoldTime() {
    // Given
    prober.rounds(10);

    // When
    prober.sim.apiReachable = false;
    for (int i = 0; i < 3; i++) {
      prober.sim.set(i, Fate.HIDDEN);
    }
    prober.rounds(10);

    // Then
    assertThat(state(State.Unknown)).isEqualTo(1);
    assertThat(value("mainstay.etcd.quorum.available")).isNaN();
  }

  @Test
  void lostQuorumIsReportedWithoutApi() {
    // Given
    prober.rounds(10);

    // When
    prober.sim.apiReachable = false;
    prober.sim.set(1, Fate.DOWN).set(2, Fate.DOWN);
    prober.rounds(10);

    // Then
    String page = page(reporter(prober).get());
    assertThat(page)
        .contains("etcd main: QuorumLost")
        .contains("TOLERANCE none (voter failures")
        .contains("Healthy -> QuorumLost");
    assertThat(value("mainstay.etcd.quorum.available")).isZero();
  }

  /** A corrupted etcd refuses writes, so the resource cannot show it. */
  @Test
  void corruptionIsReportedWithoutApi() {
    // Given
    prober.rounds(10);
    double before = value("mainstay.etcd.corrupt");

    // When
    prober.sim.apiReachable = false;
    prober.sim.errors = List.of("memberID:2 alarm:CORRUPT ");
    prober.rounds(10);

    // Then
    assertThat(before).isZero();
    assertThat(value("mainstay.etcd.corrupt")).isEqualTo(1);
  }

  @Test
  void pageHasPlanForFullDatabase() {
    // Given
    EtcdTargets targets = SimulatedRounds.ofThree().targets();
    var reporter =
        new PageReporter(prober::latest, prober.factory, view -> SpacePlanner.plan(targets, view));

    // When
    prober.sim.errors = List.of("memberID:2 alarm:NOSPACE ");
    prober.rounds(10);

    // Then no line advises what can damage this version
    assertThat(page(reporter.get()).lines().filter(line -> line.contains("efrag")))
        .isNotEmpty()
        .allMatch(line -> line.contains("can damage data"));

    // When
    List.of(0, 1, 2).forEach(member -> prober.sim.versions.put(member, "3.6.5"));
    prober.rounds(2);

    // Then
    assertThat(
            PageSamples.of(List.of(), List.of(reporter.get()), PoolPage.EMPTY, SimulatedEtcd.START)
                .text())
        .startsWith("OUTAGE: etcd is full, and refuses writes.")
        .contains("FULL DATABASE  The database is full")
        .containsPattern("\n 4\\. On cp-2, defragment .*\ne\\(\\) .* defrag .*\n");
  }

  @Test
  void pageSaysThatThereWasNoRound() {
    // When
    String page = page(reporter(new SimulatedProber(SimulatedEtcd.withDown(3, 0))).get());

    // Then
    assertThat(page).contains("etcd (no EtcdTopology): Unknown").contains("nothing yet");
  }

  private SimulatedProber registered(SimulatedEtcd sim) {
    SimulatedProber prober = new SimulatedProber(sim);
    var _ = prober.listen(EtcdMetrics.register(registry, reporter(prober)));
    return prober;
  }

  private static PageReporter reporter(SimulatedProber prober) {
    return new PageReporter(prober::latest, prober.factory, view -> Optional.empty());
  }

  private static String page(EtcdReport report) {
    return EtcdPage.of(List.of(report));
  }

  private double value(String name) {
    return registry.get(name).meter().measure().iterator().next().getValue();
  }

  private double tolerance(String kind) {
    return registry.get("mainstay.etcd.fault.tolerance").tag("kind", kind).gauge().value();
  }

  private double participating(String member) {
    return ofMember("mainstay.etcd.member.participating", member);
  }

  private double ofMember(String name, String member) {
    return registry.get(name).tags("member", member, "node", member).gauge().value();
  }

  private double state(State state) {
    return registry.get("mainstay.etcd.state").tag("state", state.name()).gauge().value();
  }
}
