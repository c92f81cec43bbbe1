package dev.mainstay.operator.etcd.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.repair.SimulatedRounds;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member is removed only if it is proven dead. */
class LivenessTest {
  private static final String REMOVE = "member remove 0000000000000004";

  private final SimulatedRounds cluster = SimulatedRounds.of(Fate.UP, Fate.UP, Fate.UP, Fate.DOWN);
  private final SimulatedRounds.Part fourth = cluster.part(4);

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          FATE,              OUR CALLS,            NODE,  METRICS, ADVICE
          DOWN,              TIMEOUT,              false, true,    member remove
          UNSTARTED,         ,                     false, true,    member remove
          DOWN,              TIMEOUT,              false, false,   leader's metrics
          DOWN,              TIMEOUT,              true,  true,
          UP,                TIMEOUT,              false, true,
          UP,                TIMEOUT,              false, false,   leader's metrics
          UP,                CREDENTIALS_REJECTED, false, false,
          UP,                SERVER_UNTRUSTED,     false, false,
          UP,                ERROR,                false, false,
          UNSTARTED_LEARNER, ,                     false, true,    member remove
          UNSTARTED_LEARNER, ,                     true,  true,    delete that Node
          UNSTARTED_LEARNER, ,                     false, false,   leader's metrics
          LEARNER,           ,                     false, true,    it answers
          LEARNER,           TIMEOUT,              false, true,    connected to it
          LEARNER,           CREDENTIALS_REJECTED, false, false,   answers with TLS
          """)
  void onlyDeadMemberGetsCommand(
      Fate fate, @Nullable Failure calls, boolean node, boolean metrics, @Nullable String advice) {
    // Given
    fourth.fate = fate;
    fourth.hidden = calls;
    fourth.hasNode = false;
    fourth.hasOtherNode = node;
    fourth.index = 100;
    cluster.metrics = metrics;

    // When
    cluster.minutes(20);

    // Then
    if (advice == null) {
      assertThat(cluster.plan()).isEmpty();
    } else {
      assertThat(advice()).contains(advice);
    }
  }

  @Test
  void signOfLifeStartsTheWaitAgain() {
    // Given
    fourth.hasNode = false;
    fourth.fate = Fate.LEARNER;
    fourth.index = 100;
    cluster.minutes(20);

    // When
    fourth.fate = Fate.UNSTARTED_LEARNER;

    // Then
    cluster.minutes(9);
    assertThat(advice()).contains("sign of life").doesNotContain(REMOVE);
    cluster.minutes(2);
    assertThat(advice()).contains(REMOVE);
  }

  @Test
  void connectedMemberIsNotListedAsOrphan() {
    // Given
    fourth.hasNode = false;
    fourth.fate = Fate.UP;
    fourth.hidden = Failure.TIMEOUT;

    // When, Then
    assertThat(cluster.minutes(20).view().orphans()).isEmpty();
  }

  private String advice() {
    return cluster.plan().stream().map(PlannedAction::toString).collect(Collectors.joining());
  }
}
