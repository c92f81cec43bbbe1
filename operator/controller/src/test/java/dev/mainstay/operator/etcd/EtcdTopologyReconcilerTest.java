package dev.mainstay.operator.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.Endpoint;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.External;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.SecretRef;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.Topology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.operator.etcd.backup.FakeBackupPods;
import dev.mainstay.operator.etcd.backup.io.BackupController;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.drain.io.DrainGuard;
import dev.mainstay.operator.etcd.quorum.Pages;
import dev.mainstay.operator.etcd.quorum.RestoreRecordTest;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileProblems;
import dev.mainstay.operator.etcd.repair.RepairedCluster;
import dev.mainstay.operator.etcd.report.EtcdPage;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.Resync;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.status.AddressSurvival.Outlook;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.web.HtmlPage;
import dev.mainstay.operator.web.PageSamples;
import dev.mainstay.operator.web.StatusView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the writes to the API server. The reconciler runs after every round, more often than in a
 * real cluster.
 */
class EtcdTopologyReconcilerTest {
  private static final int ROUNDS_A_MINUTE = 30;

  private final SimulatedEtcd sim = SimulatedEtcd.withDown(3, 0);
  private final SimulatedProber prober = new SimulatedProber(sim);
  private final Replica replica = new Replica(prober);

  /** Without it, JOSDK loses a topology that is deleted and created again at once. */
  @Test
  void resyncReplacesLostEvents() {
    var context = new EventSourceContext<>(null, null, null, EtcdTopology.class);

    assertThat(replica.reconciler.prepareEventSources(context))
        .hasAtLeastOneElementOfType(Resync.class);
  }

  @Test
  void statusOfStableClusterIsWrittenOnceAMinute() {
    // Given
    replica.rounds(20);
    int before = replica.writes;

    // When
    replica.rounds(10 * ROUNDS_A_MINUTE);

    // Then
    assertThat(replica.writes - before).isBetween(9, 10);
  }

  @Test
  void growingDatabaseCausesNoExtraWrites() {
    // Given
    replica.rounds(20);
    int before = replica.writes;

    // When
    for (int i = 1; i <= 5 * ROUNDS_A_MINUTE; i++) {
      sim.spaces.put(0, new Space((200L + i) << 20, (190L + i) << 20, 2L << 30));
      sim.applied.put(0, 100L + i);
      sim.applied.put(1, 100L + i);
      sim.applied.put(2, 100L + i);
      replica.rounds(1);
    }

    // Then
    assertThat(replica.writes - before).isLessThanOrEqualTo(6);
  }

  @Test
  void varyingLatencyCausesNoExtraWrites() {
    // Given
    sim.performance = Pages.nominal(3);
    replica.rounds(20);
    int before = replica.writes;

    // When
    for (int i = 1; i <= 5 * ROUNDS_A_MINUTE; i++) {
      sim.performance = Pages.slow(3, 2, Kind.WAL_FSYNC, 0.002 * (1 + i % 100));
      replica.rounds(1);
    }

    // Then
    assertThat(replica.writes - before).isLessThanOrEqualTo(6);
  }

  @Test
  void lostMemberIsWrittenOnceForEachConsequence() {
    // Given
    replica.rounds(20);
    int before = replica.writes;

    // When: the answer changes at once, the number and the state after two rounds
    sim.set(2, Fate.DOWN);
    replica.rounds(1);
    List<String> safe = replica.status().disruption().nodes();
    replica.rounds(1);
    Integer soon = replica.status().quorum().faultToleranceNow();
    int number = replica.writes - before;
    replica.rounds(8);

    // Then
    assertThat(soon).isZero();
    assertThat(safe).containsExactly("cp-3");
    assertThat(number).isEqualTo(2);
    assertThat(replica.writes - before).isEqualTo(2);
    assertThat(replica.status().state()).isEqualTo(State.AtRisk);
    assertThat(replica.events).containsExactly("normal Healthy", "warning AtRisk");
  }

  @Test
  void changeIsRecordedOnceIfItsWriteConflicts() {
    // Given
    prober.rounds(10);
    replica.conflict = true;

    // When
    replica.reconcile();
    long next = replica.next;
    replica.conflict = false;
    replica.reconcile();

    // Then
    assertThat(next).isEqualTo(500);
    assertThat(replica.events).containsExactly("normal Healthy");
  }

