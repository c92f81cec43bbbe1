package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.plan.Component;
import dev.mainstay.operator.endpoint.rollout.RolloutState.Node;
import dev.mainstay.operator.endpoint.rollout.Step.Cause;
import dev.mainstay.operator.endpoint.rollout.Step.HandOver;
import dev.mainstay.operator.endpoint.rollout.Step.RemoveVrrp;
import dev.mainstay.operator.endpoint.rollout.Step.RestoreVrrp;
import dev.mainstay.operator.endpoint.rollout.Step.Wait;
import dev.mainstay.operator.endpoint.rollout.Step.WriteVrrp;
import dev.mainstay.operator.status.EndpointReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes keepalived's configurations, one node at a time. At every moment, each node that runs
 * VRRP knows all others that do.
 */
final class Peers {
  /** Virtual IP, interface and source address of a VRRP instance, in the order of the renderer. */
  private static final Pattern INSTANCE =
      Pattern.compile(
          "^vrrp_instance (\\S+) \\{$(?:\\n"
              + " +.*)*?\\n"
              + " +interface (\\S+)(?:\\n"
              + " +.*)*?\\n"
              + " +unicast_src_ip (\\S+)",
          Pattern.MULTILINE);

  private Peers() {}

  /** Restores the ConfigMap if somebody deleted it while nodes still run what it had. */
  static Optional<Step> lostRestored(RolloutState s) {
    if (!s.writtenVrrp().isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> lost = new TreeMap<>();
    s.wantedVrrp()
        .forEach(
            (node, text) -> {
              Node seen = s.nodes().get(node);
              if (seen != null && seen.runsVrrp()) {
                lost.put(node, text);
              }
            });
    return lost.isEmpty() ? Optional.empty() : Optional.of(new RestoreVrrp(lost));
  }

  /** Takes back the right to preempt from the target of a switchover that is over. */
  static Optional<Step> takersSettled(RolloutState s) {
    return s.writtenVrrp().keySet().stream()
        .filter(node -> SwitchoverText.takes(s.writtenVrrp().getOrDefault(node, "")))
        .sorted()
        .findFirst()
        .map(
            node ->
                new WriteVrrp(
                    node, SwitchoverText.settled(s.writtenVrrp().getOrDefault(node, ""))));
  }

  static Optional<Step> leaversStopped(RolloutState s) {
    // An empty plan never removes the last configuration. Only deleting the resource does.
    if (s.wantedVrrp().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> leaver =
        s.writtenVrrp().keySet().stream()
            .filter(node -> !s.wantedVrrp().containsKey(node) || moved(s, node))
            .sorted(s.holdersLast())
            .findFirst();
    Optional<Step> stays = leaver.flatMap(node -> mayNotMove(s, node));
    if (stays.isPresent()) {
      return stays;
    }
    // If other nodes also have all addresses of this node, there is nothing to hand over.
    if (leaver.isEmpty() || !s.soleHolders().contains(leaver.get())) {
      return leaver.map(RemoveVrrp::new);
    }
    if (ProviderChange.isPending(s)) {
      return Optional.empty(); // afterwards another node can take the addresses over
    }
    boolean relieved =
        s.writtenVrrp().keySet().stream()
            .anyMatch(
                node ->
                    !node.equals(leaver.get())
                        && s.wantedVrrp().containsKey(node)
                        && s.participates(node));
    return Optional.of(
        relieved
            ? new HandOver(leaver.get(), Cause.LEAVING)
            : new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                "Node %s leaves, but no other node could take its virtual IP over."
                    .formatted(leaver.get())));
  }

  /**
   * Whether a virtual IP has another interface or source address on the node than in the node's
   * configuration. The others would not accept the node's new address, and a holder that reloads
   * with another interface drops the virtual IP. So the node leaves and joins again. A single node
   * is updated in place, because no other node could hold the address.
   */
  private static boolean moved(RolloutState s, String node) {
    if (s.writtenVrrp().size() < 2) {
      return false;
    }
    Map<String, String> written = places(s.writtenVrrp().getOrDefault(node, ""));
    return places(wanted(s, node)).entrySet().stream()
        .anyMatch(
            place ->
                !written.getOrDefault(place.getKey(), place.getValue()).equals(place.getValue()));
  }

  /**
   * A node with another interface or address leaves only if it can join again, and no node joins
   * while a member is down. If the node itself is down, its keepalived may still run, and the
   * others would no longer know it.
   */
  private static Optional<Step> mayNotMove(RolloutState s, String node) {
    return s.wantedVrrp().containsKey(node)
        ? silent(s)
            .map(
                down ->
                    new Wait(
                        EndpointReason.WAITING_FOR_KEEPALIVED,
                        ("Node %1$s has another interface or address than its keepalived knows."
                                + " That is changed when node %2$s is back: repair it, or delete its"
                                + " Node if it is gone for good.")
                            .formatted(node, down)))
        : Optional.empty(); // it is no longer selected
  }

  /** A member that is down, so that it cannot learn who the other members are. */
  static Optional<String> silent(RolloutState s) {
    return s.writtenVrrp().keySet().stream()
        .filter(node -> s.nodes().containsKey(node) && !s.up(node))
        .sorted()
        .findFirst();
  }

  /** By virtual IP, the interface and source address in this configuration. */
  private static Map<String, String> places(String text) {
    return INSTANCE
        .matcher(text)
        .results()
        .collect(Collectors.toMap(m -> m.group(1), m -> m.group(2) + " " + m.group(3)));
  }

  /**
   * Waits until the keepalived of a node that leaves has ended. Until then the others keep it as a
   * peer: otherwise they would send it no more advertisements, and it would take the address.
   */
  static Optional<Step> leaversGone(RolloutState s) {
    Optional<String> node =
        Stream.concat(
                s.pods().stream()
                    .filter(p -> p.component().equals(Component.VIP))
                    .map(RolloutState.Pod::node)
                    .filter(n -> !s.nodes().containsKey(n)),
                s.nodes().entrySet().stream()
                    .filter(n -> n.getValue().runsVrrp())
                    .map(Map.Entry::getKey)
                    // A node that runs its wanted configuration does not leave. Somebody deleted
                    // the configuration from the ConfigMap, and it will be restored.
                    .filter(n -> !s.runs(n, wanted(s, n))))
            .filter(n -> !s.writtenVrrp().containsKey(n))
            .sorted()
            .findFirst();
    return node.map(
        n ->
            new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                "keepalived of node %1$s, which leaves, has not ended yet, so the others still know it as"
                        .formatted(n)
                    + " a peer. If that lasts, look at the kubelet of %1$s, or power %1$s off and delete"
                        .formatted(n)
                    + " its Node."));
  }

