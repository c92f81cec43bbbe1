package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.Step;
import dev.mainstay.operator.vrrp.rollout.Step.Apply;
import dev.mainstay.operator.vrrp.rollout.Step.Done;
import dev.mainstay.operator.vrrp.rollout.Step.HandOver;
import dev.mainstay.operator.vrrp.rollout.Step.Remove;
import dev.mainstay.operator.vrrp.rollout.Step.ReplacePod;
import dev.mainstay.operator.vrrp.rollout.Step.WriteConfig;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order in which the further components of a provider are created, changed and removed. */
class MoreComponentsTest {
  private static final Component FIRST = Component.more("0-eth0");
  private static final Component SECOND = Component.more("1-eth1");
  private static final Set<String> NODES = Set.of("a", "b", "c");
  private static final String TEXT = "# mainstay endpoint=main\n";

  private final Map<Component, String> templates = new TreeMap<>();
  private final Map<String, String> written = new TreeMap<>();
  private final Map<Component, Set<String>> holding = new TreeMap<>();

  /** By component, nodes whose pod still has the old template. */
  private final Map<Component, Set<String>> old = new TreeMap<>();

  /** By component, nodes whose pod is not ready. */
  private final Map<Component, Set<String>> broken = new TreeMap<>();

  private Set<String> holders = Set.of("a", "b");

  @BeforeEach
  void allIsRolledOut() {
    Component.COMMON.forEach(component -> templates.put(component, "new"));
    holding.putAll(Map.of(FIRST, NODES, SECOND, NODES));
    holding.keySet().forEach(component -> templates.put(component, "new"));
    NODES.forEach(node -> written.put(node, TEXT));
  }

  @Test
  void nothingIsDoneWhenAllIsRolledOut() {
    assertThat(Rollout.next(state())).isEqualTo(new Done());
  }

  @Test
  void theyStartWhenEveryAgentKnowsItsAddresses() {
    // Given
    templates.keySet().removeAll(holding.keySet());
    holders = Set.of();
    written.remove("c");

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new WriteConfig("c", TEXT));
    written.put("c", TEXT);
    assertThat(Rollout.next(state())).isEqualTo(new Apply(FIRST));
  }

  /** Its kube-vip may get the Lease as soon as the node has joined. */
  @Test
  void nodeThatJoinsLearnsItsAddressesBeforeOtherPodsAreReplaced() {
    // Given
    old.put(FIRST, Set.of("b"));
    written.remove("c");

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
    old.put(FIRST, Set.of("a"));
    old.put(SECOND, Set.of("b", "c"));

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new ReplacePod(SECOND, "c", "vip-1-eth1-c"));
    old.put(SECOND, Set.of("b"));
    assertThat(Rollout.next(state())).isEqualTo(new HandOver("a", Step.Cause.ROLL_OUT));
  }

  /** The roll-out of the load balancers would wait for a holder for ever. */
  @Test
  void withoutHolderTheyAreRepairedBeforeLoadBalancers() {
    // Given
    holders = Set.of();
    old.put(Component.LB_A, NODES);
    old.put(FIRST, NODES);
    broken.put(FIRST, NODES);

    // Then
    assertThat(Rollout.next(state())).isEqualTo(new ReplacePod(FIRST, "a", "vip-0-eth0-a"));
  }

  private RolloutState state() {
    Map<Component, String> wanted = new TreeMap<>();
    Component.COMMON.forEach(component -> wanted.put(component, "new"));
    holding.keySet().forEach(component -> wanted.put(component, "new"));
    Map<String, Node> nodes = new TreeMap<>();
    for (String node : NODES) {
      boolean able = broken.values().stream().noneMatch(all -> all.contains(node));
      String runs = written.containsKey(node) ? ConfigHash.of(TEXT) : "";
      nodes.put(node, new Node(true, able, Optional.of(runs), "", Set.of()));
    }
    Map<String, String> texts = new TreeMap<>();
    NODES.forEach(node -> texts.put(node, TEXT));
    return new RolloutState(
        "ControlPlaneEndpoint main",
        wanted,
        templates,
        Set.of(),
        Map.of(),
        templates.keySet().stream().flatMap(this::pods).toList(),
        nodes,
        holders,
        holders,
        holders.isEmpty() ? "No node has the address." : "",
        Map.of(),
        Map.of(),
        "",
        texts,
        written,
        holding);
  }

  private Stream<Pod> pods(Component component) {
    return NODES.stream()
        .map(
            node -> {
              boolean works = !broken.getOrDefault(component, Set.of()).contains(node);
              return new Pod(
                  component,
                  node,
                  component.text() + "-" + node,
                  old.getOrDefault(component, Set.of()).contains(node) ? "old" : "new",
                  works,
                  works,
                  false,
                  "");
            });
  }
}
