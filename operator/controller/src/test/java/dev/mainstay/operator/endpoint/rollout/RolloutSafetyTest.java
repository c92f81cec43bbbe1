package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RemoveConfig;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.ReplacePod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * Checks the safety rules for single steps from random states, including states that cannot
 * normally occur.
 */
class RolloutSafetyTest {
  private static final int STATES = 500;

  @RepeatedTest(20)
  void stepFromAnyStateKeepsServiceRunning(RepetitionInfo info) {
    var random = new Random(info.getCurrentRepetition());
    for (int i = 0; i < STATES; i++) {
      RolloutState state = state(random);
      RolloutStep step = Rollout.next(state);
      String what =
          "seed %d, state %d: %s in %s".formatted(info.getCurrentRepetition(), i, step, state);
      switch (step) {
        case ReplacePod r -> mayBeReplaced(state, r, what);
        case HandOver h -> {
          assertThat(state.holders()).as(what).contains(h.node());
          assertThat(participants(state)).as(what).anyMatch(n -> !n.equals(h.node()));
        }
        case RemoveConfig r -> {
          assertThat(state.wantedConfigs().texts())
              .as(what)
              .doesNotContainKey(r.node())
              .isNotEmpty();
          // If another node has the same address, this node cannot hand over and may leave without
          // doing so.
          assertThat(state.soleHolders()).as(what).doesNotContain(r.node());
        }
        case WriteConfig w -> {
          boolean starts = !state.nodeConfigs().has(w.node()) && !state.atWork(w.node());
          assertThat(starts && !state.contested().isEmpty())
              .as("one more node starts VRRP while two have the address: " + what)
              .isFalse();
        }
        case Apply a
            when a.component().equals(Component.LB_B)
                && state.templates().containsKey(a.component()) ->
            twinsAreGood(state, what);
        default -> {}
      }
    }
  }

  @RepeatedTest(20)
  void runningKeepalivedStaysWhileNoNodeReports(RepetitionInfo info) {
    var random = new Random(info.getCurrentRepetition());
    for (int i = 0; i < STATES; i++) {
      RolloutState state = state(random);
      if (Rollout.agents(state) instanceof ReplacePod r) {
        assertThat(state.holders()).as("%s in %s", r, state).isEmpty();
        assertThat(state.nodeConfigs().has(r.node()) && state.ready(Component.VIP, r.node()))
            .as("%s in %s", r, state)
            .isFalse();
      }
    }
  }

  private static void mayBeReplaced(RolloutState s, ReplacePod r, String what) {
    Pod pod = s.pod(r.component(), r.node()).orElseThrow();
    String wanted = s.wantedTemplates().get(r.component());
    assertThat(pod.template()).as(what).isNotEqualTo(wanted);
    assertThat(s.up(r.node())).as(what).isTrue();
    // Pods with the new template must be ready before the next pod is replaced, even a broken one.
    for (String node : s.nodes().keySet()) {
      s.pod(r.component(), node)
          .filter(p -> s.up(node) && p.template().equals(wanted))
          .ifPresent(p -> assertThat(p.ready()).as(what).isTrue());
    }
    if (isOut(s, pod)) {
      return; // deleting this pod interrupts nothing
    }
    assertThat(s.doubt()).as(what).isEmpty();
    for (String node : s.nodes().keySet()) {
      boolean other = !node.equals(r.node());
      if (s.up(node) && other) {
        for (Component c : Component.COMMON) {
          boolean judged = !r.component().equals(Component.VIP) || c.equals(Component.VIP);
          assertThat(!judged || s.ready(c, node)).as("%s of %s is out; %s", c, node, what).isTrue();
        }
        boolean holderGoesFirst = s.holders().contains(r.node()) && !s.holders().contains(node);
        s.pod(r.component(), node)
            .filter(p -> holderGoesFirst)
            .ifPresent(p -> assertThat(p.template()).as(what).isEqualTo(wanted));
      }
    }
    if (r.component().equals(Component.VIP)) {
      List<String> others = others(s, r.node());
      assertThat(others).as(what).allMatch(s::participates);
      assertThat(others.isEmpty() || !s.holders().contains(r.node())).as(what).isTrue();
    } else {
      Component twin = r.component().equals(Component.LB_A) ? Component.LB_B : Component.LB_A;
      assertThat(s.ready(twin, r.node())).as("the last twin of the node; " + what).isTrue();
    }
  }

