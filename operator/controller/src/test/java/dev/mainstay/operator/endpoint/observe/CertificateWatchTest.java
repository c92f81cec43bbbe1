package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ComponentHealth;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads from a real TLS server, whose certificate has expired at first. */
class CertificateWatchTest {
  private static final Instant NOW = Instant.parse("2100-01-01T00:00:00Z");
  private static final Map<String, IpAddress> NODES = Map.of("cp-1", IpAddress.of("127.0.0.1"));

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger rounds = new AtomicInteger();
  private volatile String protocol = "TLSv1.3";
  private volatile boolean answering = true;
  private volatile boolean resumed;
  private SSLContext tls;
  @AutoClose private SSLServerSocket server;
  private CertificateWatch watch;

  @BeforeEach
  void start() throws Exception {
    tls = TestTls.server();
    TestTls.show(tls, "expired");
    server =
        (SSLServerSocket)
            tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(this::serve);
    watch =
        new CertificateWatch(
            server.getLocalPort(),
            served -> {
              rounds.incrementAndGet();
              return List.of();
            },
            nanos::get);
  }

  /** Unlike the JDK's server, an API server may resume a session after it has a new certificate. */
  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void renewalIsSeenAndNoSessionIsResumed(String version) throws Exception {
    // Given
    protocol = version;
    nextAnswer();
    Instant old = nextAnswer();

    // When
    TestTls.show(tls, "server");

    // Then
    assertThat(old).isBefore(NOW);
    assertThat(nextAnswer()).isAfter(NOW);
    assertThat(resumed).isFalse();
  }

  @Test
  void silentServerKeepsItsDate() {
    // Given
    Instant shown = nextAnswer();
    answering = false;

    // When
    CertificateDates read = after(90, NODES);

    // Then
    assertThat(read.notAfter("cp-1")).contains(shown);
    assertThat(read.silent()).containsExactly("cp-1");
  }

  @ParameterizedTest
  @CsvSource({"9, 0", "10, 1"})
  void silentServerIsAskedAgainSoon(int seconds, int more) {
    // Given
    answering = false;
    after(0, NODES);
    rounds.set(0);

    // When
    after(seconds, NODES);

    // Then
    assertThat(rounds).hasValue(more);
  }

  @Test
  void leaderAsksAtOnceWhenASilentServerIsBack() {
    // Given a clock that stands still
    var lookups =
        new BackgroundLookups(
            Runnable::run,
            () -> 0,
            watch,
            () -> ComponentHealth.NONE,
            Optional::empty,
            endpoint -> {});
    answering = false;
    lookups.latest("main", question());
    answering = true;
    nextAnswer();
    rounds.set(0);

    // When
    lookups.latest("main", question());
    lookups.latest("main", question());

    // Then
    assertThat(rounds).hasValue(1);
  }

  @Test
  void removedNodeIsForgotten() {
    // Given
    nextAnswer();

    // When, then
    assertThat(after(90, Map.of())).isEqualTo(CertificateDates.NONE);
  }

  @ParameterizedTest(name = "{0}, {1} s after the leader has read it: {2} more")
  @CsvSource({"server, 89, 0", "server, 90, 1", "expired, 9, 0", "expired, 10, 1"})
  void readsSeldomUnlessExpired(String certificate, int seconds, int more) throws Exception {
    // Given
    TestTls.show(tls, certificate);
    nextAnswer();
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    watch.read(NODES, server.getLocalPort());
    rounds.set(0);

    // When
    after(seconds, NODES);

    // Then
    assertThat(rounds).hasValue(more);
  }

  @ParameterizedTest(name = "this replica knows of a flaw: {0}")
  @CsvSource({"false, 1", "true, 0"})
  void readsAtOnceWhatTheLeaderHasFound(boolean known, int more) throws Exception {
    // Given
    TestTls.show(tls, "server");
    nextAnswer();
    watch.expectRenewal(known);
    rounds.set(0);

    // When
    watch.leaderHasFoundAFlaw();
    after(1, NODES);
    after(1, NODES);

    // Then
    assertThat(rounds).hasValue(more);
  }

  @Test
  void replicaThatLeadsAgainKnowsOfARenewalInBetween() throws Exception {
    // Given
    var lookups =
        new BackgroundLookups(
            Runnable::run,
            nanos::get,
            watch,
            () -> ComponentHealth.NONE,
            Optional::empty,
            endpoint -> {});
    lookups.latest("main", question());
    TestTls.show(tls, "server");
    Instant renewed = nextAnswer();

    // When, then
    assertThat(lookups.latest("main", question()).dates().notAfter("cp-1")).contains(renewed);
  }

  private BackgroundLookups.Question question() {
    return new BackgroundLookups.Question(
        NODES, server.getLocalPort(), Set.of(), Set.of(), 8443, Set.of());
  }

  /** On a busy machine, a handshake may exceed the reader's time limit. */
  private Instant nextAnswer() {
    return await()
        .atMost(Duration.ofMinutes(2))
        .pollDelay(Duration.ZERO)
        .until(() -> after(90, NODES), read -> read.silent().isEmpty())
        .notAfter("cp-1")
        .orElseThrow();
  }

  private CertificateDates after(int seconds, Map<String, IpAddress> nodes) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    watch.refresh(nodes, NOW);
    return watch.dates(NODES.keySet());
  }

  private void serve() {
    while (!server.isClosed()) {
      try (var client = (SSLSocket) server.accept()) {
        client.setEnabledProtocols(new String[] {protocol});
        if (answering) {
          long accepted = System.currentTimeMillis();
          client.startHandshake();
          if (client.getSession().getCreationTime() < accepted) {
            resumed = true;
          }
          var _ = client.getInputStream().read();
        }
      } catch (IOException e) {
        // The client has left, or the server was closed.
      }
    }
  }
}
