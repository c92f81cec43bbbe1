package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.ips;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.sun.net.httpserver.HttpExchange;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses a real HTTP server, to test what is sent over the network. */
class PeerTransitionsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String PAGE =
      """
      {"observer": "cp-2", "endpoints": {}, "holders": {"main": {
        "answers": {"192.0.2.100": "cp-1"},
        "claims": {"192.0.2.100": ["cp-3"]}, "kernels": {"192.0.2.100": ["cp-1", "cp-3"]},
        "heard": ["cp-1", "cp-3"]}}}
      """;

  private static final List<IpAddress> PEER = ips("127.0.0.1");

  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private final List<Runnable> questions = new ArrayList<>();
  private final List<String> changed = new ArrayList<>();
  private volatile String page = PAGE;
  @AutoClose private final LocalServer server = new LocalServer(0, "/observations", this::answer);

  @Test
  void silentPeerDoesNotNameHolders() {
    // Given
    PeerTransitions peers = peers(Runnable::run);

    // When
    await()
        .atMost(Duration.ofMinutes(1)) // a busy test machine may exceed the time limit for a peer
        .until(
            () -> {
              peers.refresh(PEER);
              return !peers.holders("main", NOW).isEmpty();
            });
    var heard = peers.holders("main", NOW.plusSeconds(12));
    var late = peers.holders("main", NOW.plusSeconds(13));
    server.close();
    peers.refresh(PEER);
    var silent = peers.holders("main", NOW);

    // Then
    assertThat(tokens).containsOnly("Bearer t");
    assertThat(heard)
        .isEqualTo(
            Map.of(
                "cp-2",
                new HolderObservation(
                    Map.of(VIP, "cp-1"),
                    Map.of(VIP, Set.of("cp-3")),
                    Map.of(VIP, Set.of("cp-1", "cp-3")),
                    Set.of("cp-1", "cp-3"))));
    assertThat(late).isEmpty();
    assertThat(silent).isEmpty();
  }

  @Test
  @Timeout(60)
  void slowPeerIsAskedOnceAndItsLateAnswerCounts() {
    // Given
    PeerTransitions peers = peers(questions::add);

    // When
    peers.refresh(PEER);
    peers.refresh(PEER);
    var early = peers.holders("main", NOW);
    questions.forEach(Runnable::run);

    // Then
    assertThat(early).isEmpty();
    assertThat(questions).hasSize(1);
    assertThat(peers.holders("main", NOW)).containsOnlyKeys("cp-2");
  }

  @Test
  void onlyNewsStartReconcile() {
    // Given
    PeerTransitions peers = peers(Runnable::run);
    peers.refresh(PEER);
    changed.clear();

    // When
    peers.refresh();
    page = PAGE.replace("cp-3", "cp-4");
    peers.refresh();

    // Then
    assertThat(changed).containsExactly("main");
  }

  @Test
  void removedPeerDoesNotNameHolders() {
    // Given
    PeerTransitions peers = peers(Runnable::run);
    peers.refresh(PEER);

    // When
    peers.refresh(List.of());

    // Then
    assertThat(peers.holders("main", NOW)).isEmpty();
  }

  @Test
  void replicaDoesNotAskItself() {
    // When
    peers(questions::add).refresh(ips("127.0.0.2"));

    // Then
    assertThat(questions).isEmpty();
  }

  /** The time of the fetcher stands still, so that a busy machine exceeds its limit less often. */
  private PeerTransitions peers(Executor threads) {
    return new PeerTransitions(
        new Fetcher(
            new ObjectMapper().registerModule(new JavaTimeModule()),
            () -> "t",
            () -> 0,
            Duration.ofMinutes(1)),
        Clock.fixed(NOW, ZoneOffset.UTC),
        threads,
        ip("127.0.0.2").socket(server.port()),
        changed::add);
  }

  private Page answer(HttpExchange request) {
    tokens.add(request.getRequestHeaders().getFirst("Authorization"));
    return new Page(200, page);
  }
}
