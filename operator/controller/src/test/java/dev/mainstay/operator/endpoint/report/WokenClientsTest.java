package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WokenClientsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "new move, false, 4, , 17, 17",
    "new move after a long time without API, false, 600, , 17, 17",
    "older agent, false, 4, , , ",
    "number grows, true, 8, 6000, 16000, 16000",
    "agent has restarted, true, 8, 17, 0, 17",
    "old move, true, 600, 17, 40, 17",
    "move from before the upgrade, true, 600, , 0, ",
    "number that the schema refuses, false, 4, , -5, 0"
  })
  void moveGetsTheNumberOfItsNewHolder(
      String what, boolean written, int age, Integer before, Integer reported, Integer expected) {
    // Given
    Failover move = before == null ? move(age) : move(age).withWokenClients(before);

    // When
    FailoverStatus status =
        WokenClients.add(written ? status(move) : status(), status(move), nodes(reported), NOW);

    // Then
    assertThat(status.last().wokenClients()).as(what).isEqualTo(expected);
    assertThat(status.history()).containsExactly(status.last());
  }

  @Test
  void earlierMoveToTheSameNodeKeepsItsNumber() {
    FailoverStatus merged = status(move(4), move(20).withWokenClients(3));

    FailoverStatus status = WokenClients.add(merged, merged, nodes(17), NOW);

    assertThat(status.history()).map(Failover::wokenClients).containsExactly(17, 3);
  }

  @Test
  void timelineNamesTheNumber() {
    List<Move> moves =
        Move.timeline(
            List.of(move(4).withWokenClients(17), move(20).withWokenClients(1), move(60)),
            List.of(),
            Set.of());

    assertThat(moves)
        .map(Move::woken)
        .containsExactly(
            "; reset of 17 stale connections attempted",
            "; reset of 1 stale connection attempted",
            "");
  }

  private static Failover move(int age) {
    String at = NOW.minusSeconds(age).toString();
    return new Failover(
        VIP.toString(), "cp-1", "cp-2", at, 260, "260ms", Kind.Failover, "NodeSilent", null, null);
  }

  private static FailoverStatus status(Failover... moves) {
    return new FailoverStatus(
        (long) moves.length, moves.length == 0 ? null : moves[0], List.of(moves), null);
  }

  private static Map<String, NodeObservation> nodes(Integer woken) {
    NodeReport report =
        new NodeReport("cp-2", null, null, null, null, null, true, null)
            .withWoken(woken == null ? Map.of() : Map.of(VIP, woken));
    return Map.of("cp-2", new NodeObservation("cp-2", report, NOW, 0));
  }
}
