package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.EndpointSamples.status;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.report.EventTexts.Item;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventTextsTest {
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "-,       False, Available,            -",
        "Unknown, False, Available,            -",
        "Unknown, True,  Available,            good",
        "False,   True,  Available,            good",
        "True,    False, Available,            bad",
        "True,    True,  Available,            -",
        "False,   True,  Stalled,              bad",
        "True,    False, Stalled,              good",
        "True,    False, ConfigurationApplied, -",
        "True,    False, Reconciling,          -"
      })
  void eventIsRecordedWhenConditionIsReachedOrLost(
      String before, String now, String type, String expected) {
    // Given
    var known = before == null ? null : status(null, condition(type, before));

    // When
    List<Item> news = EventTexts.of(known, status(null, condition(type, now)));

    // Then
    assertThat(news.stream().map(n -> n.good() ? "good" : "bad"))
        .isEqualTo(expected == null ? List.of() : List.of(expected));
  }

  @ParameterizedTest
  @CsvSource({"True, 0", "Unknown, 0", "False, 1"})
  void newLeaderReportsOnlyWhatIsWrong(String now, int events) {
    // Given
    var withdrawn =
        new Condition("Available", "Unknown", "NoOperatorLeads", "", 1L, "2026-01-01T00:00:00Z");

    // When
    List<Item> news =
        EventTexts.of(status(null, withdrawn), status(null, condition("Available", now)));

    // Then
    assertThat(news).hasSize(events).noneMatch(Item::good);
  }

  @Test
  void moveThatSettlesAfterALaterOneGetsItsOwnEvent() {
    // Given
    Failover early = failover("192.0.2.100", "2026-01-01T00:00:00Z");
    Failover late = failover("192.0.2.101", "2026-01-01T00:00:01Z");

    // When
    List<Item> items =
        EventTexts.of(
            status(new FailoverStatus(1L, late, List.of(late), null)),
            status(new FailoverStatus(2L, late, List.of(late, early), null)));

    // Then
    assertThat(items).extracting(Item::text).singleElement().asString().contains("192.0.2.100");
  }

  @Test
  void secondMoveOfAnAddressGivesAnEvent() {
    // Given
    Failover first = failover("192.0.2.100", "2026-01-01T00:00:00Z");
    Failover second = failover("192.0.2.100", "2026-01-01T00:01:00Z");

    // When
    List<Item> news =
        EventTexts.of(
            status(new FailoverStatus(1L, first, List.of(first), null)),
            status(new FailoverStatus(2L, second, List.of(second, first), null)));

    // Then
    assertThat(news).singleElement().extracting(Item::text).asString().contains("192.0.2.100");
  }

  private static Failover failover(String address, String at) {
    return new Failover(
        address, "cp-1", "cp-2", at, 9, "9ms", Kind.Failover, "NodeSilent", null, null);
  }

  @Test
  void eachMoveGivesOneEventWithItsFigures() {
    // Given
    ControlPlaneEndpointStatus moved = moved(316, 17);

    // When
    List<Item> first = EventTexts.of(status(null), moved);
    List<Item> again = EventTexts.of(moved, moved);

    // Then
    assertThat(first)
        .extracting(Item::text)
        .containsExactly(
            "Virtual IP 192.0.2.100 moved from cp-1 to cp-2 (NodeSilent); outage 316 ms"
                + " for new connections; reset of 17 stale connections attempted.");
    assertThat(again).isEmpty();
  }

  @Test
  void outageThatWasNotMeasuredNamesBothCauses() {
    // Given a third replica that saw the move, but was too late to time it
    ControlPlaneEndpointStatus moved = moved(null, null);

    // When
    List<Item> news = EventTexts.of(status(null), moved);

    // Then
    assertThat(news.getFirst().text()).endsWith("a third node had no replica or lacked CPU.");
  }

  private static ControlPlaneEndpointStatus moved(Integer outageMillis, Integer wokenClients) {
    var move =
        new Failover(
            "192.0.2.100",
            "cp-1",
            "cp-2",
            "2026-01-01T00:00:00Z",
            outageMillis,
            outageMillis == null ? "not measured" : outageMillis + "ms",
            Kind.Failover,
            "NodeSilent",
            List.of("cp-3"),
            wokenClients);
    return status(new FailoverStatus(1L, move, List.of(move), null));
  }

  private static Condition condition(String type, String status) {
    return new Condition(type, status, "Reason", "text", 1L, "2026-01-01T00:00:00Z");
  }
}
