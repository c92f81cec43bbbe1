package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.partial.SimulatedNetwork.Member;
import dev.mainstay.operator.protocol.report.PartialFailure;
import dev.mainstay.operator.testing.Seeded;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkJudgeTest {
  private SimulatedNetwork network = new SimulatedNetwork(3, new Random(1));

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "deaf, DEAF",
    "mute, DEAF",
    "firewall, UNREACHABLE",
    "reject, UNREACHABLE",
    "cut off, CUT_OFF",
    "mtu, SMALL_ONLY",
    "lossy, LOSSY"
  })
  void brokenHolderLeavesTheAddressToAHealthyNode(String fault, Symptom symptom) {
    for (int size = 3; size <= 5; size++) {
      network = new SimulatedNetwork(size, new Random(size));

      cause(fault, 0);
      network.run(15);

      assertThat(network.answering()).containsExactly(1);
      assertThat(network.demoted()).containsExactly(0);
      assertThat(report(0))
          .containsExactly(new PartialFailure(ip("192.0.2.10"), true, symptom.evidence()));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"firewall", "reject", "cut off", "mtu", "lossy", "overloaded", "API server down"})
  void faultOfAllNodesMovesNothing(String fault) {
    IntStream.range(0, 3).forEach(node -> cause(fault, node));

    nothingHappens();
  }

  @ParameterizedTest(name = "{0} on node {1}")
  @CsvSource({
    "API server down, 0",
    "backlog full, 0",
    "wrong, 1",
    "dead, 1",
    "no agent, 1",
    "slightly lossy, 0"
  })
  void harmlessFaultMovesNothing(String fault, int node) {
    cause(fault, node);

    nothingHappens();
  }

  @Test
  void oneWitnessIsNoMajority() {
    cause("wrong", 1);
    cause("no agent", 2);

    nothingHappens();
  }

  @Test
  void healthyOneOfTwoKeepsTheAddress() {
    network = new SimulatedNetwork(2, new Random(1));

    cause("deaf", 1);
    network.run(60);

    assertThat(network.answering()).contains(0);
    assertThat(network.demoted()).isEmpty();
  }

  @Test
  void lastNodeAliveKeepsTheAddressAlsoWhenTheOthersReturn() {
    cause("dead", 1);
    cause("dead", 2);
    for (int round = 0; round < 90; round++) {
      if (round == 60) {
        network.nodes.forEach(node -> node.dead = false);
      }
      network.run(1);

      assertThat(network.answering()).containsExactly(0);
      assertThat(report(0)).isEmpty();
    }
    assertThat(network.demoted()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deaf", "firewall"})
  void secondFailoverWorksWhileTheFirstNodeIsBroken(String fault) {
    cause(fault, 0);
    network.run(15);

    cause("dead", 1);
    for (int round = 0; round < 60; round++) {
      network.run(1);

      assertThat(network.answering()).containsExactly(2);
      assertThat(network.demoted()).containsExactly(0);
    }
  }

  /** Node 0 has the highest stored priority, and returns from a failover with it. */
  @Seeded(60)
  void holderStaysWhenAStandbyStopsHearingIt(int seed) {
    var random = new Random(seed);
    network = new SimulatedNetwork(3 + seed % 3, random);
    cause("dead", 0);
    network.run(random.nextInt(15, 40));
    Member holder = network.nodes.get(1);
    int victim = random.nextBoolean() ? 0 : 2;
    String fault = List.of("deaf", "no VRRP").get(random.nextInt(2));

    network.set("dead", 0, false);
    network.run(victim == 0 ? random.nextInt(3) : 10);
    cause(fault, victim);
    int repair = random.nextInt(2, 60);
    int restart = random.nextInt(120);
    for (int round = 0; round < 100; round++) {
      if (round == repair) {
        network.set(fault, victim, false);
      }
      if (round == restart) {
        network.nodes.get(random.nextInt(3)).restartAgent();
      }
      network.run(1);

      assertThat(network.answering()).as("%s:%d, round %d", fault, victim, round).contains(1);
      assertThat(network.nodes.stream().filter(node -> node.raised)).containsExactly(holder);
    }
    assertThat(network.answering()).containsExactly(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"deaf", "firewall", "lossy"})
  void demotionEndsTheRaise(String fault) {
    Member holder = network.nodes.getFirst();
    assertThat(holder.raised).isTrue();

    cause(fault, 0);
    for (int round = 0; round < 30; round++) {
      network.run(1);

      assertThat(holder.raised).isEqualTo(network.demoted().isEmpty());
    }
    assertThat(network.nodes.get(1).raised).isTrue();
  }

  @Test
  void lastOfThreeTakesTheAddressButIsNotConfirmed() {
    cause("dead", 0);
    cause("dead", 1);
    for (int round = 0; round < 60; round++) {
      network.run(1);

      assertThat(network.answering()).containsExactly(2);
      assertThat(network.nodes.get(2).raised).isFalse();
    }
  }

  @Test
  void holderAnnouncesOnceWhenAPeerReturns() {
    cause("dead", 2);
    network.run(15);
    network.nodes.get(2).dead = false;

    network.run(1);
    assertThat(network.nodes.getFirst().decision.reclaimed())
        .containsExactly(SimulatedNetwork.ADDRESS);
    network.run(1);
    assertThat(network.nodes.getFirst().decision.reclaimed()).isEmpty();
  }

  @Test
  void peersReportADeafNode() {
    cause("deaf", 0);
    network.run(15);

    assertThat(report(1))
        .isEqualTo(report(2))
        .containsExactly(
            new PartialFailure(ip("192.0.2.10"), false, Symptom.UNREACHABLE.evidence()));
  }

  @Test
  void faultThatComesAndGoesNeverTakesTheAddressBack() {
    for (int pause : List.of(20, 50, 110, 230, 230)) {
      cause("deaf", 0);
      network.run(15);
      network.lose(0, 0, 0);
      network.run(pause);

      assertThat(network.answering()).containsExactly(1);
      assertThat(network.demoted()).containsExactly(0);
    }
    network.run(15);
    assertThat(network.demoted()).isEmpty();
  }

  @Seeded(200)
  void randomLossesDoNoHarm(int seed) {
    var random = new Random(seed);
    int size = 1 + seed % 5;
    network = new SimulatedNetwork(size, random);
    int victim = random.nextInt(size);
    boolean onlyVictim = random.nextBoolean();
    List<Double> losses = List.of(0.0, 0.0, 0.03, 0.4, 0.9, 1.0, 1.0);
    for (int from = 0; from < size; from++) {
      for (int to = 0; to < size; to++) {
        network.loss[from][to] =
            onlyVictim && from != victim && to != victim
                ? 0
                : losses.get(random.nextInt(losses.size()));
      }
    }

    int good = 0;
    for (int round = 0; round < 40; round++) {
      network.run(1);
      good += network.answering().size() == 1 && !network.answering().contains(victim) ? 1 : 0;

      if (network.nodes.stream().anyMatch(Member::isServed)) {
        assertThat(network.answering()).as("somebody answers").isNotEmpty();
      }
      for (int number : network.demoted()) {
        Member node = network.nodes.get(number);
        assertThat(size).isGreaterThan(2);
        assertThat(node.others().stream().filter(other -> node.roundTrip(other) < 0.9))
            .as("bad links of demoted node %d", number)
            .hasSizeGreaterThan(size / 2);
      }
    }
    Member suspect = network.nodes.get(victim);
    // Who hears only a minority cannot tell its own fault from that of all others.
    long heard = suspect.others().stream().filter(other -> other.delivery(suspect) > 0).count();
    if (onlyVictim
        && size > 2
        && (heard == 0 || heard > size / 2)
        && suspect.others().stream().allMatch(other -> suspect.roundTrip(other) < 0.7)) {
      assertThat(good).as("rounds in which one healthy node serves").isGreaterThanOrEqualTo(20);
    }
    IntStream.range(0, size).forEach(node -> network.lose(node, 0, 0));
    network.run(130);
    assertThat(network.answering()).hasSize(1);
    assertThat(network.demoted()).isEmpty();
  }

  private void nothingHappens() {
    for (int round = 0; round < 120; round++) {
      network.run(1);
      assertThat(network.demoted()).isEmpty();
      assertThat(report(2)).isEmpty();
    }
    assertThat(network.moves).isZero();
  }

  private List<PartialFailure> report(int node) {
    return network.nodes.get(node).decision.report(network.millis);
  }

  private void cause(String fault, int number) {
    network.set(fault, number, true);
  }
}
