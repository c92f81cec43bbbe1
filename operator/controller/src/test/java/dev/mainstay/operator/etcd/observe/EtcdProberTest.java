package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.FakeEtcd;
import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import dev.mainstay.operator.etcd.client.GrpcEtcdClient;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.etcd.client.TlsFiles;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.Assessment.Obstacle;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs rounds against real TLS servers. Only members that do not answer take time. */
@Timeout(300)
@Execution(CONCURRENT)
class EtcdProberTest {
  /** Timeout for members that answer. The first TLS handshakes take seconds on a busy machine. */
  private static final ProbeTimes PATIENT = times(Duration.ofSeconds(30));

  /** Timeout for members that never answer, over connections that are already open. */
  private static final ProbeTimes BRIEF = times(Duration.ofSeconds(5));

  @TempDir Path folder;
  private TlsFiles files;
  @AutoClose private FakeEtcd etcd;

  @BeforeEach
  void start() throws Exception {
    files = TestTls.place(folder, "ca", "client", "client-pkcs1");
    etcd = FakeEtcd.of(Mode.UP, Mode.UP, Mode.UP);
  }

  @Test
  void threeMembersTolerateOneFailure() throws Exception {
    // When
    TopologyView view = rounds(2);

    // Then
    assertThat(view.state()).isEqualTo(State.Healthy);
    assertThat(view.faultToleranceNow()).hasValue(1);
    assertThat(view.findings())
        .extracting(MemberResult::title, MemberResult::role, MemberResult::health)
        .containsExactly(
            tuple("cp-1", Role.Leader, Health.Participating),
            tuple("cp-2", Role.Follower, Health.Participating),
            tuple("cp-3", Role.Follower, Health.Participating));
  }

  @Test
  void roundSendsThreeRequestsPerMemberAndOneForTheRestore() throws Exception {
    // When
    rounds(2);

    // Then
    assertThat(etcd.byKind)
        .containsExactlyInAnyOrderEntriesOf(
            Map.of("status", 6, "linearizable read", 6, "local member list", 6, "local read", 2));
  }

