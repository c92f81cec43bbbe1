package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.rollout.Switchovers.Candidate;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Remove;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RemoveConfig;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.ReplacePod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RestoreConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Stop;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates a cluster that carries out the steps one at a time. It fails when a step would break a
 * safety rule.
 */
final class FakeCluster {
  static final IpAddress VIP = ip("192.0.2.100");
  static final IpAddress SECOND_VIP = ip("192.0.2.101");

  final Map<Component, String> wanted = new TreeMap<>();
  final Map<Component, String> templates = new TreeMap<>();
  final Map<Component, String> refusals = new TreeMap<>();
  final Set<Component> damaged = new TreeSet<>();
  final Map<String, Map<Component, Pod>> pods = new TreeMap<>();
  final Map<String, String> written = new TreeMap<>();
  final Map<String, String> running = new TreeMap<>();
  final Map<String, Set<Component>> overdue = new TreeMap<>();
  final Map<String, String> refused = new TreeMap<>();
  final Set<String> down = new TreeSet<>();
  final Set<String> cordoned = new TreeSet<>();

  /** By node, its new address if the address has changed. */
  final Map<String, String> addresses = new TreeMap<>();

  /** By node, the new interface of the virtual IP if the interface has changed. */
  final Map<String, String> interfaces = new TreeMap<>();

  /** By node, the wanted keepalived configuration if a test sets it. */
  final Map<String, String> texts = new TreeMap<>();

  /** Nodes that lost their label. The operator does not ask their agents. */
  final Set<String> unselected = new TreeSet<>();

  /** Nodes whose kubelet no longer works although the Node is still Ready. */
  final Set<String> stuck = new TreeSet<>();

  /** Nodes whose agent does not report. */
  final Set<String> silent = new TreeSet<>();

  final Set<String> badTemplates = new TreeSet<>();

  /** Nodes whose keepalived never takes over an address, whatever its configuration says. */
  final Set<String> stubborn = new TreeSet<>();

  Set<String> candidates = new TreeSet<>();
  String holder = "";
  String doubt = "";

  /** Nodes that have the address at the same time. */
  Set<String> rivals = Set.of();

  /** Nodes that had the address before anybody ran VRRP; the first one answers there. */
  List<String> owners = List.of();

  /** Likewise for a second virtual IP. */
  List<String> secondOwners = List.of();

  String managed = "";

  /** Rivals that also have an address which no other node has. */
  Set<String> sole = Set.of();

  String asked = "";
  SwitchoverStatus status;

  /** Whether a reconcile reads a stale status, without the last write. */
  boolean lags;

  private SwitchoverStatus older;

  /** Whether the last reconcile only recorded the begin or end of a switchover in the status. */
  private boolean recording;

  Instant now = Instant.parse("2026-01-01T00:00:00Z");

  FakeCluster(String... nodes) {
    want("v1");
    candidates.addAll(List.of(nodes));
    List.of(nodes).forEach(n -> pods.put(n, new TreeMap<>()));
  }

  void want(String version) {
    for (Component c : Component.COMMON) {
      wanted.put(c, version);
    }
  }

  /** The wanted keepalived configuration, with only the lines that matter in these tests. */
  String text(String node) {
    List<String> peers =
        new TreeSet<>(candidates).stream().filter(n -> !n.equals(node)).map(this::address).toList();
    return """
    # mainstay endpoint=main node=%s generation=1
    # mainstay instance address=%s/32 interface=eth0
    vrrp_instance %s {
        nopreempt
        interface %s
        priority %d
        unicast_src_ip %s
        peers %s
    }
    """
        .formatted(
            node,
            VIP,
            VIP,
            interfaces.getOrDefault(node, "eth0"),
            priority(node),
            address(node),
            peers);
  }

  private String address(String node) {
    return addresses.getOrDefault(node, "192.0.2." + (node.charAt(0) - 'a' + 11));
  }