  /**
   * Whether the pod is known not to serve. A node that does not report may still serve, and so may
   * a holder that is not ready.
   */
  private static boolean isOut(RolloutState s, Pod pod) {
    if (!pod.component().equals(Component.VIP)) {
      return !pod.ready();
    }
    if (s.holders().contains(pod.node()) && !others(s, pod.node()).isEmpty()) {
      return false;
    }
    boolean heard = s.nodes().get(pod.node()).configHash().isPresent();
    boolean member = s.nodeConfigs().has(pod.node());
    return !pod.ready() || (heard && member && !s.participates(pod.node()));
  }

  private static List<String> others(RolloutState s, String node) {
    return s.nodeConfigs().nodes().stream()
        .filter(n -> s.wantedConfigs().has(n) && !n.equals(node))
        .toList();
  }

  private static void twinsAreGood(RolloutState s, String what) {
    String wanted = s.wantedTemplates().get(Component.LB_A);
    for (String node : s.nodes().keySet()) {
      if (s.up(node) && !wanted.isEmpty() && !s.damaged().contains(Component.LB_B)) {
        assertThat(
                s.pod(Component.LB_A, node).filter(p -> p.proven() && p.template().equals(wanted)))
            .as(what)
            .isPresent();
      }
    }
  }

  private static List<String> participants(RolloutState s) {
    return s.nodes().keySet().stream().filter(s::participates).toList();
  }

  /**
   * A random state. Most parts are healthy, so that the roll-out reaches its later steps, but any
   * part may be broken.
   */
  private static RolloutState state(Random random) {
    Map<String, Node> nodes = new TreeMap<>();
    List<Pod> pods = new ArrayList<>();
    Map<String, String> wanted = new TreeMap<>();
    Map<String, String> written = new TreeMap<>();
    Set<String> holders = new TreeSet<>();
    Map<Component, String> templates = new TreeMap<>();
    Map<Component, String> wantedTemplates = new TreeMap<>();
    boolean rolledOut =
        random.nextBoolean(); // otherwise the roll-out hardly ever reaches keepalived
    for (Component c : Component.COMMON) {
      wantedTemplates.put(c, "v2");
      if (rolledOut || !rarely(random)) {
        templates.put(c, !rolledOut && random.nextInt(4) == 0 ? "v1" : "v2");
      }
    }
    int count = 1 + random.nextInt(4);
    for (int i = 0; i < count; i++) {
      String node = String.valueOf((char) ('a' + i));
      String text = "text of " + node;
      boolean selected = i == 0 || !rarely(random);
      if (!rarely(random)) {
        written.put(node, rarely(random) ? "old " + text : text);
      }
      if (!selected) {
        continue;
      }
      wanted.put(node, text);
      nodes.put(
          node,
          new Node(
              !rarely(random),
              !rarely(random),
              rarely(random)
                  ? Optional.empty()
                  : Optional.of(
                      Optional.ofNullable(written.get(node)).map(ConfigHash::of).orElse("")),
              rarely(random) ? "refused" : "",
              Set.of()));
      for (Component c : Component.COMMON) {
        if (!rarely(random)) {
          boolean ready = !rarely(random);
          pods.add(
              new Pod(
                  c,
                  node,
                  c.text() + "-" + node,
                  !rolledOut && random.nextInt(3) == 0 ? "v1" : "v2",
                  ready,
                  ready && !rarely(random),
                  rarely(random),
                  ""));
        }
      }
    }
    holders.add(String.valueOf((char) ('a' + random.nextInt(count))));
    boolean split = random.nextInt(5) == 0;
    if (split) {
      holders.add(String.valueOf((char) ('a' + random.nextInt(count))));
    }
    Set<String> known = rarely(random) ? Set.of() : holders;
    return new RolloutState(
        "ControlPlaneEndpoint main",
        wantedTemplates,
        templates,
        Set.of(),
        Map.of(),
        pods,
        nodes,
        known,
        split && holders.size() > 1 ? Set.of() : known,
        split || rarely(random) ? "doubt" : "",
        split && holders.size() > 1 ? Map.of(FakeCluster.VIP, holders) : Map.of(),
        Map.of(),
        "",
        NodeConfigs.read(wanted),
        NodeConfigs.read(written),
        Map.of(Component.VIP, wanted.keySet()));
  }

  private static boolean rarely(Random random) {
    return random.nextInt(15) == 0;
  }
}
