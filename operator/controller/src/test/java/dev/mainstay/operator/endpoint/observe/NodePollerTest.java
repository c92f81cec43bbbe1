package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodePollerTest {
  private static final String REPORT =
      """
      {"node":"cp-1","agent":{"version":"1","time":"2026-01-01T00:00:00.000Z"},\
      "vrrp":[{"address":"192.0.2.100","interface":"eth0","state":"MASTER","since":"","present":true}]}
      """;

  private final AtomicReference<String> body = new AtomicReference<>(REPORT);
  private final AtomicReference<String> token = new AtomicReference<>("t");
  private final Fetcher fetcher =
      new Fetcher(new ObjectMapper(), token::get, System::nanoTime, Duration.ofMinutes(1));

  @AutoClose
  private final LocalServer server = new LocalServer(0, "/", _ -> new Page(200, body.get()));

  private final ClusterClock cluster = new ClusterClock();

  private NodePoller poller() {
    return new NodePoller(
        "cp-1", ip("127.0.0.1"), server.port(), fetcher, Clock.systemUTC(), cluster, () -> {});
  }

  private static void await(NodePoller poller, Predicate<NodeObservation> expected)
      throws InterruptedException {
    Instant end = Instant.now().plus(Duration.ofSeconds(20));
    while (!expected.test(poller.observation())) {
      assertThat(Instant.now()).isBefore(end);
      Thread.sleep(20);
    }
  }

  @Test
  void pollerRecoversFromInvalidToken() throws Exception {
    // Given
    token.set("line\nbreak");
    try (NodePoller poller = poller()) {
      await(poller, s -> s.failures() > 0);

      // When
      token.set("t");

      // Then
      await(poller, s -> s.failures() == 0 && s.report() != null);
      assertThat(poller.observation().report().vrrp().getFirst().state()).isEqualTo("MASTER");
    }
  }

  @Test
  void pollerRecoversFromJsonNull() throws Exception {
    // Given
    body.set("null");
    try (NodePoller poller = poller()) {
      await(poller, s -> s.failures() > 0);

      // When
      body.set(REPORT);

      // Then
      await(poller, s -> s.failures() == 0 && s.report() != null);
    }
  }

  @Test
  void answerContainsAgentTimeAndReport() {
    // When
    NodeReport.Answer answer =
        fetcher
            .text(ip("127.0.0.1"), server.port(), "/status")
            .flatMap(text -> fetcher.parsed(text, NodeReport.Answer.class))
            .orElseThrow();

    // Then
    assertThat(answer.time()).isEqualTo("2026-01-01T00:00:00.000Z");
    assertThat(answer.report().node()).isEqualTo("cp-1");
    assertThat(answer.report().vrrp()).hasSize(1);
  }

  @Test
  void learnsTheClockOfItsNode() throws Exception {
    // Given
    Duration ahead = Duration.ofHours(1);
    var move = new Transition(ip("192.0.2.100"), "a", "b", Instant.now(), 0, 0, "c");

    // When
    try (NodePoller poller = poller()) {
      await(
          poller,
          _ -> {
            body.set(
                REPORT.replace("2026-01-01T00:00:00.000Z", Instant.now().plus(ahead).toString()));
            return cluster.date(move).at().isAfter(move.at());
          });
    }

    // Then
    assertThat(Duration.between(move.at(), cluster.date(move).at()))
        .isCloseTo(ahead, Duration.ofMinutes(1));
  }
}
