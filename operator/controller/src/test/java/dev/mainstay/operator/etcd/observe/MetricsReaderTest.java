package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Histogram;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.observe.MetricsReader.Target;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Rules;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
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

  private final Cluster etcd = new Cluster();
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
    MetricsReader reader = reader((member, host, node) -> Cluster.page(member, seconds));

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
          return Cluster.page(member, 1);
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
    var targets =
        new EtcdTargets("main", 2379, etcd.nodes(), true, 1, List.of(), Map.of(), 0, false, false);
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

  /** Three members that answer at once, without a network. */
  private static final class Cluster implements EtcdClient {
    final AtomicInteger pages = new AtomicInteger();
    volatile boolean servesMetrics = true;
    volatile boolean hangs;

    URI url(long i) {
      return URI.create("https://192.0.2." + i + ":2379");
    }

    List<NodeFact> nodes() {
      return IntStream.rangeClosed(1, 3)
          .mapToObj(i -> new NodeFact("cp-" + i, "192.0.2." + i, true))
          .toList();
    }

    private static long id(URI url) {
      return Long.parseLong(url.getHost().substring("192.0.2.".length()));
    }

    @Override
    public void refreshCredentials() {}

    @Override
    public MemberStatus status(URI url, Duration timeout) {
      return new MemberStatus(
          0xC1, id(url), "3.6.4", 1, 7, 100, false, List.of(), 100, Space.UNKNOWN);
    }

    @Override
    public ReadProof linearizableRead(URI url, Duration timeout) {
      return ReadProof.ANSWERED;
    }

    @Override
    public boolean worksAsBefore(URI url, MemberStatus known, Duration timeout) {
      return true;
    }

    @Override
    public MemberView localMembers(URI url, Duration timeout) {
      return new MemberView(
          0xC1,
          id(url),
          LongStream.rangeClosed(1, 3)
              .mapToObj(
                  i ->
                      new Member(
                          i,
                          "cp-" + i,
                          false,
                          List.of("https://192.0.2." + i + ":2380"),
                          List.of(url(i).toString())))
              .toList());
    }

    @Override
    public MemberMetrics metrics(URI url, Duration timeout) throws EtcdCallException {
      int page = pages.incrementAndGet();
      if (hangs) {
        sleep();
      }
      if (!servesMetrics) {
        throw new EtcdCallException(Failure.UNREACHABLE, "HTTP status 404", null);
      }
      return page(id(url), page);
    }

    static MemberMetrics page(long member, long writes) {
      var counts = new TreeMap<Double, Long>(Map.of(Double.POSITIVE_INFINITY, writes));
      return new MemberMetrics(
          member,
          Map.of(new Latency(Kind.WAL_FSYNC, 0), new Histogram(counts)),
          0,
          Set.of(1L, 2L, 3L));
    }

    private static void sleep() throws EtcdCallException {
      try {
        Thread.sleep(Duration.ofMinutes(5));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new EtcdCallException(Failure.TIMEOUT, "broken off", e);
      }
    }

    @Override
    public Optional<Instant> servedUntil(URI url) {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