  @Test
  void restoreIsReportedWithTheAdviceToRejoin() {
    // When
    restore();

    // Then
    String sentence =
        "etcd was restored from the backup etcd-1 (taken at 2026-11-21T09:45:00Z) on node cp-1 at 2026-11-21T10:01:30Z.";
    EtcdTopologyStatus status = replica.status();
    assertThat(status.restore().awaitedNodes()).containsExactly("cp-2", "cp-3");
    assertThat(status.history().getLast().reason()).isEqualTo(sentence);
    assertThat(status.summary()).contains("let cp-2, cp-3 rejoin", "restore rejoin cp-1");
    var reports =
        List.of(new EtcdReport("main", "cp-1", null, null, false, status, null, List.of()));
    assertThat(EtcdPage.of(reports))
        .contains("RESTORE   " + sentence)
        .doesNotContain("use three", "Join it again");
    assertThat(
            HtmlPage.of(
                StatusView.of(
                    PageSamples.of(
                        List.of(), reports, new PoolPage(List.of()), SimulatedEtcd.START))))
        .contains("<p>Last restore: " + sentence);
  }

  @Test
  void restoreHasOneEventDespiteOutagesAndANewLeader() {
    // Given
    restore();
    var blind = SimulatedEtcd.of(Fate.DOWN);
    var next = new Replica(new SimulatedProber(blind));

    // When
    prober.frozen(SimulatedProber.STALE_AFTER.plusSeconds(1));
    replica.reconcile();
    next.stored = replica.status();
    next.rounds(20);
    EtcdTopologyStatus withoutQuorum = next.status();
    blind.become(Fate.UP).restoreRecord = RestoreRecordTest.RECORD;
    next.rounds(20);

    // Then
    assertThat(withoutQuorum.restore()).isNotNull().isEqualTo(next.status().restore());
    assertThat(replica.events).containsOnlyOnce("normal Restored");
    assertThat(next.events).doesNotContain("normal Restored");

    // When: the next restore brings back a status that has this one
    blind.restoreRecord = "time=2026-11-22T00:00:00Z\n" + RestoreRecordTest.RECORD;
    next.rounds(20);

    // Then
    assertThat(next.events).containsOnlyOnce("normal Restored");
  }

  /** The status is that of the backup afterwards, and the record comes after the quorum. */
  private void restore() {
    replica.rounds(20);
    sim.become(Fate.DOWN, Fate.DOWN, Fate.DOWN).apiReachable = false;
    prober.rounds(20);
    sim.become(Fate.UP).apiReachable = true;
    prober.rounds(5);
    sim.restoreRecord = RestoreRecordTest.RECORD;
    replica.rounds(100);
  }

  @Test
  void noEventsWhilePaused() {
    // Given
    sim.set(2, Fate.DOWN);
    replica.paused = true;

    // When
    replica.rounds(20);

    // Then
    assertThat(replica.events).isEmpty();
    assertThat(replica.status().state()).isEqualTo(State.AtRisk);
    assertThat(SimulatedProber.truths(replica.status()))
        .containsEntry("Paused", "True PausedByUser");
  }

  @Test
  void historyGetsMissedChangesWithTheirTimesAfterApiOutage() {
    // Given
    replica.rounds(10);
    int written = replica.status().history().size();

    // When: the quorum is lost and restored while no API server answers
    sim.apiReachable = false;
    sim.set(1, Fate.DOWN).set(2, Fate.DOWN);
    Instant lost = prober.time.instant();
    prober.rounds(30);
    sim.set(1, Fate.UP).set(2, Fate.UP);
    Instant back = prober.time.instant();
    prober.rounds(10);
    sim.apiReachable = true;
    prober.rounds(100);
    replica.reconcile();

    // Then
    List<Transition> filled =
        replica.status().history().subList(written, replica.status().history().size());
    assertThat(filled)
        .extracting(Transition::to)
        .containsExactly(State.QuorumLost, State.AtRisk, State.Healthy);
    assertThat(Instant.parse(filled.get(0).time())).isBetween(lost, lost.plusSeconds(15));
    assertThat(Instant.parse(filled.get(1).time())).isBetween(back, back.plusSeconds(5));
    assertThat(replica.events)
        .containsExactly("normal Healthy", "warning QuorumLost", "normal AtRisk", "normal Healthy");
  }

