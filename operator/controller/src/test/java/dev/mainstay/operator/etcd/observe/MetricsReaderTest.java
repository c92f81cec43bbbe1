package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.observe.MetricsReader.Target;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.repair.SimulatedRounds;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks how often metrics are read, and that the rounds do not wait for them. */
@Timeout(60)
class MetricsReaderTest {
  private static final ProbeTimes TIMES =
      new ProbeTimes(
          Duration.ofSeconds(2),
          Duration.ofSeconds(30),
          Duration.ofSeconds(1),
          Rules.DEFAULT_HOLD,
          Duration.ofSeconds(30));
  private static final int ROUNDS_A_MINUTE = 30;

  private final InstantEtcd etcd = new InstantEtcd(3);
  private long seconds;

  @Test
  void followersAreReadInEverySecondRoundAndLeaderEveryThirtySeconds() throws InterruptedException {
    // Given
    MetricsReader reader = reader(MetricsDetour.NONE);

    // When
    Performance seen = rounds(reader, 10 * ROUNDS_A_MINUTE);

    // Then
    assertThat(etcd.pages).hasValue(2 * 150 + 20);
    assertThat(List.of(1L, 2L, 3L)).allMatch(seen::measured);
    assertThat(seen.recent()).containsKeys(2L, 3L);
  }

  @Test
  void leaderIsReadOftenWhileAMemberIsMissing() {
    // Given
    var cluster = SimulatedRounds.ofThree().confirmed();
    boolean seldomBefore = leader(cluster).seldom();

    // When
    cluster.part(3).fate = Fate.DOWN;

    // Then
    assertThat(seldomBefore).isTrue();
    assertThat(leader(cluster.confirmed()).seldom()).isFalse();
  }

  private Target leader(SimulatedRounds cluster) {
    List<Answer> answers = cluster.rounds().seen().seen().answers();
    return Target.of(
            Map.of(answers.getFirst().host(), etcd.url(1)),
            answers,
            List.of(),
            cluster.view(),
            false)
        .get(1L);
  }

  @Test
  void timesAreNotMeasuredMoreOftenThanEveryThirtySeconds() throws InterruptedException {
    assertThat(rounds(reader(MetricsDetour.NONE), ROUNDS_A_MINUTE / 2).measured(2)).isFalse();
  }

  @Test
  void memberWithoutMetricsIsAskedLessOften() throws InterruptedException {
    // Given
    etcd.servesMetrics = false;
    MetricsReader reader = reader(MetricsDetour.NONE);

    // When
    Performance seen = rounds(reader, 20 * ROUNDS_A_MINUTE);

    // Then: three times at first, and then every thirty seconds
    assertThat(etcd.pages).hasValue(3 * (3 + 39));
    assertThat(seen).isEqualTo(Performance.NONE);
  }

  @Test
  void oldPageSaysNothingAboutLinks() throws InterruptedException {
    // Given
    MetricsReader reader = reader(MetricsDetour.NONE);
    rounds(reader, 1);
    etcd.servesMetrics = false;

    // When
    Performance seen = rounds(reader, 6);

    // Then
    assertThat(seen.recent()).isEmpty();
  }

  @Test
  void clientPortIsLeftAloneWhileTheDetourWorks() throws InterruptedException {
    // Given
    etcd.servesMetrics = false;
    MetricsReader reader = reader((member, host, node) -> InstantEtcd.page(member, seconds));

    // When
    Performance seen = rounds(reader, 2 * ROUNDS_A_MINUTE);

    // Then
    assertThat(etcd.pages).hasValue(3);
    assertThat(List.of(1L, 2L, 3L)).allMatch(seen::measured);
    assertThat(seen.recent()).containsKeys(2L, 3L);
  }

  @Test
  void returnedMemberIsReadAtOnce() throws InterruptedException {
    // Given
    etcd.servesMetrics = false;
    MetricsReader reader = reader(MetricsDetour.NONE);
    rounds(reader, 2 * ROUNDS_A_MINUTE);
    round(reader, 2);
    etcd.servesMetrics = true;

    // When
    Performance seen = rounds(reader, 1);

    // Then
    assertThat(seen.recent()).containsOnlyKeys(3L);
  }

  @Test
  void roundsProveLinksAndAskOnlyTheReplicaOfEachNode() throws InterruptedException {
    // Given
    etcd.servesMetrics = false;
    Set<String> asked = ConcurrentHashMap.newKeySet();
    MetricsDetour detour =
        (member, host, node) -> {
          asked.add(member + " " + node.orElseThrow());
          return InstantEtcd.page(member, 1);
        };
    try (var prober = prober(detour)) {
      // When
      for (int i = 0; i < 10; i++) {
        prober.round();
        seconds += 2;
      }

      // Then
      assertThat(asked).containsExactlyInAnyOrder("1 192.0.2.1", "2 192.0.2.2", "3 192.0.2.3");
      assertThat(prober.latest().orElseThrow().view().links().working()).hasSize(3);
    }
  }

  @Test
  void roundsDoNotDependOnMetrics() throws InterruptedException {
    // Given
    etcd.hangs = true;
    try (var prober = prober(MetricsDetour.NONE)) {
      // When
      for (int i = 0; i < 10; i++) {
        prober.round();
        seconds += 2;
      }

      // Then
      var view = prober.latest().orElseThrow().view();
      assertThat(view.faultToleranceNow()).hasValue(1);
      assertThat(view.findings()).hasSize(3).allMatch(f -> f.good());
      assertThat(view.latest().performance()).isEqualTo(Performance.NONE);
    }
  }

  private EtcdProber prober(MetricsDetour detour) {
    var targets = EtcdSamples.targets(2379, etcd.nodes(), List.of());
    return new EtcdProber(() -> targets, etcd, detour, Clock.systemUTC(), this::nanos, TIMES);
  }

  private MetricsReader reader(MetricsDetour detour) {
    return new MetricsReader(etcd, detour, TIMES, this::nanos, Runnable::run);
  }

  private Performance rounds(MetricsReader reader, int count) throws InterruptedException {
    Performance seen = Performance.NONE;
    for (int i = 0; i < count; i++) {
      seen = round(reader, 3);
    }
    return seen;
  }

  private Performance round(MetricsReader reader, int members) throws InterruptedException {
    Map<Long, Target> targets = new TreeMap<>();
    LongStream.rangeClosed(1, members)
        .forEach(i -> targets.put(i, new Target(etcd.url(i), "", Optional.empty(), i == 1)));
    Performance seen = reader.next(targets, Instant.EPOCH.plusSeconds(seconds));
    seconds += 2;
    return seen;
  }

  private long nanos() {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
