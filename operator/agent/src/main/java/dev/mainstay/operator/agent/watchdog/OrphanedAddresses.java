package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Add;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Renew;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps the addresses of a failed keepalived until another machine answers for them, or keepalived
 * holds them again.
 *
 * <p>keepalived removes its addresses when it starts. So the node also has them on lo, which keeps
 * connections alive. An address that nobody answers for returns to its interface, because IPv6 and
 * strict ARP ignore lo. That also helps if two nodes have removed it at the same moment.
 */
final class OrphanedAddresses {
  /** As long as the lifetime on the interface. */
  private static final int LENT_SECONDS = 12;

  private static final int RENEW_MILLIS = 4000;

  /** A keepalived that is told to stop removes its addresses, and ends about a second later. */
  private static final int STOPPING_MILLIS = 5000;

  private final Renew renewal;
  private final Map<Vip, Long> heldAt = new HashMap<>();
  private final Set<Vip> orphans = new HashSet<>();
  private long renewAt;

  OrphanedAddresses(Renew renewal) {
    this.renewal = renewal;
  }

  /**
   * Notes which addresses are orphaned now.
   *
   * @param allowed those that this node may hold
   * @param failing whether keepalived does not work
   */
  List<Action> update(NodeSnapshot snapshot, List<Vip> allowed, boolean failing) {
    List<Action> actions = new ArrayList<>();
    for (Vip vip : List.copyOf(orphans)) {
      if (!allowed.contains(vip) || (!failing && snapshot.state(vip).holds())) {
        orphans.remove(vip);
        // After a change to kube-vip, the address on lo is the AddressBridge.
        if (snapshot.lends(vip) && snapshot.active().isKeepalived()) {
          actions.add(new Return(vip.address()));
        }
      }
    }
    // Before keepalived's first start, Adoption looks after the addresses.
    boolean hasRun = snapshot.keepalived().vrrp().pid() > 0;
    heldAt.keySet().retainAll(allowed);
    heldAt.values().removeIf(at -> snapshot.hasPassed(STOPPING_MILLIS, at));
    for (Vip vip : allowed) {
      VrrpState state = snapshot.state(vip);
      if (state.waits() || state.name().equals("FAULT")) {
        heldAt.remove(vip);
      } else if (!failing && state.holds() && snapshot.has(vip)) {
        heldAt.put(vip, snapshot.millis());
      }
      if (failing
          && (heldAt.remove(vip) != null || (snapshot.has(vip) && (hasRun || state.holds())))) {
        orphans.add(vip);
      }
    }
    return actions;
  }

  List<Vip> with(Verdict verdict, Function<Vip, Verdict> others) {
    return orphans.stream().filter(vip -> others.apply(vip) == verdict).toList();
  }

  /** An address is forgotten only if the other machine still answers after its removal here. */
  List<Action> release(NodeSnapshot snapshot, List<Vip> taken) {
    taken.stream()
        .filter(vip -> !snapshot.has(vip) && !snapshot.lends(vip))
        .forEach(orphans::remove);
    return taken.stream()
        .filter(snapshot::lends)
        .<Action>map(vip -> new Return(vip.address()))
        .toList();
  }

  List<Action> keep(NodeSnapshot snapshot, List<Vip> vacant) {
    boolean complete = vacant.stream().allMatch(vip -> snapshot.has(vip) && snapshot.lends(vip));
    boolean due = snapshot.millis() >= renewAt;
    if (vacant.isEmpty() || (complete && !due)) {
      return List.of();
    }
    if (due) {
      renewAt = snapshot.millis() + RENEW_MILLIS;
    }
    List<Action> actions = new ArrayList<>();
    for (Vip vip : vacant) {
      if (!snapshot.lends(vip)) {
        actions.add(new Log("keeping %s: no other node answers for it".formatted(vip.address())));
      }
      if (due || !snapshot.lends(vip)) {
        actions.add(new Lend(vip.address(), LENT_SECONDS));
      }
      if (!snapshot.has(vip)) {
        actions.addAll(restore(snapshot, vip));
      }
    }
    actions.add(renewal);
    return List.copyOf(actions);
  }

  /** keepalived can remove the address later only if it has keepalived's label. */
  private static List<Action> restore(NodeSnapshot snapshot, Vip vip) {
    String label = snapshot.active().all().vrrp(vip.address()).map(Vrrp::label).orElse("");
    var add = new Add(vip.address().hostPrefix(), vip.nic(), AddressOptions.labelled(label));
    return snapshot.lends(vip)
        ? List.of(add)
        : List.of(add, new Announce(vip.address(), vip.nic()));
  }
}