  @Test
  void newLeaderContinuesHistoryWithoutRepetition() {
    // Given
    SimulatedProber first = new SimulatedProber(SimulatedEtcd.withDown(3, 0), "cp-1");
    SimulatedProber second = new SimulatedProber(SimulatedEtcd.withDown(3, 0), "cp-2");
    Replica leader = new Replica(first);
    Replica next = new Replica(second);
    second.time.pass(Duration.ofMillis(700));
    second.rounds(10);
    leader.rounds(10);

    // When: the leader and a member die together, and the other replica takes over
    second.sim.set(0, Fate.DOWN);
    second.rounds(10);
    next.stored = leader.stored;
    next.reconcile();

    // Then
    assertThat(next.status().history())
        .extracting(Transition::to, Transition::observedBy)
        .containsExactly(tuple(State.Healthy, "cp-1"), tuple(State.AtRisk, "cp-2"));
  }

  @Test
  void frozenProberIsReportedAsUnknownAsSoonAsStale() {
    // Given
    replica.rounds(10);

    // When
    for (int second = 0; second < 180; second += 5) {
      prober.frozen(Duration.ofSeconds(5));
      replica.reconcile();
    }
    String before = SimulatedProber.truths(replica.status()).get("QuorumAvailable");
    prober.frozen(Duration.ofSeconds(5));
    replica.reconcile();

    // Then
    assertThat(before).isEqualTo("True Quorate");
    assertThat(replica.next).isLessThanOrEqualTo(5000);
    assertThat(SimulatedProber.truths(replica.status()))
        .containsEntry("QuorumAvailable", "Unknown StaleObservation");
  }

  @Test
  void newReplicaReplacesOldStatusWithUnknown() {
    // Given
    Replica leader = new Replica(new SimulatedProber(SimulatedEtcd.withDown(3, 0)));
    leader.rounds(10);
    SimulatedProber fresh = new SimulatedProber(SimulatedEtcd.withDown(3, 0));
    fresh.frozen(Duration.ofMinutes(5));
    Replica next = new Replica(fresh);
    next.stored = leader.stored;

    // When
    next.reconcile();

    // Then
    assertThat(SimulatedProber.truths(next.status()))
        .containsEntry("QuorumAvailable", "Unknown FirstProbes");
  }

  @Test
  void answerIsNotKeptAfterChangeOfSpec() {
    // Given
    Replica old = new Replica(new SimulatedProber(SimulatedEtcd.withDown(3, 0)));
    old.rounds(20);
    Replica next = new Replica(new SimulatedProber(SimulatedEtcd.withDown(3, 0)));
    next.stored = old.stored;
    next.generation = 2;

    // When
    next.reconcile();

    // Then
    assertThat(old.status().disruption().allowed()).isTrue();
    assertThat(next.status().disruption().nodes()).isEmpty();
    assertThat(next.status().members()).isNull();
  }

  @Test
  void newLeaderWritesDespiteProbeTimeInTheFuture() {
    // Given
    SimulatedProber ahead = new SimulatedProber(SimulatedEtcd.withDown(3, 0));
    ahead.time.pass(Duration.ofHours(2));
    Replica leader = new Replica(ahead);
    leader.rounds(10);
    Replica next = new Replica(new SimulatedProber(SimulatedEtcd.withDown(3, 0)));
    next.stored = leader.stored;

    // When
    next.rounds(5 * ROUNDS_A_MINUTE);

    // Then: once a minute, and once when the nodes become safe
    assertThat(next.writes).isBetween(5, 7);
    assertThat(Instant.parse(next.status().probe().time()))
        .isBefore(SimulatedEtcd.START.plusSeconds(600));
  }

