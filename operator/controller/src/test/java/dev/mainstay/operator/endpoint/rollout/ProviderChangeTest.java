package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.Step;
import dev.mainstay.operator.vrrp.rollout.Step.Apply;
import dev.mainstay.operator.vrrp.rollout.Step.Wait;
import dev.mainstay.operator.vrrp.rollout.Step.WriteConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The order of the steps while keepalived is replaced by kube-vip, or the other way round. */
class ProviderChangeTest {
  private static final Component KUBE_VIP = Component.more("0-eth0");
  private static final List<String> NODES = List.of("a", "b", "c");
  private static final String KEEPALIVED = "# mainstay\nvrrp_instance 192.0.2.100 {\n}\n";
  private static final String WAITING =
      "# mainstay\n# mainstay await port=0\nvrrp_instance 192.0.2.100 {\n}\n";
  private static final String LEASED = "# mainstay\n# mainstay instance network=0\n";
  private static final String KEEPING = LEASED + "# mainstay keep address=192.0.2.100/32\n";

  private final Map<String, String> written = new TreeMap<>();
  private final Map<Component, String> templates = new TreeMap<>();
  private String wanted = LEASED;
  private Set<String> down = Set.of();
  private Set<String> holders = Set.of("a");
  private Map<IpAddress, Set<String>> contested = Map.of();

  /** Nodes whose load balancer has an old template. */
  private Set<String> outdated = Set.of();

  /** Nodes whose agent has an old template. */
  private Set<String> oldAgents = Set.of();

  ProviderChangeTest() {
    Component.COMMON.forEach(component -> templates.put(component, "new"));
  }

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
    holders = Set.of();

    // Then
    assertThat(next()).isEqualTo(new WriteConfig("a", LEASED));
  }

  /** In between, no node could take the addresses over, and load balancers would wait for that. */
  @Test
  void otherRollOutsWaitForTheChange() {
    // Given
    write(KEEPING, LEASED, LEASED);
    wanted = KEEPING;
    outdated = Set.of("a", "b", "c");

    // Then
    assertThat(next()).isEqualTo(new Apply(KUBE_VIP));
  }

  @Test
  void kubeVipEndsWhenKeepalivedWaitsOnAllNodes() {
    // Given
    templates.put(KUBE_VIP, "new");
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
    templates.put(KUBE_VIP, "new");
    wanted = WAITING;
    write(LEASED, LEASED, LEASED);
    oldAgents = Set.of("a", "b", "c");
    holders = Set.of();

    // Then
    assertThat(next()).isEqualTo(new Step.ReplacePod(Component.VIP, "a", "vip-a"));
  }

  @Test
  void keepalivedReturnsIfSomebodyDeletedKubeVip() {
    // Given
    wanted = KEEPALIVED;
    write(LEASED, LEASED, LEASED);
    oldAgents = Set.of("a", "b", "c");
    holders = Set.of();

    // Then
    assertThat(next()).isEqualTo(new WriteConfig("a", KEEPALIVED));
  }

  /** keepalived may have started because the address was free for a moment. */
  @Test
  void kubeVipEndsAtOnceIfBothHaveTheAddress() {
    // Given
    templates.put(KUBE_VIP, "new");
    wanted = WAITING;
    write(WAITING, LEASED, LEASED);
    contested = Map.of(ip("192.0.2.100"), Set.of("a", "b"));

    // Then
    assertThat(next()).isEqualTo(new EndPredecessor(Set.of(KUBE_VIP)));
  }

  private void write(String... texts) {
    for (int i = 0; i < texts.length; i++) {
      written.put(NODES.get(i), texts[i]);
    }
  }

  private Step next() {
    boolean toKubeVip = !wanted.contains("vrrp_instance");
    Map<Component, String> wantedTemplates = new TreeMap<>();
    Component.COMMON.forEach(component -> wantedTemplates.put(component, "new"));
    Component mover = toKubeVip || templates.containsKey(KUBE_VIP) ? KUBE_VIP : Component.VIP;
    Map<Component, Set<String>> holding = new TreeMap<>(Map.of(mover, Set.copyOf(NODES)));
    if (toKubeVip) {
      wantedTemplates.put(KUBE_VIP, "new");
      if (written.containsValue(KEEPALIVED)) {
        holding.put(Component.VIP, Set.copyOf(NODES));
      }
    }
    Map<String, Node> nodes = new TreeMap<>();
    Map<String, String> texts = new TreeMap<>();
    for (String node : NODES) {
      String text = written.getOrDefault(node, "");
      // A node in the middle of the change cannot take an address over.
      boolean able = text.equals(KEEPALIVED);
      nodes.put(
          node,
          new Node(!down.contains(node), able, Optional.of(ConfigHash.of(text)), "", Set.of()));
      texts.put(node, wanted.equals(KEEPING) && !node.equals("a") ? LEASED : wanted);
    }
    return Rollout.next(
        new RolloutState(
            "ControlPlaneEndpoint main",
            wantedTemplates,
            templates,
            Set.of(),
            Map.of(),
            templates.keySet().stream().flatMap(this::pods).toList(),
            nodes,
            holders,
            holders,
            contested.isEmpty() ? "" : "Two nodes have it.",
            contested,
            Map.of(),
            "",
            texts,
            written,
            holding));
  }

  private Stream<Pod> pods(Component component) {
    return NODES.stream()
        .map(
            node ->
                new Pod(
                    component,
                    node,
                    component.text() + "-" + node,
                    template(component, node),
                    true,
                    true,
                    false,
                    ""));
  }

  private String template(Component component, String node) {
    boolean old =
        (component.equals(Component.LB_A) && outdated.contains(node))
            || (component.equals(Component.VIP) && oldAgents.contains(node));
    return old ? "old" : "new";
  }
}
