package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.Transition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveTest {
  private static final Instant AT = Instant.parse("2026-01-02T03:14:15Z");

  @Test
  void resourceGivesOutageAndCauseOfMoveThatItKnows() {
    // Given
    var history = List.of(failover(AT.toString()));
    var seen =
        List.of(
            new Transition(VIP, "cp-1", "cp-2", AT.plusMillis(200), 0, 0, "cp-2"),
            new Transition(VIP, "cp-2", "cp-2", AT.plusSeconds(3), 90, 3, "cp-3"),
            new Transition(VIP, "cp-2", "cp-1", AT.plusSeconds(60), 250, 9, "cp-3"));

    // When
    List<Move> moves = Move.timeline(history, seen, Set.of());

    // Then
    assertThat(moves)
        .extracting(Move::nodes, Move::outageMillis, Move::what)
        .containsExactly(
            tuple("cp-2 -> cp-1", 250, "Move (cause not known)"),
            tuple("cp-2 again", 90, "Interruption"),
            tuple("cp-1 -> cp-2", 140, "Failover (NodeSilent)"));
  }

  @ParameterizedTest(name = "seen from {0}: {1}")
  @CsvSource({"cp-1,", "cp-2,", "cp-3, 250"})
  void onlyReplicaOnThirdNodeShowsItsOwnMeasurement(String observer, @Nullable Integer outage) {
    // Given
    var seen = List.of(new Transition(VIP, "cp-1", "cp-2", AT, 250, 9, observer));

    // Then
    assertThat(Move.timeline(List.of(), seen, Set.of()).getFirst().outageMillis())
        .isEqualTo(outage);
  }

  @Test
  void restartOfEtcdOnAllNodesIsOneEntry() {
    // Given
    var seen = Stream.of(600, 638, 639, 639, 640, 800).map(MoveTest::interruption).toList();

    // When
    List<Move> moves = Move.timeline(List.of(), seen, Set.of());

    // Then
    assertThat(moves)
        .extracting(Move::at, Move::outageMillis, Move::what)
        .containsExactly(
            tuple(AT.plusSeconds(800), 100, "Interruption"),
            tuple(AT.plusSeconds(600), 500, "Interruption (5 times in 40 s)"));
  }

  @Test
  void interruptionsHideNoMove() {
    // Given
    var seen = IntStream.rangeClosed(1, 20).mapToObj(hour -> interruption(hour * 3600)).toList();

    // When
    List<Move> shown =
        Move.newest(Move.timeline(List.of(failover(AT.toString())), seen, Set.of()), 5);

    // Then
    assertThat(shown)
        .extracting(Move::nodes)
        .containsExactly("cp-2 again", "cp-2 again", "cp-2 again", "cp-1 -> cp-2");
  }

  @Test
  void withBgpNoNodeTakesOver() {
    assertThat(Move.timeline(List.of(failover(AT.toString())), List.of(), Set.of(VIP.toString())))
        .extracting(Move::nodes)
        .containsExactly("cp-1 withdrew");
  }

  @Test
  void entryWithDamagedTimeIsLeftOut() {
    // Given
    var status =
        new FailoverStatus(2L, null, List.of(failover("yesterday"), failover(AT.toString())), null);

    // When
    List<Move> moves = Move.timeline(FailoverHistory.entries(status), List.of(), Set.of());

    // Then
    assertThat(moves).extracting(Move::at).containsExactly(AT);
  }

  private static Transition interruption(int second) {
    return new Transition(VIP, "cp-2", "cp-2", AT.plusSeconds(second), 100, 4, "cp-3");
  }

  private static Failover failover(String at) {
    return new Failover(
        VIP.toString(), "cp-1", "cp-2", at, 140, "140ms", Kind.Failover, "NodeSilent", null, null);
  }
}
