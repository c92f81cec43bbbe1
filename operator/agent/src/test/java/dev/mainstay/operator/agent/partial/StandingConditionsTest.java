package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.partial.SimulatedNetwork.Member;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditions that clients do not notice. "firewall:01" is a firewall on the nodes 0 and 1. */
class StandingConditionsTest {
  private static final List<String> EVENTS =
      List.of("switch outage", "deaf", "pause", "slow handshakes", "agent restart");

  /** An older agent has no page for witnesses, like a missing one. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "nothing:0",
        "firewall:012",
        "firewall:01",
        "firewall:2",
        "reject:012",
        "reject by ICMP:012",
        "status port blocked:012",
        "status port blocked:0",
        "dead:2",
        "no agent:2",
        "no agent:12",
        "stranger:0",
        "firewall:012,dead:2",
        "firewall:012,no agent:2",
        "firewall:012,status port blocked:012"
      })
  void passingEventLeavesNothingBehind(String condition) {
    SimulatedNetwork control = with(condition, 0);
    control.run(90);
    int seed = condition.hashCode();
    for (String event : EVENTS) {
      for (String nodes : List.of("0", "1", "012")) {
        for (int patience : List.of(0, 3)) {
          SimulatedNetwork network = with(condition, ++seed);
          network.patience = patience;
          String what = "%s:%s, seed %d".formatted(event, nodes, seed);

          pass(network, event + ":" + nodes, new SplittableRandom(seed), what);

          assertThat(network.demoted()).as(what).isEqualTo(control.demoted());
          assertThat(network.answering()).as(what).hasSameSizeAs(control.answering());
          assertThat(reports(network)).as(what).isEqualTo(reports(control));
        }
      }
    }
  }

  private static void pass(
      SimulatedNetwork network, String event, SplittableRandom random, String what) {
    int end = random.nextInt(2, 27);
    int restart = random.nextBoolean() ? random.nextInt(end + 15) : -1;
    set(network, event, true);
    for (int round = 0; round < end + 50; round++) {
      if (round == end) {
        set(network, event, false);
      }
      if (round == restart) {
        network.nodes.get(random.nextInt(3)).restartAgent();
      }
      network.run(1);

      assertThat(hasUnreliablePeer(network)).as(what).isFalse();
      if (round > end + network.patience) {
        assertThat(network.answering()).as(what).isNotEmpty();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 7, 8})
  void outageThatEndsWithinARoundIsNoPacketLoss(int seconds) {
    SimulatedNetwork network = with("nothing:0", seconds);

    for (int round = 0; round < 20; round++) {
      network.lose(0, round < seconds ? 1 : round == seconds ? 0.5 : 0, 0);
      network.run(1);

      assertThat(hasUnreliablePeer(network)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"firewall", "reject", "mtu"})
  void demotionEndsWhenAllNodesHaveTheFault(String fault) {
    SimulatedNetwork network = with(fault + ":0", 1);
    assertThat(network.demoted()).containsExactly(0);

    set(network, fault + ":12", true);
    network.run(45);

    assertThat(network.demoted()).isEmpty();
  }

  @Test
  void switchOutageEndsAlsoWhileNoApiServerAnswers() {
    SimulatedNetwork network = with("firewall:012,switch outage:012,overloaded:0", 1);

    set(network, "switch outage:012", false);
    network.run(35);

    assertThat(network.demoted()).isEmpty();
    assertThat(network.answering()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing:0", "firewall:012"})
  void deafHolderIsReplacedInSixRounds(String condition) {
    SimulatedNetwork network = with(condition, 1);

    set(network, "deaf:0", true);
    network.run(6);

    assertThat(network.answering()).contains(1);
  }

  @ParameterizedTest
  @CsvSource({"firewall:012, 1", "reject:012, 2", "reject by ICMP:012, 2"})
  void blockedHandshakesAreReportedAndSlowDown(String condition, int handshakes) {
    SimulatedNetwork network = with(condition, 1);
    Member node = network.nodes.getFirst();
    assertThat(node.decision.blockedPeers()).containsExactly(ip("192.0.2.11"), ip("192.0.2.12"));
    assertThat(node.judge.handshakes()).isEqualTo(handshakes);

    set(network, condition, false);
    network.run(1);

    assertThat(node.decision.blockedPeers()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dead:12",
        "deaf:0",
        "deaf:1",
        "lossy:1",
        "backlog full:1",
        "API server down:1",
        "API server down:012"
      })
  void otherFaultIsNotTakenForAFirewall(String fault) {
    assertThat(with(fault, 1).nodes.getFirst().decision.blockedPeers()).isEmpty();
  }

  /** The agent closes the connections to such a peer. */
  private static boolean hasUnreliablePeer(SimulatedNetwork network) {
    return network.nodes.stream()
        .flatMap(node -> node.decision.brokenPeers().values().stream())
        .anyMatch(symptom -> symptom != Symptom.UNREACHABLE);
  }

  private static List<Object> reports(SimulatedNetwork network) {
    return network.nodes.stream()
        .flatMap(
            node ->
                Stream.<Object>of(
                    node.decision.report(network.millis), node.decision.blockedPeers()))
        .toList();
  }

  private static SimulatedNetwork with(String condition, int seed) {
    var network = new SimulatedNetwork(3, new Random(seed));
    set(network, condition, true);
    network.run(20);
    return network;
  }

  private static void set(SimulatedNetwork network, String faults, boolean on) {
    for (String fault : faults.split(",", -1)) {
      String[] parts = fault.split(":", -1);
      parts[1].chars().forEach(digit -> network.set(parts[0], digit - '0', on));
    }
  }
}
