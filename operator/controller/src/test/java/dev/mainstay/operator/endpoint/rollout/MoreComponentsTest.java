package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Remove;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.ReplacePod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order in which the further components of a provider are created, changed and removed. */
class MoreComponentsTest {
  private static final Component FIRST = Component.more("0-eth0");
  private static final Component SECOND = Component.more("1-eth1");
  private static final Set<String> NODES = Set.of("a", "b", "c");
  private static final String TEXT = "# mainstay endpoint=main\n";

  private final ThreeNodes cluster = new ThreeNodes();
  private final Map<Component, Set<String>> holding = new TreeMap<>();

  @BeforeEach
  void allIsRolledOut() {
    cluster.holders = Set.of("a", "b");
    holding.putAll(Map.of(FIRST, NODES, SECOND, NODES));
    holding.keySet().forEach(component -> cluster.templates.put(component, "new"));
    NODES.forEach(node -> cluster.written.put(node, TEXT));
  }

  @Test
  void nothingIsDoneWhenAllIsRolledOut() {
    assertThat(Rollout.next(state())).isEqualTo(new Done());
  }

  @Test
  void theyStartWhenEveryAgentKnowsItsAddresses() {
    // Given
    cluster.templates.keySet().removeAll(holding.keySet());
    cluster.holders = Set.of();
    cluster.written.remove("c");

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new WriteConfig("c", TEXT));
    cluster.written.put("c", TEXT);
    assertThat(Rollout.next(state())).isEqualTo(new Apply(FIRST));
  }

  /** Its kube-vip may get the Lease as soon as the node has joined. */
  @Test
  void nodeThatJoinsLearnsItsAddressesBeforeOtherPodsAreReplaced() {
    // Given
    cluster.old.put(FIRST, Set.of("b"));
    cluster.written.remove("c");

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new WriteConfig("c", TEXT));
  }

  /** It would keep an address that the resource no longer has. */
  @Test
  void oneThatIsNoLongerWantedIsRemoved() {
    // Given
    holding.remove(SECOND);

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new Remove(SECOND));
  }

  /** Only a node with all its newest pods can be the target of a hand-over. */
  @Test
  void holderHandsOverWhenPodsOfOtherNetworksAreReplaced() {
    // Given
    cluster.old.put(FIRST, Set.of("a"));
    cluster.old.put(SECOND, Set.of("b", "c"));

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new ReplacePod(SECOND, "c", "vip-1-eth1-c"));
    cluster.old.put(SECOND, Set.of("b"));
    assertThat(Rollout.next(state())).isEqualTo(new HandOver("a", RolloutStep.Cause.ROLL_OUT));
  }

  /** The roll-out of the load balancers would wait for a holder for ever. */
  @Test
  void withoutHolderTheyAreRepairedBeforeLoadBalancers() {
    // Given
    cluster.holders = Set.of();
    cluster.old.put(Component.LB_A, NODES);
    cluster.old.put(FIRST, NODES);
    cluster.broken.put(FIRST, NODES);

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new ReplacePod(FIRST, "a", "vip-0-eth0-a"));
  }

  private RolloutState state() {
    Map<String, Node> nodes = new TreeMap<>();
    for (String node : NODES) {
      boolean able = cluster.broken.values().stream().noneMatch(all -> all.contains(node));
      String runs = cluster.written.containsKey(node) ? ConfigHash.of(TEXT) : "";
      nodes.put(node, new Node(true, able, Optional.of(runs), "", Set.of()));
    }
    Map<String, String> texts = new TreeMap<>();
    NODES.forEach(node -> texts.put(node, TEXT));
    String doubt = cluster.holders.isEmpty() ? "No node has the address." : "";
    return cluster.state(holding.keySet(), nodes, doubt, texts, holding);
  }
}
