package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.PlannedMoves;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.keepalived.KeepalivedProvider;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups.Findings;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.report.Reporter.ReportMemory;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.status.CertificateDate;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReporterTest {
  private static final Instant NOW = SnapshotBuilder.NOW;

  private final List<String> warnings = new ArrayList<>();
  private final Reporter reporter = reporter();

  /** Both endpoints have their own keepalived on node cp-1. */
  @ParameterizedTest
  @CsvSource({"this, Switchover, RollOut", "another, Failover, NodeSilent"})
  void rollOutExplainsMovesOfItsOwnEndpointOnly(String replaced, Kind kind, String cause) {
    // Given
    var planned = Map.of("this", new PlannedMoves(), "another", new PlannedMoves());
    planned.get(replaced).recordReplacement("cp-1", NOW.minusSeconds(10));
    var memory = new ReportMemory(() -> 0, new Timer(() -> 0), planned.get("this"));
    var before =
        EndpointSamples.status(
            new FailoverStatus(0L, null, null, NOW.minusSeconds(3600).toString()));
    var move = new Transition(ip("192.0.2.100"), "cp-1", "cp-2", NOW.minusSeconds(5), 0, 0, "cp-3");
    EndpointFacts seen = new SnapshotBuilder(Specs.with("")).status(before).moves(move).build();

    // When
    UpdateControl<ControlPlaneEndpoint> told =
        reporter().report(seen, memory, outcome(seen, new RolloutStep.Done()));

    // Then
    Failover last = status(told).failover().last();
    assertThat(last.kind()).isEqualTo(kind);
    assertThat(last.cause()).isEqualTo(cause);
  }

  @Test
  void withdrawalIsLookedAtAgainWhenItCanBeReported() {
    // Given
    var memory = emptyMemory();
    EndpointFacts both = AnnouncementTest.snapshot("MASTER MASTER");
    EndpointFacts one = AnnouncementTest.snapshot("MASTER FAULT");

    // When
    var before = reporter.report(both, memory, outcome(both, new RolloutStep.Done()));
    var after = reporter.report(one, memory, outcome(one, new RolloutStep.Done()));

    // Then
    assertThat(before.getScheduleDelay()).contains(60_000L);
    assertThat(after.getScheduleDelay()).contains(3001L);
  }

  /** Moves before this moment belong to the installation and are not counted. */
  @Test
  void failoversCountFromEndOfFirstRollOut() {
    // Given
    EndpointFacts seen = new SnapshotBuilder(Specs.with("")).build();
    var memory = emptyMemory();
    var waits = new RolloutStep.Wait(EndpointReason.ROLLING, "");

    // Then
    assertThat(status(reporter.report(seen, memory, outcome(seen, waits))).failover()).isNull();
    assertThat(
            status(reporter.report(seen, memory, outcome(seen, new RolloutStep.Done()))).failover())
        .extracting(FailoverStatus::since)
        .isEqualTo(NOW.toString());
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          time in the status,   written, next look in s
          2026-01-01T00:00:00Z, false,   60
          2025-12-31T23:59:30Z, false,   30
          2025-12-31T23:59:03Z, true,    60
          2025-12-31T23:00:00Z, true,    60
          2026-01-01T05:00:00Z, true,    60
          yesterday,            true,    60
          """)
  void unchangedStatusIsWrittenOnceAMinute(String time, boolean written, long seconds) {
    // When
    var told = report(statusOf(time));

    // Then
    assertThat(told.getResource().map(e -> e.getStatus().probe().time()).orElse(null))
        .isEqualTo(written ? NOW.toString() : null);
    assertThat(told.getScheduleDelay()).contains(seconds * 1000);
  }

  @ParameterizedTest
  @CsvSource({"2025-12-31T23:59:00Z, NotPaused", "2025-12-31T23:56:00Z, NotObserved"})
  void failedReconcileKeepsTheTimeAndGivesUpOldConditions(String time, String reason) {
    // When
    var told = reporter.failed(snapshot(statusOf(time)).endpoint(), new RuntimeException("no"));

    // Then
    ControlPlaneEndpointStatus status = told.getResource().orElseThrow().getStatus();
    assertThat(status.probe().time()).isEqualTo(time);
    assertThat(status.conditions())
        .extracting(c -> c.type() + " " + c.reason())
        .contains("Paused " + reason, "Ready ReconcileFailed");
  }

  @Test
  void reconcileThatLostTheLeaseReportsNoFailure() {
    // Given
    var endpoint = snapshot(null).endpoint();
    Thread.currentThread().interrupt();

    // When
    var told = reporter.failed(endpoint, new RuntimeException(new InterruptedException()));

    // Then
    assertThat(Thread.interrupted()).isTrue();
    assertThat(told.getResource()).isEmpty();
  }

  @Test
  void certificateGivesOneWarningADayAndOneWhenItExpires() {
    // Given
    var memory = emptyMemory();
    List<String> told = new ArrayList<>();
    ControlPlaneEndpointStatus status = null;

    // When
    for (int hoursLeft : List.of(2161, 2160, 2159, 2137, 2136, 1, -1, -2)) {
      status = withCertificate(status, memory, NOW.minus(Duration.ofHours(hoursLeft)));
      warnings.forEach(reason -> told.add(hoursLeft + " " + reason));
      warnings.clear();
    }

    // Then
    assertThat(told)
        .containsExactly(
            "2160 CertificateExpiring",
            "2136 CertificateExpiring",
            "1 CertificateExpiring",
            "-1 CertificateExpired");
  }

  @Test
  void statusHasTheConditionAndTheNodesDates() {
    // When
    ControlPlaneEndpointStatus written = withCertificate(null, emptyMemory(), NOW);

    // Then
    assertThat(written.conditions())
        .hasSizeLessThanOrEqualTo(16)
        .anyMatch(c -> c.reason().equals("CertificateExpiring"));
    assertThat(written.nodes().getFirst().certNotAfter()).isEqualTo(NOW.toString());
  }

  /** The status for a certificate of one year that ends at {@link #NOW}. */
  private ControlPlaneEndpointStatus withCertificate(
      ControlPlaneEndpointStatus before, ReportMemory memory, Instant time) {
    var date =
        new CertificateDate(
            CertificateDate.Kind.API_SERVER, "cp-1", NOW.minus(Duration.ofDays(365)), NOW);
    var dates = new CertificateDates(List.of(date), List.of());
    EndpointFacts seen =
        new SnapshotBuilder(Specs.with(""))
            .node("cp-1", ip("192.0.2.11"), false)
            .status(before)
            .at(time)
            .findings(
                new Findings(
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    dates,
                    ComponentHealth.NONE,
                    Optional.empty()))
            .build();
    return status(reporter.report(seen, memory, outcome(seen, new RolloutStep.Done())));
  }

  /** The status that {@link #report} would write again, with this time. */
  private ControlPlaneEndpointStatus statusOf(String time) {
    ControlPlaneEndpointStatus first = status(report(null));
    return first.with(first.conditions(), new ControlPlaneEndpointStatus.Probe(time));
  }

  private UpdateControl<ControlPlaneEndpoint> report(ControlPlaneEndpointStatus before) {
    EndpointFacts seen = snapshot(before);
    return reporter.report(seen, emptyMemory(), outcome(seen, new RolloutStep.Done()));
  }

  private static EndpointFacts snapshot(ControlPlaneEndpointStatus before) {
    return new SnapshotBuilder(Specs.with("")).status(before).build();
  }

  private static ControlPlaneEndpointStatus status(UpdateControl<ControlPlaneEndpoint> told) {
    return told.getResource().orElseThrow().getStatus();
  }

  private static Outcome outcome(EndpointFacts seen, RolloutStep step) {
    var plan = Plans.of(seen.spec());
    return new Outcome(plan, new Rendering("", ServerList.NONE, Map.of()), step, null);
  }

  private final class Warnings implements EventRecorder {
    @Override
    public void normal(HasMetadata on, Reason reason, String message) {}

    @Override
    public void warning(HasMetadata on, Reason reason, String message) {
      warnings.add(reason.text());
    }
  }

  private Reporter reporter() {
    return new Reporter(
        new Warnings(),
        Clock.fixed(NOW, ZoneOffset.UTC),
        (spec, config) -> new KeepalivedProvider());
  }

  private static ReportMemory emptyMemory() {
    return new ReportMemory(() -> 0, new Timer(() -> 0), new PlannedMoves());
  }
}
