package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.RolloutTest.formed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Messages;
import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.testing.Seeded;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RemoveConfig;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RestoreConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests nodes that join, leave or lose their configuration. */
class PeersTest {
  private FakeCluster cluster = formed("a", "b", "c");

  @Test
  void deletedConfigMapIsRestoredForAllNodesAtOnce() {
    // Given
    cluster.written.clear();

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).hasSize(2).endsWith(new Done());
    assertThat(steps.getFirst())
        .isInstanceOfSatisfying(
            RestoreConfigs.class, r -> assertThat(r.texts()).containsOnlyKeys("a", "b", "c"));
  }

  @Test
  void leavingHolderHandsOverBeforeItStopsVrrp() {
    // Given
    cluster.candidates = new TreeSet<>(Set.of("b", "c"));
    cluster.want("v2");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    int removed = steps.indexOf(new RemoveConfig("a"));
    RolloutStep taking =
        steps.stream()
            .filter(s -> s instanceof WriteConfig w && SwitchoverText.takes(w.text()))
            .findFirst()
            .orElseThrow();
    assertThat(removed)
        .isGreaterThan(steps.indexOf(taking))
        .isLessThan(steps.indexOf(new Apply(Component.LB_A)));
    assertThat(steps).endsWith(new Done());
    assertThat(cluster.holder).isIn("b", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "/run/mainstay cannot be written: No space left on device, 'free up space there'",
    "192.0.2.12 is no address of this node, --node-ip",
    "Unknown keyword 'nopremption', 'report this message'",
  })
  void refusedConfigurationStopsRollOutWithRemedy(String refused, String remedy) {
    // Given
    cluster.running.put("b", "# older\n");
    cluster.refused.put("b", refused);

    // When
    RolloutStep step = cluster.next();

    // Then
    assertThat(Messages.ofStop(step, EndpointReason.CONFIGURATION_REFUSED))
        .contains("node b", "(" + refused + ")", remedy);
  }

  /** A node that has lost its power is still Ready for forty seconds. */
  @Test
  void silentMemberIsNotBlamedOnKeepalived() {
    // Given
    cluster = formed("a", "b", "c");

    // When
    cluster.silent.add("c");

    // Then
    assertThat(cluster.next())
        .isInstanceOfSatisfying(
            Wait.class,
            wait -> assertThat(wait.reason()).isEqualTo(EndpointReason.WAITING_FOR_AGENTS));
  }

  /** The written one was rendered by an older version, or has an address that was removed. */
  @Test
  void nodeThatRefusesToStartGetsTheWantedConfigurationBeforeAnyPodIsReplaced() {
    // Given
    cluster.written.put("c", cluster.text("c") + "# older\n");
    cluster.running.remove("c");
    cluster.refused.put("c", "WARNING - interface eth1 for vrrp_instance does not exist");

    // When
    cluster.want("v2");

    // Then
    assertThat(cluster.next()).isEqualTo(new WriteConfig("c", cluster.text("c")));
  }

  /** Earlier agents refuse a configuration while one of its networks is missing. */
  @Test
  void oldAgentThatRefusesToStartIsReplacedBeforeTheLoadBalancers() {
    // Given
    cluster.running.remove("c");
    cluster.refused.put("c", "198.51.100.13 is no address of this node");

    // When
    cluster.want("v2");

    // Then
    assertThat(cluster.run())
        .startsWith(
            new Apply(Component.VIP), new RolloutStep.ReplacePod(Component.VIP, "c", "vip-c"));
  }

  @Test
  void nodeThatDoesNotHearHolderStopsRollOut() {
    // Given
    cluster.running.remove("c");
    cluster.refused.put("c", "no VRRP (IP protocol 112) arrives from a, which has 192.0.2.100");

    // When
    RolloutStep step = cluster.next();

    // Then
    assertThat(Messages.ofStop(step))
        .contains("node c does not start VRRP")
        .contains("no VRRP (IP protocol 112) arrives from a")
        .contains("Allow IP protocol 112");
  }

  @Test
  void leavingNodeStaysPeerUntilItsKeepalivedHasEnded() {
    // Given
    cluster.candidates.remove("c");
    cluster.unselected.add("c");
    cluster.stuck.add("c");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps.getFirst()).isEqualTo(new RemoveConfig("c"));
    assertThat(Messages.ofWait(steps.getLast()))
        .contains("keepalived of node c, which is being removed, has not stopped yet")
        .contains("kubelet of c", "power c off and delete its Node");
    assertThat(cluster.written.get("a")).contains("192.0.2.13");

    // And when
    cluster.stop("c");

    // Then
    assertThat(cluster.run()).endsWith(new Done());
    assertThat(cluster.written.get("a")).doesNotContain("192.0.2.13");
  }

  @ParameterizedTest
  @CsvSource({"a", "b"})
  void nodeWithNewAddressLeavesAndJoins(String node) {
    // Given
    cluster.addresses.put(node, "192.0.2.99");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    List<RolloutStep> removed = steps.subList(steps.indexOf(new RemoveConfig(node)), steps.size());
    assertThat(removed.subList(1, 3))
        .allMatch(s -> s instanceof WriteConfig w && !w.node().equals(node));
    assertThat(removed.subList(3, removed.size()))
        .containsExactly(new WriteConfig(node, cluster.text(node)), new Done());
    assertThat(cluster.holder).isNotEqualTo(node.equals("a") ? "a" : "");
  }

  /** keepalived drops the address when it reloads with another interface. */
  @ParameterizedTest
  @CsvSource({"a", "b"})
  void nodeWithNewInterfaceLeavesAndJoins(String node) {
    // Given
    cluster.interfaces.put(node, "br0");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).contains(new RemoveConfig(node)).endsWith(new Done());
    assertThat(steps.indexOf(new WriteConfig(node, cluster.text(node))))
        .isGreaterThan(steps.indexOf(new RemoveConfig(node)));
    assertThat(cluster.holder).isNotEqualTo(node.equals("a") ? "a" : "");
  }

  @Test
  void singleNodeWithNewAddressIsUpdatedInPlace() {
    // Given
    cluster = formed("a");
    cluster.addresses.put("a", "192.0.2.99");

    // Then
    assertThat(cluster.run()).containsExactly(new WriteConfig("a", cluster.text("a")), new Done());
  }

  @Test
  void deletedConfigurationOfNodeIsRestored() {
    // Given
    cluster.written.remove("a");

    // Then
    assertThat(cluster.run()).containsExactly(new WriteConfig("a", cluster.text("a")), new Done());
  }

  @Test
  void noNodeJoinsWhileMemberIsDown() {
    // Given
    cluster.down.add("b");
    add(cluster, "d");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(Messages.ofWait(steps.getLast())).contains("Node d joins when node b is back");
    assertThat(cluster.written).doesNotContainKey("d");
  }

  @Test
  void emptyPlanRemovesNoConfiguration() {
    // Given
    cluster = formed("a", "b");
    cluster.candidates = new TreeSet<>();

    // Then
    assertThat(cluster.run()).containsExactly(new Done());
  }

  @Seeded(40)
  void membersKnowEachOtherDuringRandomChanges(int seed) {
    var random = new Random(seed);
    for (int round = 0; round < 12; round++) {
      String node = String.valueOf((char) ('a' + random.nextInt(6)));
      if (cluster.candidates.contains(node) && cluster.candidates.size() > 1) {
        cluster.candidates.remove(node);
        cluster.pods.remove(node);
        // Deleting a Node ends its pods, so the address moves without a switchover.
        cluster.holder = cluster.holder.equals(node) ? first(cluster) : cluster.holder;
      } else {
        add(cluster, node);
      }
      cluster.want("v" + random.nextInt(3));
      List<RolloutStep> steps = cluster.run();
      assertThat(steps.getLast()).as("round %d: %s", round, steps).isEqualTo(new Done());
      assertThat(new HashSet<>(cluster.written.keySet())).isEqualTo(cluster.candidates);
    }
  }

  private static String first(FakeCluster cluster) {
    return cluster.candidates.stream().filter(cluster.running::containsKey).findFirst().orElse("");
  }

  private static void add(FakeCluster cluster, String node) {
    cluster.candidates.add(node);
    cluster.pods.computeIfAbsent(node, n -> new TreeMap<>());
    for (Component c : Component.COMMON) {
      cluster.pods.get(node).putIfAbsent(c, cluster.pod(node, c));
    }
  }

  @ParameterizedTest
  @CsvSource({"b, c", "c, c"})
  void nodeWithNewAddressStaysWhileMemberIsDown(String moved, String down) {
    // Given
    cluster.down.add(down);
    cluster.addresses.put(moved, "198.51.100.9");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).noneMatch(RemoveConfig.class::isInstance);
    assertThat(Messages.ofWait(steps.getLast())).contains("when node " + down + " is back");
    assertThat(cluster.running).containsKeys("a", "b", "c");
  }

  @Test
  void leavingNodeHandsOverItsOwnAddressDuringSplitBrain() {
    // Given: a and b both have one address, and a has another one
    cluster.candidates = new TreeSet<>(Set.of("b", "c"));
    cluster.rivals = Set.of("a", "b");
    cluster.sole = Set.of("a");

    // Then
    assertThat(Rollout.next(cluster.state())).isInstanceOf(HandOver.class);
  }
}