  @Test
  void lostRedundancyOfAddressIsWritten() {
    // Given
    replica.rounds(10);

    // When
    prober.addresses = node -> new Outlook(ConditionStatus.FALSE, "no other node can hold it");
    replica.rounds(1);

    // Then
    assertThat(SimulatedProber.truths(replica.status()))
        .containsEntry("DisruptionAllowed", "False AddressNotRedundant");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # endpoints,                              index, Ready
          https://[1:2:3],                          0,     Unknown MalformedEndpoint
          https://[2001:db8::1] https://[1:2:3],    1,     True Healthy
          """)
  void malformedEndpointIsNamedAndOthersAreStillObserved(String urls, int index, String ready) {
    // Given
    replica.endpoints = Stream.of(urls.split(" ")).map(url -> new Endpoint(url, null)).toList();
    replica.rounds(20);
    int before = replica.writes;

    // When
    replica.rounds(2 * ROUNDS_A_MINUTE);

    // Then
    assertThat(SimulatedProber.truths(replica.status()))
        .containsEntry("Stalled", "True MalformedEndpoint")
        .containsEntry("Ready", ready);
    assertThat(replica.status().conditions())
        .filteredOn(condition -> condition.type().equals("Stalled"))
        .allMatch(c -> c.message().contains("endpoints[%d].url https://[1:2:3],".formatted(index)));
    assertThat(replica.writes - before).isLessThanOrEqualTo(2);
  }

  @Test
  void recoveryFileProblemIsReportedOnceAndUntilItsNodeWithdrawsIt() {
    // Given
    var leader = new Replica(prober);
    leader.recoveryPages = Map.of("cp-1", "\n", "cp-2", "disk full\n", "cp-3", "other\n");
    leader.rounds(3);

    // When: the replicas no longer answer
    leader.recoveryPages = Map.of();
    leader.rounds(40);

    // Then
    assertThat(leader.status().warnings())
        .anyMatch(c -> c.message().contains("not written on cp-2, cp-3. cp-2 reports: disk full."));
    assertThat(leader.events).containsOnlyOnce("warning RecoveryFileNotWritten");
    leader.recoveryPages = Map.of("cp-2", "\n", "cp-3", "\n");
    leader.rounds(40);
    assertThat(leader.status().warnings()).isEmpty();
  }

  @Test
  void missingKubectlIsAWarningOfItsOwn() {
    // Given
    replica.recoveryPages =
        Map.of("cp-1", "kubectl-missing\n\n", "cp-2", "\n", "cp-3", "kubectl-missing\ndisk full\n");

    // When
    replica.rounds(40);

    // Then
    assertThat(replica.status().warnings())
        .satisfiesExactly(
            file ->
                assertThat(file.message())
                    .contains("not written on cp-3. cp-3 reports: disk full."),
            kubectl -> assertThat(kubectl.message()).contains("on cp-1, cp-3.", "ln -s PATH"));
    assertThat(replica.events).containsOnlyOnce("warning KubectlMissing");
    replica.recoveryPages = Map.of("cp-1", "\n", "cp-3", "\n");
    replica.rounds(40);
    assertThat(replica.status().warnings()).isEmpty();
  }

  /** The replica that leads, with the object that the API server stores. */
  private static final class Replica implements EventRecorder {
    final SimulatedProber prober;
    final EtcdTopologyReconciler reconciler;
    final List<String> events = new ArrayList<>();
    List<Endpoint> endpoints = List.of();
    Map<String, String> recoveryPages = Map.of();
    boolean paused;
    boolean conflict;
    int writes;
    long generation = 1;
    long next;
    @Nullable EtcdTopologyStatus stored;

    Replica(SimulatedProber prober) {
      this.prober = prober;
      this.reconciler =
          new EtcdTopologyReconciler(
              prober,
              new BackupController(
                  null,
                  List.of(),
                  new FakeBackupPods(prober.time),
                  List::of,
                  () -> Layout.KUBEADM,
                  this,
                  new ObjectMapper(),
                  prober.time),
              DrainGuard.DISABLED,
              RepairedCluster.withoutRounds(),
              new RecoveryFileProblems(
                  node -> Optional.ofNullable(recoveryPages.get(node.name())),
                  Runnable::run,
                  () -> prober.time.millis() * 1_000_000),
              this,
              prober.time,
              Pace.DEFAULT);
    }

    void rounds(int count) {
      for (int i = 0; i < count; i++) {
        prober.rounds(1);
        reconcile();
      }
    }

    void reconcile() {
      EtcdTopology topology = SimulatedProber.topology(stored, paused);
      topology.getMetadata().setGeneration(generation);
      if (!endpoints.isEmpty()) {
        var external = new External(endpoints, new SecretRef("etcd"));
        topology.setSpec(
            new EtcdTopologySpec(
                Topology.External, null, external, null, null, null, paused, null, null));
      }
      next = reconciler.reconcile(topology, this::write).getScheduleDelay().orElse(0L);
    }

    private boolean write(EtcdTopology carrier) {
      if (!conflict) {
        writes++;
        stored = carrier.getStatus();
      }
      return !conflict;
    }

    EtcdTopologyStatus status() {
      return stored;
    }

    @Override
    public void normal(HasMetadata on, Reason reason, String message) {
      events.add("normal " + reason.text());
    }

    @Override
    public void warning(HasMetadata on, Reason reason, String message) {
      events.add("warning " + reason.text());
    }
  }
}
