package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RestoreConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Changes keepalived's configurations, one node at a time. At every moment, each node that runs
 * VRRP knows all others that do.
 */
public final class Peers {
  private Peers() {}

  /** Restores the ConfigMap if somebody deleted it while nodes still run what it had. */
  static Optional<RolloutStep> lostRestored(RolloutState s) {
    if (!s.nodeConfigs().isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> lost = new TreeMap<>();
    s.wantedConfigs()
        .texts()
        .forEach(
            (node, text) -> {
              Node seen = s.nodes().get(node);
              if (seen != null && seen.hasConfig()) {
                lost.put(node, text);
              }
            });
    return lost.isEmpty() ? Optional.empty() : Optional.of(new RestoreConfigs(lost));
  }

  /** Takes back the right to preempt from the target of a switchover that is over. */
  static Optional<RolloutStep> takersSettled(RolloutState s) {
    return s.nodeConfigs().nodes().stream()
        .filter(node -> SwitchoverText.takes(s.nodeConfigs().text(node)))
        .sorted()
        .findFirst()
        .map(node -> new WriteConfig(node, SwitchoverText.settled(s.nodeConfigs().text(node))));
  }

  /** A member that is down, so that it cannot learn who the other members are. */
  public static Optional<String> silent(RolloutState s) {
    return s.nodeConfigs().nodes().stream()
        .filter(node -> s.nodes().containsKey(node) && !s.up(node))
        .sorted()
        .findFirst();
  }

  /** {@code veto}: for a node, what its new configuration has to wait for. */
  public static Optional<RolloutStep> membersCurrent(
      RolloutState s, Function<String, Optional<RolloutStep>> veto) {
    return firstUnconfirmed(s)
        .or(
            () ->
                outdated(s).map(node -> veto.apply(node).orElseGet(() -> Adoption.write(s, node))));
  }

  /**
   * A member whose agent has refused its only configuration gets the wanted one at once. It serves
   * nothing until then, and the pods of the other nodes would wait for it for ever.
   */
  static Optional<RolloutStep> refusalsAnswered(RolloutState s) {
    if (!s.contested().isEmpty() || PeerRemoval.leaversGone(s).isPresent()) {
      return Optional.empty();
    }
    return members(s).stream()
        .filter(node -> s.up(node) && !isCurrent(s, node) && s.refusesToStart(node))
        // A change of the provider has its own order.
        .filter(node -> s.wantedConfigs().of(node).runsVrrp())
        .map(node -> Adoption.write(s, node))
        .filter(step -> !step.isPassive())
        .findFirst();
  }

  /** The next member that gets a new configuration. */
  static Optional<String> outdated(RolloutState s) {
    return Adoption.first(s, members(s).stream().filter(node -> !isCurrent(s, node)).toList());
  }

  /** Nodes that have a configuration and keep one, holders last. */
  static List<String> members(RolloutState s) {
    return s.nodeConfigs().nodes().stream()
        .filter(s.wantedConfigs()::has)
        .sorted(s.holdersLast())
        .toList();
  }

  /**
   * Waits until every written configuration is in use. This comes before the next change, so that
   * at most one node runs an unproven configuration.
   */
  static Optional<RolloutStep> firstUnconfirmed(RolloutState s) {
    return members(s).stream()
        .filter(node -> isCurrent(s, node))
        .flatMap(node -> unconfirmed(s, node).stream())
        .findFirst();
  }

  private static boolean isCurrent(RolloutState s, String node) {
    return wanted(s, node).equals(s.nodeConfigs().texts().get(node));
  }

  public static String wanted(RolloutState s, String node) {
    return s.wantedConfigs().text(node);
  }

  /** Waits if a node does not run its written configuration yet. */
  public static Optional<RolloutStep> unconfirmed(RolloutState s, String node) {
    Node seen = s.nodes().get(node);
    String written = s.nodeConfigs().text(node);
    if (seen == null || !seen.up()) {
      // A node that is down reads the newest configuration when it is back. Until then no node may
      // join.
      return Optional.empty();
    }
    if (!seen.refused().isEmpty()) {
      return Optional.of(Refusal.of(s.subject(), node, seen.refused()));
    }
    if (!seen.heard()) {
      return Optional.of(
          new Wait(
              EndpointReason.WAITING_FOR_AGENTS,
              "Node %s does not report. Check the machine, its vip pod, and the".formatted(node)
                  + " network to its status port (docs/ports.md)."));
    }
    return s.runs(node, written)
        ? Optional.empty()
        : Optional.of(
            new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                "keepalived of node %1$s has not loaded its configuration yet. If this persists, check the"
                        .formatted(node)
                    + " kubelet of %1$s, which delivers it, and the node's disk.".formatted(node)));
  }

  /** The node that starts VRRP next. */
  public static Optional<String> joiner(RolloutState s) {
    return Adoption.first(
        s,
        s.wantedConfigs().nodes().stream()
            .filter(node -> !s.nodeConfigs().has(node) && s.up(node))
            .toList());
  }

  static Optional<RolloutStep> joinersStarted(RolloutState s) {
    Optional<String> joiner = joiner(s);
    if (joiner.isEmpty()) {
      return Optional.empty();
    }
    // A member that is down still has the old list of peers on its disk. If it came back before it
    // has read the new configuration, it would ignore the new node, and two nodes would hold the
    // address.
    Optional<String> silent = silent(s);
    return silent.isPresent()
        ? Optional.of(
            new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                "Node %s joins when node %s is back and lists it as a peer."
                    .formatted(joiner.get(), silent.get())))
        : Optional.of(Adoption.write(s, joiner.get()));
  }
}
