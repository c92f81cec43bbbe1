package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Watches the kube-vips of this node. They report nothing themselves: a node that has the address
 * is the holder, and one whose kube-vip answers could become it.
 */
public final class KubeVipWatchdog {
  private static final String SILENT = "kube-vip no longer responds";

  private static final int FOR_EVER = Integer.MAX_VALUE;

  /** The probes begin this much earlier, so that they do not delay the removal. */
  private static final int PROBING_MILLIS = 1000;

  private Map<IpAddress, VrrpState> states = Map.of();

  /** Addresses that are or were announced by BGP. kube-vip does not remove them when it ends. */
  private final Set<Vip> routed = new HashSet<>();

  /** Networks whose kube-vip answered in the last look. */
  private Set<Integer> working = Set.of();

  /** By network, when its kube-vip answered last. */
  private final Map<Integer, Long> answered = new TreeMap<>();

  /** States by virtual IP, as keepalived would report them. */
  public Map<IpAddress, VrrpState> states() {
    return states;
  }

  /**
   * Takes a look.
   *
   * @param millis a clock that never jumps
   * @param answers whether the kube-vip of a network answers
   * @param withheld why this node does not announce its addresses by BGP, as a state; empty if it
   *     does. Asked only if there are such addresses
   * @param now the node's date and time
   */
  public void observe(
      AgentConfig active,
      List<Link> links,
      long millis,
      IntPredicate answers,
      Supplier<Optional<String>> withheld,
      String now) {
    Optional<String> obstacle =
        active.vips().stream().anyMatch(Vip::routed) ? withheld.get() : Optional.empty();
    Set<Integer> networks = new TreeSet<>();
    active.vips().forEach(vip -> vip.network().ifPresent(networks::add));
    Set<Integer> answering = new TreeSet<>();
    for (int network : networks) {
      if (answers.test(network)) {
        answering.add(network);
        answered.put(network, millis);
      } else {
        answered.putIfAbsent(network, millis);
      }
    }
    working = answering;
    Map<IpAddress, VrrpState> next = new TreeMap<>();
    for (Vip vip : active.vips()) {
      boolean here = NodeSnapshot.has(links, vip);
      boolean able = works(vip);
      String name = here ? "MASTER" : able ? "BACKUP" : "FAULT";
      if (vip.routed()) {
        routed.add(vip);
        name = here && able ? obstacle.orElse("MASTER") : "FAULT";
      } else if (!isConnected(active, links, vip)) {
        name = "FAULT"; // kube-vip does not notice, and renews its Lease over another network
      }
      VrrpState before = states.get(vip.address());
      next.put(
          vip.address(),
          before != null && before.name().equals(name) ? before : new VrrpState(name, now));
    }
    states = next;
  }

  /**
   * Removes the addresses of a kube-vip that is dead or frozen, once another node can have its
   * Lease and answers for them. Routed addresses stay until the configuration no longer has them,
   * because no other node needs them.
   */
  public List<Action> next(NodeSnapshot snapshot, String label, Function<Vip, Verdict> others) {
    List<Action> actions = new ArrayList<>();
    for (Vip vip : snapshot.active().vips()) {
      if (!vip.routed()
          && snapshot.has(vip)
          && isSilent(snapshot, vip)
          && others.apply(vip) == Verdict.TAKEN) {
        actions.add(new Remove(new Leftovers(List.of(vip), label), SILENT));
      }
    }
    // An address that is gone is forgotten. If the endpoint gets it again, kube-vip may add it
    // before the agent has the new configuration, and the agent would remove it.
    routed.removeIf(vip -> !snapshot.active().has(vip) && !snapshot.has(vip));
    for (Vip vip : routed) {
      if (!snapshot.active().has(vip)) {
        actions.add(
            new Remove(new Leftovers(List.of(vip), label), "it was removed from spec.virtualIPs"));
      } else if (!snapshot.has(vip) && works(vip)) {
        // kube-vip adds it only when it starts, and would go on announcing it.
        actions.add(new Log(vip.address().hostPrefix() + " is missing on lo: adding it"));
        actions.add(new Lend(vip.address(), FOR_EVER));
      }
    }
    return actions;
  }

  /** Whether the interface has a carrier, and an address of the node itself. */
  private static boolean isConnected(AgentConfig active, List<Link> links, Vip vip) {
    List<IpPrefix> virtual = active.vips().stream().map(one -> one.address().hostPrefix()).toList();
    return links.stream()
        .filter(link -> link.name().equals(vip.nic()) && link.up())
        .anyMatch(link -> !virtual.containsAll(link.addresses()));
  }

  private boolean works(Vip vip) {
    return working.contains(vip.network().orElse(0));
  }

  private boolean isSilent(NodeSnapshot snapshot, Vip vip) {
    long last = answered.getOrDefault(vip.network().orElse(0), snapshot.millis());
    return vip.network().isPresent()
        && !works(vip)
        && snapshot.hasPassed(snapshot.active().graceMillis() - PROBING_MILLIS, last);
  }
}