  @Test
  void healthyMembersAreReadOnlyUntilDetailsAreOld() throws Exception {
    // Given
    var time = new AtomicLong(1);
    try (var client = new GrpcEtcdClient(files);
        var prober = prober(client, targets(nodes()), PATIENT, time::get)) {
      prober.round();
      prober.round();
      etcd.byKind.clear();

      // When
      for (int round = 0; round < 5; round++) {
        time.addAndGet(Duration.ofSeconds(2).toNanos());
        prober.round();
      }

      // Then
      assertThat(etcd.byKind)
          .containsExactlyInAnyOrderEntriesOf(
              Map.of(
                  "status",
                  3,
                  "linearizable read",
                  5 * 3,
                  "local member list",
                  3,
                  "local read",
                  1));
      assertThat(prober.latest().orElseThrow().view().state()).isEqualTo(State.Healthy);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HANGING", "ISOLATED", "READ_HANGING"})
  void deadMemberIsNoticedByFirstReadAfterRest(Mode mode) throws Exception {
    // Given
    try (var client = new GrpcEtcdClient(files);
        var prober = prober(client, BRIEF)) {
      while (prober.latest().filter(EtcdObservation::atRest).isEmpty()) {
        prober.round();
      }

      // When
      etcd.mode(3, mode);
      prober.round();
      prober.round();

      // Then
      assertThat(prober.latest().orElseThrow().view().faultToleranceNow()).hasValue(0);
    }
  }

  @Test
  void alarmIsReadWithoutExtraRequest() throws Exception {
    etcd.alarms = List.of("memberID:3 alarm:NOSPACE ");

    // When
    TopologyView view = rounds(2);

    // Then
    assertThat(etcd.calls).hasValue(2 * (3 * 3 + 1));
    assertThat(view.troubles().alarms()).containsExactly(new Alarm(Alarm.Kind.NOSPACE, 3));
    assertThat(view.findings()).allMatch(MemberResult::good);
  }

  @Test
  void answersAreMatchedByMemberId() throws Exception {
    replaceMembers(Mode.UP, Mode.UP, Mode.UP, Mode.UP, Mode.UP);
    etcd.kill(3);
    for (int seed = 0; seed < 10; seed++) {
      List<NodeFact> nodes = new ArrayList<>(nodes());
      Collections.shuffle(nodes, new Random(seed));

      // When
      TopologyView view = rounds(2, nodes);

      // Then
      assertThat(view.findings())
          .as("seed %d", seed)
          .extracting(MemberResult::title)
          .containsExactly("cp-1", "cp-2", "cp-3", "cp-4", "cp-5");
      assertThat(health(view, 3)).isEqualTo(Health.Unreachable);
      assertThat(view.faultToleranceNow()).hasValue(1);
    }
  }

  @Test
  void refusedPortLowersToleranceAfterTwoRounds() throws Exception {
    etcd.kill(3);

    // When
    TopologyView view = rounds(2);

    // Then
    assertThat(view.faultToleranceNow()).hasValue(0);
    assertThat(health(view, 3)).isEqualTo(Health.Unreachable);
  }

  @Test
  void hangingMemberDoesNotDelayOthers() throws Exception {
    long start = System.nanoTime();

    // When
    TopologyView view = roundsAfter(2, Mode.HANGING);

    // Then
    assertThat(health(view, 2)).isEqualTo(Health.Unreachable);
    assertThat(health(view, 3)).isEqualTo(Health.Participating);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(100));
  }

  @Test
  void isolatedFollowerIsNotHealthy() throws Exception {
    // When
    TopologyView view = roundsAfter(3, Mode.ISOLATED);

    // Then
    assertThat(health(view, 3)).isEqualTo(Health.Isolated);
    assertThat(view.faultToleranceNow()).hasValue(0);
  }

  @Test
  void hangingReadProvesNothing() throws Exception {
    // When
    TopologyView view = roundsAfter(3, Mode.READ_HANGING);

    // Then
    assertThat(health(view, 3)).isEqualTo(Health.ReadFailed);
    assertThat(view.faultToleranceNow()).hasValue(0);
    assertThat(view.faultToleranceUpper()).hasValue(1);
  }

  @Test
  void learnerAndUnstartedVoterAreDistinguished() throws Exception {
    replaceMembers(Mode.UP, Mode.UP, Mode.UP, Mode.LEARNER, Mode.UNSTARTED);

    // When
    TopologyView view = rounds(2);

    // Then
    assertThat(health(view, 4)).isEqualTo(Health.Replicating);
    assertThat(health(view, 5)).isEqualTo(Health.Unstarted);
    assertThat(view.quorum().orElseThrow().voters()).isEqualTo(4);
    assertThat(view.faultToleranceNow()).hasValue(0);
  }

  @Test
  void deniedReadProvesQuorum() throws Exception {
    replaceMembers(Mode.READ_DENIED, Mode.READ_DENIED, Mode.READ_DENIED);

    // When
    TopologyView view = rounds(2);

    // Then
    assertThat(view.faultToleranceNow()).hasValue(1);
  }

  @Test
  void twoClusterIdsAreSplitBrainAtOnce() throws Exception {
    replaceMembers(Mode.UP, Mode.UP, Mode.OTHER_CLUSTER);

    // When
    TopologyView view = rounds(1);

    // Then
    assertThat(view.state()).isEqualTo(State.SplitBrain);
  }

  @Test
  void rejectedCredentialsMakeStateUnknown() throws Exception {
    files = TestTls.place(folder, "ca", "stranger", "stranger");
    // When
    TopologyView view = rounds(3);

    // Then
    assertThat(view.state()).isEqualTo(State.Unknown);
    assertThat(view.latest().obstacle()).isEqualTo(Obstacle.CREDENTIALS_REJECTED);
  }

  @Test
  void missingCredentialsMakeStateUnknown() throws Exception {
    files = TlsFiles.ofHost(folder.resolve("nowhere"));
    replaceMembers(Mode.UP);

    // When
    TopologyView view = rounds(3);

    // Then
    assertThat(view.state()).isEqualTo(State.Unknown);
    assertThat(view.latest().obstacle()).isEqualTo(Obstacle.CREDENTIALS_MISSING);
    assertThat(etcd.calls).hasValue(0);
  }

  @Test
  void runsRoundsUntilClosed() throws Exception {
    try (var client = new GrpcEtcdClient(files);
        var prober = prober(client, PATIENT)) {
      var observations = new LinkedBlockingQueue<EtcdObservation>();
      prober.listen(observations::add);

      // When
      prober.start();

      // Then
      EtcdObservation healthy;
      do {
        healthy = observations.poll(100, TimeUnit.SECONDS);
        assertThat(healthy).as("a round within 100 s").isNotNull();
      } while (healthy.view().state() != State.Healthy);
      assertThat(prober.latest()).isPresent();
    }
  }

  private void replaceMembers(Mode... modes) throws Exception {
    etcd.close();
    etcd = FakeEtcd.of(modes);
  }

  private TopologyView rounds(int count) throws InterruptedException {
    return rounds(count, nodes());
  }

  private TopologyView rounds(int count, List<NodeFact> nodes) throws InterruptedException {
    return rounds(count, files, targets(nodes));
  }

  static TopologyView rounds(int count, TlsFiles files, EtcdTargets targets)
      throws InterruptedException {
    try (var client = new GrpcEtcdClient(files);
        var prober = prober(client, targets, PATIENT, System::nanoTime)) {
      for (int i = 0; i < count; i++) {
        prober.round();
      }
      return prober.latest().orElseThrow().view();
    }
  }

  /** Opens the connections, then changes the behaviour of one member, and runs two more rounds. */
  private TopologyView roundsAfter(int member, Mode mode) throws InterruptedException {
    try (var client = new GrpcEtcdClient(files);
        var connecting = prober(client, PATIENT);
        var prober = prober(client, BRIEF)) {
      connecting.round();
      etcd.mode(member, mode);
      prober.round();
      prober.round();
      return prober.latest().orElseThrow().view();
    }
  }

  private static ProbeTimes times(Duration callTimeout) {
    return new ProbeTimes(
        Duration.ofMillis(200),
        callTimeout,
        Duration.ofMillis(50),
        Rules.DEFAULT_HOLD,
        Duration.ofSeconds(30));
  }

  private List<NodeFact> nodes() {
    return IntStream.rangeClosed(1, etcd.size())
        .mapToObj(i -> EtcdSamples.node("cp-" + i, FakeEtcd.host(i), true))
        .toList();
  }

  private EtcdTargets targets(List<NodeFact> nodes) {
    return EtcdSamples.targets(etcd.port(), nodes, List.of());
  }

  private EtcdProber prober(GrpcEtcdClient client, ProbeTimes times) {
    return prober(client, targets(nodes()), times, System::nanoTime);
  }

  private static EtcdProber prober(
      GrpcEtcdClient client, EtcdTargets targets, ProbeTimes times, LongSupplier nanos) {
    return new EtcdProber(
        () -> targets, client, MetricsDetour.NONE, Clock.systemUTC(), nanos, times);
  }

  private static Health health(TopologyView view, long id) {
    return view.findings().stream()
        .filter(f -> f.member().id() == id)
        .map(MemberResult::health)
        .findFirst()
        .orElseThrow();
  }
}
