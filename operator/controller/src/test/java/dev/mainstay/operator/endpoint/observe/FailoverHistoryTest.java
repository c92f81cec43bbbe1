package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverHistoryTest {
  private static final Instant T0 = Instant.parse("2026-11-21T10:00:00Z");
  private static final Instant LATER = T0.plusSeconds(30);

  private static Transition move(
      String from, String to, long at, @Nullable Integer outage, String observer) {
    return new Transition(ip("192.0.2.100"), from, to, T0.plusMillis(at), outage, 1, observer);
  }

  private static @Nullable FailoverStatus merge(
      @Nullable FailoverStatus old, Instant now, Transition... seen) {
    return FailoverHistory.merge(
        old, List.of(seen), now, t -> new FailoverHistory.Cause(Kind.Failover, "NodeSilent"));
  }

  /** The status of an endpoint without history, when these moves have settled. */
  private static @Nullable FailoverStatus first(Transition... seen) {
    return merge(null, LATER, seen);
  }

  @Test
  void outageIsMeasuredByReplicaOnNeitherNode() {
    // When
    FailoverStatus status = first(move("a", "b", 0, 20, "b"), move("a", "b", 40, 350, "c"));

    // Then
    assertThat(status.total()).isEqualTo(1);
    assertThat(status.last().outageMillis()).isEqualTo(350);
    assertThat(status.last().outage()).isEqualTo("350ms");
    assertThat(status.last().observers()).containsExactly("b", "c");
  }

  @Test
  void outageIsUnknownIfIndependentReplicaMissedIt() {
    // When
    FailoverStatus status = first(move("a", "b", 0, 20, "b"), move("a", "b", 9, null, "c"));

    // Then
    assertThat(status.last().outage()).isEqualTo("not measured");
  }

  @Test
  void outageIsUnknownUntilIndependentReplicaReports() {
    // Given
    FailoverStatus open = first(move("a", "b", 0, 20, "b"));

    // When
    FailoverStatus told =
        merge(open, LATER, move("a", "b", 0, 20, "b"), move("a", "b", 9, 310, "c"));

    // Then
    assertThat(open.last().outageMillis()).isNull();
    assertThat(open.last().outage()).isEqualTo("not measured");
    assertThat(told.total()).isEqualTo(1);
    assertThat(told.last().outageMillis()).isEqualTo(310);
  }

  /** The Event is sent with the first entry, and cannot be completed later. */
  @Test
  void firstEntryHasTheOutageOfAReplicaThatSawTheMoveLater() {
    // Given
    Instant settledForB = T0.plus(Moves.SETTLE).plusMillis(1);

    // When
    FailoverStatus status =
        merge(null, settledForB, move("a", "b", 0, 0, "b"), move("a", "b", 40, 25, "c"));

    // Then
    assertThat(status.last().outage()).isEqualTo("25ms");
  }

  @Test
  void moveIsTakenAsSoonAsItHasSettled() {
    // Given
    var move = move("a", "b", 0, 300, "c");
    Instant early = T0.plusSeconds(1);

    // When
    Instant settled = early.plus(Moves.settling(List.of(move), early).orElseThrow());

    // Then
    assertThat(merge(null, settled.minusMillis(2), move)).isNull();
    assertThat(merge(null, settled, move)).isNotNull();
    assertThat(Moves.settling(List.of(move), settled)).isEmpty();
  }

  /**
   * Replicas still report these moves later. A new leader knows only from the status when the first
   * roll-out was complete.
   */
  @Test
  void movesDuringFirstRollOutAreNotCounted() {
    // Given
    var complete = new FailoverStatus(0L, null, null, T0.toString());

    // When
    FailoverStatus status =
        merge(complete, LATER, move("a", "b", -9000, 20, "c"), move("b", "a", 1, 350, "c"));

    // Then
    assertThat(status.total()).isEqualTo(1);
    assertThat(status.last().to()).isEqualTo("a");
    assertThat(status.since()).isEqualTo(T0.toString());
  }

  @Test
  void repeatedObservationsChangeNothing() {
    // Given
    Transition[] seen = {move("a", "b", 0, 300, "c"), move("b", "c", 20_000, 310, "a")};
    FailoverStatus once = merge(null, LATER, seen);

    // When
    FailoverStatus twice = merge(once, LATER, seen);

    // Then
    assertThat(twice).isEqualTo(once);
    assertThat(once.total()).isEqualTo(2);
    assertThat(once.last().to()).isEqualTo("c");
  }

  @Test
  void moveIsWrittenAfterOtherReplicasCouldReport() {
    assertThat(merge(null, T0.plusMillis(1500), move("a", "b", 0, 300, "c"))).isNull();
  }

  @Test
  void changeOfHolderUndoneAtOnceIsNoFailover() {
    // When
    FailoverStatus status =
        first(
            move("a", "b", 0, 0, "c"),
            move("b", "a", 80, 21, "c"),
            move("a", "b", 9_000, 0, "c"),
            move("b", "a", 9_100, 0, "c"));

    // Then
    assertThat(status).isNull();
  }

  @Test
  void changeOfHolderUndoneLaterIsTwoFailovers() {
    // When
    FailoverStatus status = first(move("a", "b", 0, 0, "c"), move("b", "a", 251, 0, "c"));

    // Then
    assertThat(status.total()).isEqualTo(2);
  }

  @Test
  void briefReturnToOldHolderIsOneFailover() {
    // When
    FailoverStatus status =
        first(
            move("a", "b", 0, 170, "c"), move("b", "a", 200, 0, "c"), move("a", "b", 230, 0, "c"));

    // Then
    assertThat(status.total()).isEqualTo(1);
    assertThat(status.last().outageMillis()).isEqualTo(170);
  }

  @Test
  void holderThatStoodStillAddsNoMoveWhenItResumes() {
    // Given
    FailoverStatus before = first(move("a", "b", 0, 350, "c"));

    // When
    FailoverStatus after = merge(before, LATER, move("a", "b", 12_000, null, "a"));

    // Then
    assertThat(after).isEqualTo(before);
  }

  @Test
  void holderThatGotTheAddressBackReportsItsNextMove() {
    FailoverStatus status =
        first(
            move("a", "b", 0, 350, "c"),
            move("b", "a", 10_000, 0, "c"),
            move("a", "b", 20_000, null, "a"));

    assertThat(status.total()).isEqualTo(3);
  }

  @Test
  void outageWithoutChangeOfHolderIsNoFailover() {
    assertThat(first(move("a", "a", 0, 300, "c"))).isNull();
  }

  @Test
  void orderOfTheObservationsDoesNotMatter() {
    List<Transition> seen = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      seen.add(move("a" + i, "b" + i, i * 7000L, 100 + i, "x"));
      seen.add(move("a" + i, "b" + i, i * 7000L + 30, 200 + i, "y"));
    }
    FailoverStatus expected = merge(null, T0.plusSeconds(600), seen.toArray(Transition[]::new));
    var random = new Random(7);
    for (int round = 0; round < 50; round++) {
      Collections.shuffle(seen, random);
      assertThat(merge(null, T0.plusSeconds(600), seen.toArray(Transition[]::new)))
          .isEqualTo(expected);
    }
  }

  @ParameterizedTest(name = "clocks ahead by {0}, {1} and {2} s")
  @CsvSource({"0, 0, 6", "0, -3600, 0", "60, 0, 0", "-20, 7, 300"})
  void nodesWithDifferentClocksCountOneMoveWhicheverLeads(int a, int b, int c) {
    // Given
    Map<String, Integer> ahead = Map.of("a", a, "b", b, "c", c);
    Transition[] seen =
        Stream.of("b", "c")
            .map(
                observer -> {
                  Instant now = T0.plusSeconds(ahead.get(observer));
                  var cluster = new ClusterClock();
                  ahead.forEach(
                      (node, seconds) ->
                          cluster.saw(node, T0.plusSeconds(seconds), now.minusSeconds(1), now));
                  return cluster.date(move("a", "b", 1000L * ahead.get(observer), 300, observer));
                })
            .toArray(Transition[]::new);

    // When
    FailoverStatus byB = merge(null, T0.plusSeconds(b + 4), seen);
    FailoverStatus byC = merge(byB, LATER.plusSeconds(c), seen[1]);

    // Then
    assertThat(byB.total()).isEqualTo(1);
    assertThat(byB.last().outageMillis()).isEqualTo(300);
    assertThat(byC).isEqualTo(byB);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void eachMoveOfManyAddressesCountsOnce(int seed) {
    var random = new Random(seed);
    List<Transition> seen = new ArrayList<>();
    FailoverStatus status = null;
    Instant at = T0;
    for (int failover = 1; failover <= 9; failover++) {
      // When
      at = at.plusSeconds(2L + random.nextInt(seed * 4));
      for (int host = 101; host <= 108; host++) {
        for (String observer : List.of("n0", "n1", "n2")) {
          Instant noticed = at.plusNanos(random.nextInt(80_000_000));
          String from = "n" + (failover - 1) % 3;
          seen.add(
              new Transition(
                  ip("192.0.2." + host), from, "n" + failover % 3, noticed, 90, 1, observer));
        }
      }
      for (int reconcile = 0; reconcile < 3; reconcile++) {
        status = merge(status, at.plusSeconds(4), seen.toArray(Transition[]::new));
      }

      // Then
      assertThat(status.total()).isEqualTo(8L * failover);
    }
  }

  @Test
  void lateSightsStayOutWhenTheirMovesHaveLeftTheHistory() {
    List<Transition> seen = new ArrayList<>();
    FailoverStatus status = null;
    for (int pause = 1; pause <= 6; pause++) {
      // When
      Instant at = T0.plusSeconds(60L * pause);
      String from = "n" + (pause - 1) % 2;
      String to = "n" + pause % 2;
      for (int host = 101; host <= 108; host++) {
        var address = ip("192.0.2." + host);
        seen.add(new Transition(address, from, to, at.plusMillis(host), 90, 1, "n2"));
        seen.add(new Transition(address, from, to, at.plusSeconds(12), null, 0, from));
      }
      for (int reconcile = 0; reconcile < 3; reconcile++) {
        status = merge(status, at.plusSeconds(30), seen.toArray(Transition[]::new));
      }

      // Then
      assertThat(status.total()).isEqualTo(8L * pause);
    }
  }

  @Test
  void outageAfterAPartialFailureIsALowerBound() {
    var cause = new FailoverHistory.Cause(Kind.Failover, PartialFailures.CAUSE);
    var seen = List.of(move("a", "b", 0, 120, "c"));

    FailoverStatus status = FailoverHistory.merge(null, seen, LATER, _ -> cause);

    assertThat(status.last().outage()).isEqualTo(">=120ms");
    assertThat(FailoverHistory.merge(status, seen, LATER, _ -> cause)).isEqualTo(status);
  }
}
