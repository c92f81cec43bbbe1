package dev.mainstay.operator.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.training.StandInApi;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Replicas, each with its own client, compete for one lease in the stand-in API server. */
@Execution(CONCURRENT)
class LeaderElectionTest {
  private static final String NAMESPACE = "mainstay-system";

  /** The library also checks the times on the real clock, so here they are this much longer. */
  private static final int STRETCH = 100;

  private final AtomicLong nanos = new AtomicLong(1);
  private final LeaseTimes times =
      new LeaseTimes(
          LeaseTimes.DEFAULT.duration().multipliedBy(STRETCH),
          LeaseTimes.DEFAULT.renewDeadline().multipliedBy(STRETCH),
          Duration.ofMillis(30),
          LeaseTimes.DEFAULT.fresh().multipliedBy(STRETCH),
          LeaseTimes.DEFAULT.patience().multipliedBy(STRETCH),
          nanos::get);

  /** How often each replica has looked at the lease. */
  private final List<AtomicInteger> looks = new ArrayList<>();

  private final CountDownLatch requestHangs = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicBoolean apiHangs = new AtomicBoolean();

  /** HTTP methods of all requests of the replicas. */
  private final Queue<String> methods = new ConcurrentLinkedQueue<>();

  private final Interceptor hang =
      new Interceptor() {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
          methods.add(request.method());
          while (apiHangs.get()) {
            requestHangs.countDown();
            sleep(Duration.ofMillis(100));
          }
        }
      };
  private final List<AutoCloseable> opened = new ArrayList<>();
  private StandInApi api;

  @BeforeEach
  void startApi(@TempDir Path folder) throws Exception {
    api = new StandInApi(folder);
  }

  @AfterEach
  void closeAll() throws Exception {
    apiHangs.set(false);
    for (AutoCloseable open : opened.reversed()) {
      open.close();
    }
    api.close();
    threads.shutdownNow();
  }

  @Test
  void onlyOneReplicaLeadsDuringSlowStart() {
    // Given
    var starts = new AtomicInteger();
    var stops = new AtomicInteger();
    var up = new CompletableFuture<AutoCloseable>();

    // When
    for (String pod : List.of("a", "b", "c")) {
      candidate(
          pod,
          () -> {
            starts.incrementAndGet();
            return up.join();
          });
    }
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> starts.get() > 0);
      run(8);
    } finally {
      up.complete(stops::incrementAndGet);
    }
    run(2);

    // Then
    assertThat(starts).hasValue(1);
    assertThat(stops).hasValue(0);
  }

  @Test
  void lostLeaseInterruptsStart() throws Exception {
    // Given
    var start = new EndlessStart();
    LeaderElection leadership = candidate("a", start::get);
    assertThat(start.begun.await(60, TimeUnit.SECONDS)).isTrue();

    // When
    writeLease("b", ZonedDateTime.now(ZoneOffset.UTC));
    skip(Duration.ofSeconds(2));

    // Then
    assertThat(start.ended.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(leadership.leading()).isFalse();
  }

  @Test
  void closeInterruptsStartAndReleasesLease() throws Exception {
    // Given
    var start = new EndlessStart();
    LeaderElection leadership = candidate("a", start::get);
    assertThat(start.begun.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(leadership.leading()).isFalse();

    // When
    leadership.close();

    // Then: a released lease still has the name, and lasts for one more second
    assertThat(start.ended.getCount()).isZero();
    assertThat(lease().getSpec().getLeaseDurationSeconds()).isEqualTo(1);
  }

  @Test
  void failedStartReleasesLease() throws Exception {
    // When
    LeaderElection leadership =
        candidate(
            "a",
            () -> {
              throw new IllegalStateException("no list of pods in time");
            });

    // Then
    await().atMost(Duration.ofMinutes(1)).until(leadership::lost);
  }

  @Test
  void reconcilersStopBeforeLeaseExpiresIfRenewalHangs() throws Exception {
    // Given
    var up = new CountDownLatch(1);
    var stopped = new CountDownLatch(1);
    candidate(
        "a",
        () -> {
          up.countDown();
          return stopped::countDown;
        });
    assertThat(up.await(60, TimeUnit.SECONDS)).isTrue();

    // When
    apiHangs.set(true);
    skip(Duration.ofSeconds(2));
    assertThat(requestHangs.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(stopped.getCount()).isOne();
    skip(Duration.ofMillis(2500));

    // Then
    assertThat(stopped.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void leaderSendsOneRequestInTwoSeconds() throws Exception {
    // Given
    var up = new CountDownLatch(1);
    candidate(
        "a",
        () -> {
          up.countDown();
          return () -> {};
        });
    assertThat(up.await(60, TimeUnit.SECONDS)).isTrue();
    methods.clear();

    // When
    run(8);

    // Then
    assertThat(methods).hasSize(4).containsOnly("PATCH");
  }

  @Test
  void replicaTakesLeaseOfSilentLeader() throws Exception {
    // Given
    writeLease("b", ZonedDateTime.now(ZoneOffset.UTC));
    var start = new EndlessStart();

    // When
    candidate("a", start::get);
    run(5);
    assertThat(start.begun.getCount()).isOne();
    skip(Duration.ofMillis(1100));

    // Then
    assertThat(start.begun.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(lease().getSpec().getHolderIdentity()).isEqualTo("a");
  }

  @Test
  void replicaThatDoesNotLeadNoticesHangingServer() throws Exception {
    // Given
    writeLease("b", ZonedDateTime.now(ZoneOffset.UTC));
    LeaderElection follower = candidate("a", () -> () -> {});
    run(1);
    assertThat(follower.lost()).isFalse();

    // When
    apiHangs.set(true);
    assertThat(requestHangs.await(60, TimeUnit.SECONDS)).isTrue();
    skip(Duration.ofSeconds(8));

    // Then
    assertThat(follower.lost()).isTrue();
  }

  @Test
  void leaderWithWrongClockKeepsLease() throws Exception {
    // Given
    var started = new AtomicBoolean();
    ZonedDateTime behind = ZonedDateTime.now(ZoneOffset.UTC).minusHours(1);
    writeLease("b", behind);

    // When
    candidate(
        "a",
        () -> {
          started.set(true);
          return () -> {};
        });
    for (int second = 1; second <= 8; second++) {
      run(1);
      writeLease("b", behind.plusSeconds(second));
    }

    // Then
    assertThat(started).isFalse();
  }

  @Test
  void replicaCannotTakeLeaseThatAnotherOneTookSinceItLooked() {
    // Given
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    writeLease("b", now);
    KubernetesClient client = client();
    var lease = new SeenLease(NAMESPACE, LeaderElection.LEASE, "a", times, _ -> {});
    var _ = lease.get(client);

    // When
    writeLease("c", now);

    // Then
    var own = new LeaderElectionRecord("a", Duration.ofSeconds(6), now, now, 1);
    assertThatThrownBy(() -> lease.update(client, own)).hasMessageContaining("Conflict");
  }

  @Test
  void newSessionOfTheSameReplicaBeginsANewTerm() {
    // Given
    ZonedDateTime earlier = ZonedDateTime.parse("2026-01-01T00:00:00Z");
    writeLease("a", earlier);

    // When
    candidate("a", () -> () -> {});

    // Then
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !lease().getSpec().getRenewTime().isEqual(earlier));
    assertThat(lease().getSpec().getAcquireTime()).isNotEqualTo(earlier);
  }

  private void skip(Duration time) {
    nanos.addAndGet(time.multipliedBy(STRETCH).toNanos());
  }

  /** Advances the clock, and lets each replica make a whole attempt in each second. */
  private void run(int seconds) {
    awaitAttempts();
    for (int i = 0; i < seconds; i++) {
      skip(Duration.ofSeconds(1));
      awaitAttempts();
    }
  }

  private void awaitAttempts() {
    for (AtomicInteger count : looks) {
      int before = count.get();
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(10))
          .until(() -> count.get() >= before + 2);
    }
  }

  private LeaderElection candidate(String pod, Supplier<AutoCloseable> reconcilers) {
    var settings =
        Settings.from(
            Map.of(
                "POD_NAME", pod,
                "POD_NAMESPACE", NAMESPACE,
                "NODE_NAME", "cp-1",
                "HOST_IP", "192.0.2.1",
                "MAINSTAY_DATAPLANE_IMAGE", "mainstay/dataplane:dev",
                "MAINSTAY_KUBE_VIP_IMAGE", "kube-vip:v1.2.1"));
    var count = new AtomicInteger();
    looks.add(count);
    var candidate =
        new LeaderElection(
            client(), settings, times, threads, _ -> count.incrementAndGet(), reconcilers);
    opened.add(candidate);
    return candidate;
  }

  /** Requests hang while {@code apiHangs} is true, as if the server were frozen. */
  private KubernetesClient client() {
    KubernetesClient plain = api.client();
    opened.add(plain);
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(plain.getConfiguration())
            .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("hang", hang))
            .build();
    opened.add(client);
    return client;
  }

  private Lease lease() {
    return client().leases().inNamespace(NAMESPACE).withName(LeaderElection.LEASE).get();
  }

  private void writeLease(String holder, ZonedDateTime renewed) {
    Lease lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withName(LeaderElection.LEASE)
            .withNamespace(NAMESPACE)
            .endMetadata()
            .withNewSpec()
            .withHolderIdentity(holder)
            .withLeaseDurationSeconds(Math.toIntExact(times.duration().toSeconds()))
            .withAcquireTime(renewed)
            .withRenewTime(renewed)
            .endSpec()
            .build();
    client().resource(lease).forceConflicts().serverSideApply();
  }

  /** Reconcilers whose start never ends unless it is interrupted. */
  private static final class EndlessStart {
    final CountDownLatch begun = new CountDownLatch(1);
    final CountDownLatch ended = new CountDownLatch(1);

    AutoCloseable get() {
      begun.countDown();
      try {
        Thread.sleep(Duration.ofSeconds(60));
      } catch (InterruptedException e) {
        ended.countDown();
      }
      throw new IllegalStateException("interrupted");
    }
  }

  private static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