  /** Node a has priority 254. The priorities of the following nodes decrease. */
  static int priority(String node) {
    return 254 - 40 * (node.charAt(0) - 'a');
  }

  RolloutState state() {
    Map<String, Node> nodes = new HashMap<>();
    pods.keySet().stream()
        .filter(n -> !unselected.contains(n))
        .forEach(
            n ->
                nodes.put(
                    n,
                    new Node(
                        !down.contains(n),
                        !silent.contains(n) && running.containsKey(n) && serves(n),
                        silent.contains(n)
                            ? Optional.empty()
                            : Optional.of(
                                Optional.ofNullable(running.get(n)).map(ConfigHash::of).orElse("")),
                        refused.getOrDefault(n, ""),
                        overdue.getOrDefault(n, Set.of()))));
    List<Pod> all = new ArrayList<>();
    pods.values().forEach(m -> all.addAll(m.values()));
    Map<String, String> vrrp = new HashMap<>();
    candidates.forEach(n -> vrrp.put(n, texts.getOrDefault(n, text(n))));
    return new RolloutState(
        "ControlPlaneEndpoint main",
        wanted,
        templates,
        damaged,
        refusals,
        all,
        nodes,
        !rivals.isEmpty() ? rivals : holder.isEmpty() ? Set.of() : Set.of(holder),
        rivals.isEmpty() && !holder.isEmpty() ? Set.of(holder) : sole,
        doubt,
        rivals.isEmpty() ? Map.of() : Map.of(VIP, rivals),
        owned(),
        managed,
        NodeConfigs.read(vrrp),
        NodeConfigs.read(written),
        Map.of(Component.VIP, vrrp.keySet()));
  }

  private Map<IpAddress, List<String>> owned() {
    Map<IpAddress, List<String>> owned =
        new TreeMap<>(Map.of(VIP, owners, SECOND_VIP, secondOwners));
    owned.values().removeIf(List::isEmpty);
    return owned;
  }

  private boolean serves(String node) {
    return pods.get(node).values().stream()
        .anyMatch(p -> !p.component().equals(Component.VIP) && p.ready());
  }

  /** The next step. Combines roll-out and switchovers as the reconciler does. */
  RolloutStep next() {
    RolloutState state = state();
    RolloutStep step = Rollout.next(state);
    var decision =
        Switchovers.decide(
            new Switchovers.Input(
                "main",
                now,
                Optional.of(asked).filter(n -> !n.isEmpty()),
                lags ? older : status,
                step instanceof HandOver h ? Optional.of(h) : Optional.empty(),
                Map.of(VIP, Optional.of(holder).filter(h -> !h.isEmpty())),
                candidates.stream().map(n -> candidate(state, n)).toList(),
                Drain.NONE));
    older = status;
    status = decision.status();
    recording = decision.run().isPresent() && !decision.recorded();
    return SwitchoverSteps.next(state, decision, step, run -> Optional.empty());
  }

  private Candidate candidate(RolloutState state, String node) {
    return new Candidate(
        node,
        true,
        cordoned.contains(node),
        state.participates(node) ? "" : "it is out",
        !silent.contains(node),
        state
            .pod(Component.VIP, node)
            .filter(p -> p.template().equals(wanted.get(Component.VIP)))
            .isPresent(),
        Set.of());
  }

  void play(RolloutStep step) {
    now = now.plusSeconds(1);
    switch (step) {
      case Apply a -> {
        templates.put(a.component(), wanted.get(a.component()));
        damaged.remove(a.component());
        pods.forEach((n, m) -> m.computeIfAbsent(a.component(), c -> pod(n, c)));
      }
      case ReplacePod r -> {
        assertThat(
                r.component().equals(Component.VIP) && r.node().equals(holder) && others(r.node()))
            .as("keepalived of the holder %s is stopped", r.node())
            .isFalse();
        put(pod(r.node(), r.component()));
      }
      case WriteConfig w -> write(w.node(), w.text());
      case RestoreConfigs r -> r.texts().forEach(this::write);
      case RemoveConfig r -> {
        written.remove(r.node());
        if (!stuck.contains(r.node())) {
          stop(r.node());
        }
      }
      case Remove r -> throw new AssertionError("everything is wanted");
      case RolloutStep.Other o -> throw new AssertionError("only keepalived runs");
      case HandOver h -> assertThat(status.run().endedAt()).isNull();
      case Wait w -> {}
      case Stop s -> {}
      case Done d -> {}
    }
  }

