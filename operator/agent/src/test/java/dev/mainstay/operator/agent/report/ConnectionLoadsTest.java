package dev.mainstay.operator.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.report.ConnectionLoad;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionLoadsTest {
  @ParameterizedTest(name = "{0}, then {1}: {2}")
  @CsvSource({
    "none, 40/100 39/100, none",
    "none, 40/100 40/100, near",
    "near, 70/100 0/100, near",
    "near, 69/100, none",
    "none, 100/100 0/100, near",
    "none, 100/100, full",
    "near, 100/100 99/100, near",
    "full, 100/100 90/100, full",
    "full, 100/100 89/100, near",
    "none, 0/100 80/900, near",
    "none, 100/100 older, near",
    "full, older, none"
  })
  void warningComesBeforeOneLoadBalancerIsFull(String before, String counts, String after) {
    List<String> pages =
        Stream.of(counts.split(" ", -1))
            .map(one -> one.replaceAll("(.*)/(.*)", "{\"connections\":$1,\"limit\":$2}"))
            .toList();

    assertThat(new ConnectionLoads(load(before), 0).next(pages, 60_000).load())
        .isEqualTo(load(after));
  }

  @ParameterizedTest(name = "{0} connections, and alone for {1} ms: {2}")
  @CsvSource({"80, 59000, near", "200, 59000, near", "80, 60000, none", "79, 1000, none"})
  void warningStaysWhileTheOtherOneMayStillHaveClients(int connections, long alone, String after) {
    // Given
    String page = "{\"connections\":%d,\"limit\":100}";
    long stop = 1_000_000;
    List<String> both = List.of(page.formatted(connections / 2), page.formatted(connections / 2));
    List<String> one = List.of(page.formatted(5));

    // When
    var loads = ConnectionLoads.NONE.next(both, stop).next(one, stop + 1).next(one, stop + alone);

    // Then
    assertThat(loads.load()).isEqualTo(load(after));
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.7 100, 192.0.2.7 80, 192.0.2.7 90",
    "192.0.2.7 60, 2001:db8::7 100, 2001:db8::7 50",
    "192.0.2.7 20, ' ', ''",
    "' ', '<script> 100', ''"
  })
  void addressWithALargeShareIsNamed(String first, String second, String named) {
    // Given
    String page = "{\"connections\":100,\"limit\":100,\"busiest\":\"%s\"}";

    // When
    var loads =
        ConnectionLoads.NONE.next(List.of(page.formatted(first), page.formatted(second)), 0);

    // Then
    ConnectionLoad.Share share = loads.load().busiest();
    assertThat(share == null ? "" : share.address() + " " + share.percent()).isEqualTo(named);
  }

  private static ConnectionLoad load(String state) {
    return state.equals("none") ? null : new ConnectionLoad(100, state.equals("full"));
  }
}
