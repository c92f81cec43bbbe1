package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.RolloutTest.formed;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Result;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRequest;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.Messages;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.rollout.Switchovers.Candidate;
import dev.mainstay.operator.endpoint.rollout.Switchovers.Decision;
import dev.mainstay.operator.endpoint.rollout.Switchovers.Input;
import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Cause;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Stop;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SwitchoversTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private FakeCluster cluster = formed("a", "b", "c");

  @Test
  void requestIsCarriedOutOnceAndAnswerIsKept() {
    // Given
    cluster.asked = "c";

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    List<IpAddress> addresses = List.of(FakeCluster.VIP);
    assertThat(steps)
        .containsExactly(
            new WriteConfig("a", SwitchoverText.giving(cluster.text("a"), addresses)),
            new WriteConfig("c", SwitchoverText.taking(cluster.text("c"), addresses)),
            new WriteConfig("c", cluster.text("c")),
            new WriteConfig("a", cluster.text("a")),
            new Done());
    assertThat(cluster.holder).isEqualTo("c");
    assertThat(cluster.status.request().result()).isEqualTo(Result.Completed);
    assertThat(cluster.status.run().from()).containsExactly("a");

    // When the address moves on by itself and the annotation is still there
    cluster.holder = "b";

    // Then
    assertThat(cluster.run()).containsExactly(new Done());
    assertThat(cluster.status.request().node()).isEqualTo("c");

    // When it is removed and set anew
    cluster.asked = "";
    cluster.run();
    assertThat(cluster.status.request()).isNull();
    cluster.asked = "c";
    cluster.run();

    // Then
    assertThat(cluster.holder).isEqualTo("c");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x | Refused   | names node x, which is not one of a, b, c
          b | Refused   | not a healthy standby: its keepalived is in state FAULT
          c | Refused   | node c, which is cordoned
          a | Completed | Node a already holds every virtual IP
          """)
  void impossibleRequestIsRefusedWithReason(String asked, Result result, String message) {
    // When
    Decision decision = Switchovers.decide(asking(asked, Optional.of("a")));

    // Then
    assertThat(decision.run()).isEmpty();
    assertThat(decision.status().request().result()).isEqualTo(result);
    assertThat(decision.status().request().message()).contains(message);
  }

  @Test
  void requestWaitsWhileHolderIsInDoubt() {
    // When
    Decision decision = Switchovers.decide(asking("x", Optional.empty()));

    // Then
    assertThat(decision.status()).isNull();
    assertThat(decision.run()).isEmpty();
  }

  @Test
  void cordonedHolderHandsOverToBestNodeNotCordoned() {
    // Given
    cluster.cordoned.add("a");
    cluster.cordoned.add("b");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(cluster.holder).isEqualTo("c");
    assertThat(cluster.status.run().cause()).isEqualTo("Cordoned");
    assertThat(steps).endsWith(new Done());
  }

  @Test
  void cordonedSingleNodeKeepsAddress() {
    // Given
    cluster = formed("a");
    cluster.cordoned.add("a");

    // Then
    assertThat(cluster.run()).containsExactly(new Done());
    assertThat(cluster.status).isNull();
  }

  @Test
  void cordonedHolderWithoutSuccessorIsReported() {
    // Given
    cluster = formed("a", "b");
    cluster.cordoned.add("a");
    cluster.down.add("b");

    // Then
    assertThat(Messages.ofWait(cluster.next()))
        .contains("Node a has to hand", "Cordoned", "no other node can take it");
  }

  @Test
  void noHandOverWhenAllNodesAreCordoned() {
    // Given
    cluster.cordoned.addAll(List.of("a", "b", "c"));

    // Then
    assertThat(cluster.run()).containsExactly(new Done());
    assertThat(cluster.holder).isEqualTo("a");
  }

  @Test
  void rollOutAndRequestWorkWhenAllNodesAreCordoned() {
    // Given
    cluster.cordoned.addAll(List.of("a", "b", "c"));
    cluster.want("v2");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).endsWith(new Done());
    assertThat(cluster.status.run().cause()).isEqualTo("RollOut");

    // When
    cluster.asked = "c";
    cluster.run();

    // Then
    assertThat(cluster.holder).isEqualTo("c");
    assertThat(cluster.status.request().result()).isEqualTo(Result.Completed);
  }

  @ParameterizedTest(name = "{0} s after it began: {1}")
  @CsvSource({"60, Running, ", "61, Failed, Failed", "-86400, Failed, Failed"})
  void switchoverEndsInTimeWhileEndpointIsHeldUp(
      int seconds, Result answer, @Nullable Result result) {
    // Given
    List<String> addresses = List.of(FakeCluster.VIP.toString());
    var run =
        new SwitchoverRun(
            "b", List.of("a"), addresses, "Requested", NOW.toString(), null, null, null);
    var status = new SwitchoverStatus(new SwitchoverRequest("b", Result.Running, null), run);

    // When
    SwitchoverStatus now = SwitchoverEnd.overdue("main", status, NOW.plusSeconds(seconds));

    // Then
    assertThat(now.run().result()).isEqualTo(result);
    assertThat(now.request().result()).isEqualTo(answer);
  }

  @Test
  void failedSwitchoverIsRevertedAndRetriedLater() {
    // Given
    cluster = formed("a", "b");
    cluster.stubborn.add("b");
    cluster.cordoned.add("a");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps.getLast())
        .isInstanceOfSatisfying(
            Stop.class, s -> assertThat(s.reason()).isEqualTo(EndpointReason.SWITCHOVER_FAILED));
    assertThat(cluster.status.run().result()).isEqualTo(Result.Failed);
    assertThat(cluster.written.get("a")).isEqualTo(cluster.text("a"));
    assertThat(cluster.written.get("b")).isEqualTo(cluster.text("b"));

    // When five minutes have gone by and the node listens again
    cluster.now = cluster.now.plus(Switchovers.RETRY);
    cluster.stubborn.clear();
    cluster.run();

    // Then
    assertThat(cluster.holder).isEqualTo("b");
  }

  @Test
  void switchoverFailsWhenTargetFails() {
    // Given
    waitForStubborn("b");
    assertThat(cluster.next()).isInstanceOf(Wait.class);

    // When
    cluster.down.add("b");
    cluster.next();

    // Then
    assertThat(cluster.status.request().result()).isEqualTo(Result.Failed);
    assertThat(cluster.status.request().message()).contains("main", "not handed over to b");
  }

  /** The agent may report late because the node is busy taking over. */
  @Test
  void silentTargetHasFullTimeLimit() {
    // Given
    waitForStubborn("b");

    // When
    cluster.silent.add("b");
    for (int i = 0; i < 30; i++) {
      cluster.play(cluster.next());
    }

    // Then
    assertThat(SwitchoverText.takes(cluster.written.get("b"))).isTrue();
    assertThat(cluster.status.request().result()).isEqualTo(Result.Running);
  }

  /** A reconcile that does not know of the end yet would start the switchover again. */
  @Test
  void endOfSwitchoverIsRecordedBeforeTextIsReverted() {
    // Given
    cluster.lags = true;
    cluster.cordoned.add("a");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(
            steps.stream()
                .filter(s -> s instanceof WriteConfig w && SwitchoverText.takes(w.text())))
        .hasSize(1);
    assertThat(cluster.holder).isEqualTo("b");
    assertThat(cluster.status.run().result()).isEqualTo(Result.Completed);
  }

  /**
   * Other hosts already know the announced address, so reverting the configuration too early would
   * interrupt service.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void switchoverTextStaysWhileCacheIsStale(boolean lags) {
    // Given
    cluster.lags = lags;
    cluster.stubborn.add("b");
    cluster.cordoned.add("a");

    // When
    List<RolloutStep> steps = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      steps.add(cluster.next());
      cluster.play(steps.getLast());
    }

    // Then
    List<IpAddress> addresses = List.of(FakeCluster.VIP);
    assertThat(steps.getFirst()).isEqualTo(new HandOver("a", Cause.CORDONED));
    assertThat(steps.stream().filter(s -> s instanceof WriteConfig))
        .containsExactly(
            new WriteConfig("a", SwitchoverText.giving(cluster.text("a"), addresses)),
            new WriteConfig("b", SwitchoverText.taking(cluster.text("b"), addresses)));
    assertThat(cluster.status.run().endedAt()).isNull();
  }

  /** Writes the configurations of a switchover whose target does not take the address. */
  private void waitForStubborn(String node) {
    cluster.stubborn.add(node);
    cluster.asked = node;
    for (int i = 0; i < 4; i++) {
      cluster.play(cluster.next());
    }
  }

  private static Input asking(String asked, Optional<String> holder) {
    return new Input(
        "main",
        NOW,
        Optional.of(asked),
        null,
        Optional.empty(),
        Map.of(FakeCluster.VIP, holder),
        List.of(
            new Candidate("a", true, false, "", true, true, Set.of()),
            new Candidate(
                "b", true, false, "its keepalived is in state FAULT", true, true, Set.of()),
            new Candidate("c", true, true, "", true, true, Set.of())),
        Drain.NONE);
  }

  /** With several addresses, each node may hold one of them. Then no node has its newest pod. */
  @Test
  void rollOutHandsOverToOldPodIfThereIsNoNewOne() {
    // Given
    List<Switchovers.Candidate> nodes =
        Stream.of("a", "b")
            .map(node -> new Switchovers.Candidate(node, true, false, "", true, false, Set.of()))
            .toList();
    var holders = Map.of(ip("192.0.2.100"), Optional.of("a"), ip("192.0.2.101"), Optional.of("b"));
    var handOver = Optional.of(new HandOver("a", RolloutStep.Cause.ROLL_OUT));
    var input =
        new Input(
            "main", Instant.EPOCH, Optional.empty(), null, handOver, holders, nodes, Drain.NONE);

    // When
    var decision = Switchovers.decide(input);

    // Then
    assertThat(decision.run()).hasValueSatisfying(run -> assertThat(run.to()).isEqualTo("b"));
  }
}
