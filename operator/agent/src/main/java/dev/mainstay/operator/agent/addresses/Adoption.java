package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Add;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.action.AddressSelection.Copies;
import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Virtual IPs that the node had before Mainstay. Somebody added them by hand, or the program that
 * managed them was stopped and left them behind. Clients use them all the time.
 */
public final class Adoption {
  /** Renewed every second. */
  private static final int SECONDS = 10;

  private List<Vip> adopted = List.of();

  /** Goes on where the agent was before its process was restarted. */
  public void resume(NodeSnapshot snapshot) {
    adopted =
        snapshot.waiting() || snapshot.active().awaits() || !snapshot.active().isKeepalived()
            ? List.of()
            : snapshot.active().vips().stream().filter(snapshot::lends).toList();
  }

  /** Addresses for which this node still answers instead of its keepalived. */
  public List<Vip> lent(NodeSnapshot snapshot) {
    return adopted.stream().filter(snapshot::lends).toList();
  }

  /** Virtual IPs of a new configuration that keepalived does not run yet. */
  public static List<Vip> unknown(AgentConfig candidate, NodeSnapshot snapshot) {
    if (candidate.awaits() || !candidate.isKeepalived()) {
      return List.of();
    }
    AgentConfig known = snapshot.waiting() ? AgentConfig.NONE : snapshot.active();
    return candidate.all().vips().stream().filter(vip -> !known.has(vip)).toList();
  }

  private static List<Vip> found(AgentConfig candidate, NodeSnapshot snapshot) {
    return unknown(candidate, snapshot).stream().filter(snapshot::has).toList();
  }

  /**
   * Removes the node's own copies of addresses that another node holds. This happens before the
   * node listens for the holder, because with the address it would hear only itself.
   *
   * @param elsewhere whether the keepalived of another node has been told to manage the address
   */
  public static List<Action> dropCopies(
      AgentConfig candidate, NodeSnapshot snapshot, Predicate<Vip> elsewhere) {
    return found(candidate, snapshot).stream()
        .filter(elsewhere)
        .<Action>map(vip -> new Remove(new Copies(vip.address(), null), "another node holds it"))
        .toList();
  }

  /**
   * Called before a new configuration comes into force. keepalived removes the addresses when it
   * starts, and has them again half a second later.
   */
  public List<Action> begin(AgentConfig candidate, NodeSnapshot snapshot) {
    List<Vip> found = found(candidate, snapshot);
    List<Vip> all = new ArrayList<>(adopted);
    List<Action> actions = new ArrayList<>();
    for (Vip vip : unknown(candidate, snapshot)) {
      if (!found.contains(vip) && isTentative(snapshot, vip)) {
        // It would stay unusable, because keepalived cannot add the address a second time.
        actions.add(
            new Remove(
                new Copies(vip.address(), null), "it has not passed duplicate address detection"));
      }
    }
    for (Vip vip : found) {
      actions.add(new Lend(vip.address(), SECONDS));
      if (isIpv6(vip)) {
        // An interface has an IPv6 address only once, so keepalived could not add its own form.
        actions.add(
            new Remove(new Copies(vip.address(), vip), "changing its prefix length to 128"));
        actions.add(new Add(vip.address().hostPrefix(), vip.nic(), AddressOptions.PLAIN));
      }
      actions.add(new Announce(vip.address(), vip.nic()));
      actions.add(
          new Log(
              "this node has %s already: keeping it while keepalived takes it over on %s"
                  .formatted(vip.address().hostPrefix(), vip.nic())));
      if (!all.contains(vip)) {
        all.add(vip);
      }
    }
    adopted = List.copyOf(all);
    return actions;
  }

  private static boolean isTentative(NodeSnapshot snapshot, Vip vip) {
    return snapshot.links().stream().anyMatch(link -> link.tentative().contains(vip.address()));
  }

  private static boolean isIpv6(Vip vip) {
    return vip.address().family() == Family.IPV6;
  }

  /**
   * The node answers for the addresses until its keepalived holds them. It does not renew them once
   * another node may hold them as well. Then they end by themselves.
   */
  public List<Action> next(NodeSnapshot snapshot, Predicate<Vip> elsewhere) {
    // The configuration may have lost an address in the meantime.
    adopted = adopted.stream().filter(snapshot.active()::has).toList();
    List<Action> actions = new ArrayList<>();
    for (Vip vip : adopted) {
      if (snapshot.state(vip).holds()) {
        actions.add(new Remove(new Copies(vip.address(), vip), "keepalived has taken it over"));
        actions.add(new Return(vip.address()));
      } else if (!elsewhere.test(vip)) {
        actions.add(new Lend(vip.address(), SECONDS));
        if (isIpv6(vip) && !snapshot.has(vip)) {
          // The kernel answers no solicitation for an address on lo. A neighbour that waits for an
          // answer accepts this instead.
          actions.add(new Announce(vip.address(), vip.nic()));
        }
      }
    }
    adopted = adopted.stream().filter(vip -> !snapshot.state(vip).holds()).toList();
    return actions;
  }
}