  /** The node's agent stops keepalived. If the node is no longer selected, its pods end, too. */
  void stop(String node) {
    running.remove(node);
    if (unselected.contains(node)) {
      pods.remove(node);
    }
  }

  private boolean others(String node) {
    return running.keySet().stream().anyMatch(n -> !n.equals(node));
  }

  private void write(String node, String text) {
    written.put(node, text);
    if (down.contains(node) || stuck.contains(node)) {
      return;
    }
    running.put(node, text);
    if (managed.isEmpty() && !owners.isEmpty()) {
      assertThat(owners).as("nodes that have the address, and go first").contains(node);
      holder = node;
      owners = List.of();
      secondOwners = List.of();
    }
    boolean above = priorityIn(text) > priorityIn(running.getOrDefault(holder, ""));
    if (SwitchoverText.takes(text) && above && !stubborn.contains(node)) {
      assertThat(text).doesNotContain("  nopreempt");
      holder = node;
    }
  }

  private static int priorityIn(String text) {
    return NodeConfig.read(text).vrrp(VIP).map(NodeConfig.Vrrp::priority).orElse(0);
  }

  void put(Pod pod) {
    pods.get(pod.node()).put(pod.component(), pod);
  }

  /** Pods of a bad template never become ready. */
  Pod pod(String node, Component c) {
    String template = templates.get(c);
    boolean good = !badTemplates.contains(c.text() + " " + template);
    return new Pod(
        c,
        node,
        c.text() + "-" + node,
        template,
        good,
        good,
        false,
        good ? "" : "haproxy: exited with code 1");
  }

  /**
   * Nodes that run VRRP and are missing from another member's list of peers. Both nodes could then
   * hold the address.
   */
  List<String> unknownPeers() {
    List<String> found = new ArrayList<>();
    for (String a : running.keySet()) {
      for (String b : running.keySet()) {
        if (!a.equals(b) && !peersIn(running.get(b)).contains(sourceIn(running.get(a)))) {
          found.add(b + " does not know " + a);
        }
      }
    }
    return found;
  }

  private static List<String> peersIn(String text) {
    String list = text.substring(text.indexOf("peers [") + "peers [".length(), text.indexOf(']'));
    return List.of(list.split(", ", -1));
  }

  private static String sourceIn(String text) {
    String after = text.substring(text.indexOf("unicast_src_ip ") + "unicast_src_ip ".length());
    return after.lines().findFirst().orElse("");
  }

  /**
   * Carries out steps until nothing is left to do, and fails if that takes too long. Returns the
   * steps, without those that only record a switchover.
   */
  List<RolloutStep> run() {
    List<RolloutStep> steps = new ArrayList<>();
    int waited = 0;
    for (int i = 0; i < 400 && waited < 100; i++) {
      RolloutStep step = next();
      if (recording) {
        play(step);
        continue;
      }
      boolean same = !steps.isEmpty() && steps.getLast().equals(step);
      waited = same ? waited + 1 : 0;
      if (!same) {
        steps.add(step);
      }
      boolean switching = status != null && status.run() != null && status.run().endedAt() == null;
      if (step.isPassive() && !switching) {
        return steps;
      }
      play(step);
      assertThat(unknownPeers()).isEmpty();
    }
    throw new AssertionError("does not end: " + steps);
  }
}
