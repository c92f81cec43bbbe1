package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.training.StandInApi;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaleStatusReporterTest {
  private static final String TOPOLOGY =
      """
      metadata: {name: main}
      spec: {}
      status:
        observedGeneration: 7
        state: Healthy
        summary: 1 more may fail
        quorum: {faultToleranceNow: 1}
        probe: {time: "2026-01-01T00:00:00Z"}
        history: [{from: Unknown, to: Healthy}]
        members: [{id: "0000000000000001", safeToDisrupt: true}]
        disruption:
          allowed: true
          nodes: [cp-1]
          guard: {permit: {node: cp-1, step: Released}}
        conditions:
        - {type: Ready, status: "True", reason: Healthy, message: 1 more may fail A note., observedGeneration: 7}
        - {type: OfALaterRelease, status: "True", reason: Fine, observedGeneration: 7}
        - {type: Paused, status: "False", reason: NotPaused, observedGeneration: 7}
        - {type: BackupRestorable, status: "False", reason: Damaged, observedGeneration: 7}
      """;

  @Test
  void firstReplicaWithdrawsClaimsAndKeepsWhatTheNextLeaderNeeds(@TempDir Path folder)
      throws Exception {
    try (var api = new StandInApi(folder);
        var client = api.client()) {
      // Given
      var stored = client.resource(new KubeJson().unmarshal(TOPOLOGY, EtcdTopology.class));
      EtcdTopology read = stored.create();
      Clock clock = Clock.systemUTC();
      var reporter =
          new StaleStatusReporter(client, new KubeEventRecorder(client, "a", clock), clock);

      // When
      reporter.leaderless(read, "first");
      reporter.leaderless(read, "of a replica that has read the same version");
      reporter.leaderless(stored.get(), "of a replica that comes later");

      // Then
      var before = read.getStatus();
      var after = stored.get().getStatus();
      assertThat(after.state()).isEqualTo(State.Unknown);
      assertThat(after.summary()).isEqualTo("first");
      assertThat(after.conditions().getFirst().message()).isEqualTo("first A note.");
      assertThat(after.quorum()).isNull();
      assertThat(after.conditions())
          .allMatch(c -> c.observedGeneration() == 7)
          .map(c -> c.status())
          .containsExactly("Unknown", "Unknown", "False", "False");
      assertThat(after.disruption().allowed()).isFalse();
      assertThat(after.disruption().nodes()).isEmpty();
      assertThat(after.members().getFirst().safeToDisrupt()).isFalse();
      assertThat(after.drainGuard()).isNotNull().isEqualTo(before.drainGuard());
      assertThat(after.history()).isEqualTo(before.history());
      assertThat(after.probe()).isEqualTo(before.probe());
      assertThat(after.observedGeneration()).isEqualTo(7);
    }
  }

  @ParameterizedTest
  @CsvSource({"2026-01-01T00:02:59Z, Healthy, True", "2026-01-01T00:03:00Z, Unknown, Unknown"})
  void failedReconcileForbidsDisruptionAtOnceAndWithdrawsTheRestLater(
      Instant now, State state, String other, @TempDir Path folder) throws Exception {
    try (var api = new StandInApi(folder);
        var client = api.client()) {
      // Given
      var stored = client.resource(new KubeJson().unmarshal(TOPOLOGY, EtcdTopology.class));
      EtcdTopology read = stored.create();
      Clock clock = Clock.fixed(now, ZoneOffset.UTC);
      var reporter =
          new StaleStatusReporter(client, new KubeEventRecorder(client, "a", clock), clock);

      // When
      reporter.failed(read, new IllegalStateException("first"));
      reporter.failed(stored.get(), new IllegalStateException("second"));

      // Then
      var after = stored.get().getStatus();
      assertThat(after.state()).isEqualTo(state);
      assertThat(after.conditions())
          .map(c -> c.type() + " " + c.status())
          .contains(
              "Ready False",
              "Reconciling True",
              "DisruptionAllowed Unknown",
              "OfALaterRelease " + other);
      assertThat(after.conditions()).map(c -> c.message()).contains(after.summary() + " A note.");
      assertThat(after.summary()).contains("EtcdTopology main", "second");
      assertThat(after.disruption().nodes()).isEmpty();
      assertThat(after.members().getFirst().safeToDisrupt()).isFalse();
      assertThat(after.drainGuard()).isEqualTo(read.getStatus().drainGuard());
      assertThat(after.probe()).isEqualTo(read.getStatus().probe());
    }
  }

  @Test
  void poolThatIsNotReconciledSaysSoOnce(@TempDir Path folder) throws Exception {
    try (var api = new StandInApi(folder);
        var client = api.client()) {
      // Given
      String pool =
          """
          metadata: {name: lan}
          spec: {addresses: [192.0.2.200]}
          status: {conditions: [{type: Available, status: "True", reason: Served}]}
          """;
      var stored = client.resource(new KubeJson().unmarshal(pool, AddressPool.class));
      Clock clock = Clock.systemUTC();
      var reporter =
          new StaleStatusReporter(client, new KubeEventRecorder(client, "a", clock), clock);

      // When
      reporter.stalled(stored.create(), PoolReason.POOLS_DISABLED, "Off.");
      AddressPool once = stored.get();
      reporter.stalled(once, PoolReason.POOLS_DISABLED, "Off.");

      // Then
      assertThat(once.getStatus().conditions())
          .map(c -> c.type() + " " + c.status())
          .containsExactly("Available Unknown", "Ready False", "Reconciling False", "Stalled True");
      assertThat(stored.get().getMetadata()).isEqualTo(once.getMetadata());
    }
  }
}
