package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.PartialFailure;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FalseMovesTest {
  private static final Instant T0 = Instant.parse("2026-11-21T10:00:00Z");
  private static final Transition TAKEN = move("cp-1", "cp-2", 0, "cp-2");
  private static final Transition BACK = move("cp-2", "cp-1", 20, "cp-2");

  private static Transition move(String from, String to, int second, String observer) {
    return new Transition(VIP, from, to, T0.plusSeconds(second), 200, 1, observer);
  }

  private static Map<String, NodeObservation> nodes(int count, String holder, int since) {
    var vrrp =
        new NodeReport.Vrrp(
            VIP,
            "eth0",
            holder.equals("backup") ? "BACKUP" : "MASTER",
            T0.plusSeconds(since).toString(),
            !holder.equals("expired"));
    var report =
        new NodeReport("cp-1", List.of(vrrp), null, Map.of(), List.of(), List.of(), true, null)
            .withPartialFailures(List.of(new PartialFailure(VIP, holder.equals("demoted"), "")));
    Map<String, NodeObservation> nodes = new HashMap<>();
    nodes.put("cp-1", new NodeObservation("cp-1", report, T0, holder.equals("silent") ? 1 : 0));
    for (int i = 2; i <= count; i++) {
      nodes.put("cp-" + i, new NodeObservation("cp-" + i, null, null, 0));
    }
    return nodes;
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          NODES, OLD_HOLDER, SINCE, MOVES
          3,     master,     -60,   0
          3,     master,     20,    2
          3,     backup,     -60,   2
          3,     expired,    -60,   2
          3,     demoted,    -60,   2
          3,     silent,     -60,   2
          2,     master,     -60,   2
          """)
  void moveToTheObserverIsFalseIfTheHolderHasStayed(int count, String old, int since, int moves) {
    assertThat(FalseMoves.without(List.of(TAKEN, BACK), nodes(count, old, since))).hasSize(moves);
  }

  @Test
  void whatOtherReplicasHaveSeenStays() {
    // Given
    List<Transition> others =
        List.of(move("cp-1", "cp-2", 0, "cp-3"), move("cp-2", "cp-1", 1, "cp-3"));
    List<Transition> seen = List.of(others.getFirst(), others.getLast(), TAKEN, BACK);

    // Then
    assertThat(FalseMoves.without(seen, nodes(3, "master", -60))).isEqualTo(others);
  }

  @Test
  void replicaForgetsAFalseMoveOnlyWithItsWayBack() {
    // Given
    var nodes = nodes(3, "master", -60);
    Transition interruption = move("cp-2", "cp-2", 9, "cp-2");

    // Then
    assertThat(FalseMoves.without(List.of(TAKEN), nodes)).isEmpty();
    assertThat(FalseMoves.ended(List.of(TAKEN, interruption), nodes)).isEmpty();
    assertThat(FalseMoves.ended(List.of(TAKEN, interruption, BACK), nodes))
        .containsExactly(TAKEN, BACK);
  }
}
