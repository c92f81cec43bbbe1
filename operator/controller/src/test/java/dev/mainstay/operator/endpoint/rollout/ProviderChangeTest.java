package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.ThreeNodes.NAMES;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The order of the steps while keepalived is replaced by kube-vip, or the other way round. */
class ProviderChangeTest {
  private static final Component KUBE_VIP = Component.more("0-eth0");
  private static final String KEEPALIVED = "# mainstay\nvrrp_instance 192.0.2.100 {\n}\n";
  private static final String WAITING =
      "# mainstay\n# mainstay await port=0\nvrrp_instance 192.0.2.100 {\n}\n";
  private static final String LEASED = "# mainstay\n# mainstay instance network=0\n";
  private static final String KEEPING = LEASED + "# mainstay keep address=192.0.2.100/32\n";

  private final ThreeNodes cluster = new ThreeNodes();
  private String wanted = LEASED;
  private Set<String> down = Set.of();

  /** Its keepalived would take the address as soon as that of the holder ends. */
  @Test
  void keepalivedStaysWhileAMemberIsDown() {
    // Given
    write(KEEPALIVED, KEEPALIVED, KEEPALIVED);
    down = Set.of("b");

    // Then
    assertThat(next()).isInstanceOf(Wait.class);
    assertThat(next().description()).contains("when node b is back");
  }

  @Test
  void changeGoesOnIfTheLastHolderDies() {
    // Given
    write(KEEPALIVED, LEASED, LEASED);
    down = Set.of("a");
    cluster.holders = Set.of();

    // Then
    assertThat(next()).isEqualTo(new WriteConfig("a", LEASED));
  }

  /** In between, no node could take the addresses over, and load balancers would wait for that. */
  @Test
  void otherRollOutsWaitForTheChange() {
    // Given
    write(KEEPING, LEASED, LEASED);
    wanted = KEEPING;
    cluster.old.put(Component.LB_A, Set.of("a", "b", "c"));

    // Then
    assertThat(next()).isEqualTo(new Apply(KUBE_VIP));
  }

  @Test
  void kubeVipEndsWhenKeepalivedWaitsOnAllNodes() {
    // Given
    cluster.templates.put(KUBE_VIP, "new");
    wanted = WAITING;
    write(WAITING, WAITING, LEASED);

    // Then
    assertThat(next()).isEqualTo(new WriteConfig("c", WAITING));
    write(WAITING, WAITING, WAITING);
    assertThat(next()).isEqualTo(new EndPredecessor(Set.of(KUBE_VIP)));
  }

  /** kube-vip may not work, and that may be the reason for the change. */
  @Test
  void agentsGetKeepalivedAlsoIfKubeVipIsBroken() {
    // Given
    cluster.templates.put(KUBE_VIP, "new");
    wanted = WAITING;
    write(LEASED, LEASED, LEASED);
    cluster.old.put(Component.VIP, Set.of("a", "b", "c"));
    cluster.holders = Set.of();

    // Then
    assertThat(next()).isEqualTo(new RolloutStep.ReplacePod(Component.VIP, "a", "vip-a"));
  }

  @Test
  void keepalivedReturnsIfSomebodyDeletedKubeVip() {
    // Given
    wanted = KEEPALIVED;
    write(LEASED, LEASED, LEASED);
    cluster.old.put(Component.VIP, Set.of("a", "b", "c"));
    cluster.holders = Set.of();

    // Then
    assertThat(next()).isEqualTo(new WriteConfig("a", KEEPALIVED));
  }

  /** keepalived may have started because the address was free for a moment. */
  @Test
  void kubeVipEndsAtOnceIfBothHaveTheAddress() {
    // Given
    cluster.templates.put(KUBE_VIP, "new");
    wanted = WAITING;
    write(WAITING, LEASED, LEASED);
    cluster.contested = Map.of(ip("192.0.2.100"), Set.of("a", "b"));

    // Then
    assertThat(next()).isEqualTo(new EndPredecessor(Set.of(KUBE_VIP)));
  }

  @Test
  void keepalivedStaysWhileKubeVipWouldBeRefused() {
    // Given
    write(KEEPALIVED, KEEPALIVED, KEEPALIVED);
    var refused = new Verdict.Reject(EndpointReason.POD_REFUSED, "a quota");

    // When
    RolloutStep step =
        Admission.checked(state(), next(), c -> c.equals(KUBE_VIP) ? refused : new Verdict.Allow());

    // Then
    assertThat(next()).isInstanceOf(WriteConfig.class);
    assertThat(step).isInstanceOf(RolloutStep.Stop.class);
  }

  private void write(String... texts) {
    for (int i = 0; i < texts.length; i++) {
      cluster.written.put(NAMES.get(i), texts[i]);
    }
  }

  private RolloutStep next() {
    return Rollout.next(state());
  }

  private RolloutState state() {
    boolean toKubeVip = !wanted.contains("vrrp_instance");
    Component mover =
        toKubeVip || cluster.templates.containsKey(KUBE_VIP) ? KUBE_VIP : Component.VIP;
    Map<Component, Set<String>> holding = new TreeMap<>(Map.of(mover, Set.copyOf(NAMES)));
    if (toKubeVip && cluster.written.containsValue(KEEPALIVED)) {
      holding.put(Component.VIP, Set.copyOf(NAMES));
    }
    Map<String, Node> nodes = new TreeMap<>();
    Map<String, String> texts = new TreeMap<>();
    for (String node : NAMES) {
      String text = cluster.written.getOrDefault(node, "");
      // A node in the middle of the change cannot take an address over.
      boolean able = text.equals(KEEPALIVED);
      nodes.put(
          node,
          new Node(!down.contains(node), able, Optional.of(ConfigHash.of(text)), "", Set.of()));
      texts.put(node, wanted.equals(KEEPING) && !node.equals("a") ? LEASED : wanted);
    }
    Set<Component> further = toKubeVip ? Set.of(KUBE_VIP) : Set.of();
    String doubt = cluster.contested.isEmpty() ? "" : "Two nodes have it.";
    return cluster.state(further, nodes, doubt, texts, holding);
  }
}
