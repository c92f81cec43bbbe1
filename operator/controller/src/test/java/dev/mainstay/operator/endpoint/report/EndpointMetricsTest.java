package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.report.NodeReport;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointMetricsTest {
  /** The list of moves is limited to 100 entries, so a counter derived from it would stop there. */
  @Test
  void moveCounterGrowsBeyondLengthOfHistory() {
    // Given
    var registry = new SimpleMeterRegistry();
    var answers = new AtomicInteger();
    try (var address =
            new LocalServer(
                0, "/whoami", _ -> new Page(200, "cp-" + answers.incrementAndGet() % 2));
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        var observer = EndpointSamples.observer(threads)) {
      var metrics = new EndpointMetrics(observer, e -> Map.of(), Clock.systemUTC(), registry);

      // When
      int port = address.port();
      observer.watch(
          List.of(
              new EndpointTargets(
                  "main", List.of(ip("127.0.0.1")), port, port, Map.of(), Map.of(), 0, true)));

      // Then
      Awaitility.await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () -> {
                metrics.refresh();
                assertThat(registry.get("mainstay.endpoint.moves").counter().count())
                    .isGreaterThan(100);
              });
      assertThat(registry.get("mainstay.endpoint.interruptions").counter()).isNotNull();
    }
  }

  @ParameterizedTest(name = "answered: {0}, {1} s ago: {2}")
  @CsvSource({"true, 1, 1", "false, 1, 0", "true, 6, NaN", "false, 6, NaN"})
  void oldAnswerIsNotKnown(boolean answered, int seconds, Double value) {
    // Given
    var seen = new EndpointView.AddressView("cp-1", answered, Instant.EPOCH, null);

    // Then
    assertThat(EndpointMetrics.answering(seen, Instant.ofEpochSecond(seconds))).isEqualTo(value);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          NODES,       HOLDERS
          '',          NaN
          '- -',       0
          'V -',       1
          'V V',       2
          'o -',       0
          '? -',       0
          '? ?',       NaN
          """)
  void holdersAreCountedFromFreshReports(String nodes, double holders) {
    // Given: V: the node has the address, o: it has another one, -: it has none, ?: it no longer
    // answers
    Map<String, NodeObservation> observations = new HashMap<>();
    for (String node : nodes.isEmpty() ? new String[0] : nodes.split(" ", -1)) {
      String name = "cp-" + (observations.size() + 1);
      String address = node.equals("o") ? "192.0.2.11" : "192.0.2.10";
      boolean present = !node.equals("-");
      var vrrp = new NodeReport.Vrrp(ip(address), "eth0", "MASTER", null, present);
      var report = EndpointSamples.report(name, vrrp);
      int failures = node.equals("?") ? 1 : 0;
      observations.put(name, new NodeObservation(name, report, Instant.EPOCH, failures));
    }

    // When
    double seen =
        EndpointMetrics.holders(
            new EndpointView(Map.of(), observations, List.of()), ip("192.0.2.10"));

    // Then
    assertThat(seen).isEqualTo(Double.valueOf(holders)); // boxed: NaN equals NaN
  }
}