  static Optional<Step> membersCurrent(RolloutState s) {
    return firstUnconfirmed(s)
        .or(
            () ->
                outdated(s)
                    .map(
                        node ->
                            ProviderChange.mayNotEndKeepalived(s, node)
                                .orElseGet(() -> Adoption.write(s, node))));
  }

  /**
   * A member whose agent has refused its only configuration gets the wanted one at once. It serves
   * nothing until then, and the pods of the other nodes would wait for it for ever.
   */
  static Optional<Step> refusalsAnswered(RolloutState s) {
    if (!s.contested().isEmpty() || leaversGone(s).isPresent()) {
      return Optional.empty();
    }
    return members(s).stream()
        .filter(node -> s.up(node) && !isCurrent(s, node) && s.refusesToStart(node))
        // A change of the provider has its own order.
        .filter(node -> NodeHead.runsVrrp(wanted(s, node)))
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
    return s.writtenVrrp().keySet().stream()
        .filter(s.wantedVrrp()::containsKey)
        .sorted(s.holdersLast())
        .toList();
  }

  /**
   * Waits until every written configuration is in use. This comes before the next change, so that
   * at most one node runs an unproven configuration.
   */
  static Optional<Step> firstUnconfirmed(RolloutState s) {
    return members(s).stream()
        .filter(node -> isCurrent(s, node))
        .flatMap(node -> unconfirmed(s, node).stream())
        .findFirst();
  }

  private static boolean isCurrent(RolloutState s, String node) {
    return wanted(s, node).equals(s.writtenVrrp().get(node));
  }

  static String wanted(RolloutState s, String node) {
    return s.wantedVrrp().getOrDefault(node, "");
  }

  /** Waits if a node does not run its written configuration yet. */
  static Optional<Step> unconfirmed(RolloutState s, String node) {
    Node seen = s.nodes().get(node);
    String written = s.writtenVrrp().getOrDefault(node, "");
    if (seen == null || !seen.up()) {
      // A node that is down reads the newest configuration when it is back. Until then no node may
      // join.
      return Optional.empty();
    }
    if (!seen.refused().isEmpty()) {
      return Optional.of(Refusal.of(s.endpoint(), node, seen.refused()));
    }
    if (!seen.heard()) {
      return Optional.of(
          new Wait(
              EndpointReason.WAITING_FOR_AGENTS,
              "Node %s does not report. Look whether the machine runs, at its vip pod, and at the"
                      .formatted(node)
                  + " network to its status port."));
    }
    return s.runs(node, written)
        ? Optional.empty()
        : Optional.of(
            new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                "keepalived of node %1$s has not taken its configuration yet. If that lasts, look at the"
                        .formatted(node)
                    + " kubelet of %1$s, which brings it, and at its disk.".formatted(node)));
  }

  /** The node that starts VRRP next. */
  static Optional<String> joiner(RolloutState s) {
    return Adoption.first(
        s,
        new TreeMap<>(s.wantedVrrp())
            .keySet().stream()
                .filter(node -> !s.writtenVrrp().containsKey(node) && s.up(node))
                .toList());
  }

  /**
   * A configuration for kube-vip names no peers and starts nothing. So a node that joins gets it at
   * once, and its agent knows the address when its kube-vip has the Lease.
   */
  static Optional<Step> joinersTold(RolloutState s) {
    boolean keepalived =
        Stream.of(s.writtenVrrp(), s.wantedVrrp())
            .flatMap(texts -> texts.values().stream())
            .anyMatch(NodeHead::runsVrrp);
    return s.more().isEmpty() || s.writtenVrrp().isEmpty() || keepalived
        ? Optional.empty()
        : joiner(s).map(node -> new WriteVrrp(node, wanted(s, node)));
  }

  static Optional<Step> joinersStarted(RolloutState s) {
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
                "Node %s joins when node %s is back and knows it as a peer."
                    .formatted(joiner.get(), silent.get())))
        : Optional.of(Adoption.write(s, joiner.get()));
  }
}
