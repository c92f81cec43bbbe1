package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.agent.rules.Action.Announce;
import dev.mainstay.operator.agent.rules.Action.Lend;
import dev.mainstay.operator.agent.rules.Action.Log;
import dev.mainstay.operator.agent.rules.Action.Remove;
import dev.mainstay.operator.agent.rules.Action.Return;
import dev.mainstay.operator.agent.rules.Selection.Copies;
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
  public void resume(Look look) {
    adopted =
        look.waiting() || look.active().awaits() || !look.active().isKeepalived()
            ? List.of()
            : look.active().instances().stream().filter(look::lends).toList();
  }

  /** Addresses for which this node still answers instead of its keepalived. */
  public List<Vip> lent(Look look) {
    return adopted.stream().filter(look::lends).toList();
  }

  /** Virtual IPs of a new configuration that keepalived does not run yet. */
  public static List<Vip> unknown(KeepalivedText candidate, Look look) {
    if (candidate.awaits() || !candidate.isKeepalived()) {
      return List.of();
    }
    List<Vip> known = look.waiting() ? List.of() : look.active().instances();
    return candidate.instances().stream().filter(vip -> !known.contains(vip)).toList();
  }

  private static List<Vip> found(KeepalivedText candidate, Look look) {
    return unknown(candidate, look).stream().filter(vip -> vip.ipv4() && look.has(vip)).toList();
  }

  /**
   * Removes the node's own copies of addresses that another node holds. This happens before the
   * node listens for the holder, because with the address it would hear only itself.
   *
   * @param elsewhere whether the keepalived of another node has been told to manage the address
   */
  public static List<Action> dropCopies(
      KeepalivedText candidate, Look look, Predicate<Vip> elsewhere) {
    return found(candidate, look).stream()
        .filter(elsewhere)
        .<Action>map(vip -> new Remove(new Copies(vip.address(), null), "another node holds it"))
        .toList();
  }

  /**
   * Called before a new configuration comes into force. keepalived removes the addresses when it
   * starts, and has them again half a second later.
   */
  public List<Action> begin(KeepalivedText candidate, Look look) {
    List<Vip> found = found(candidate, look);
    List<Vip> all = new ArrayList<>(adopted);
    List<Action> actions = new ArrayList<>();
    for (Vip vip : found) {
      actions.add(new Lend(vip.cidr(), SECONDS));
      actions.add(new Announce(vip.address(), vip.nic()));
      actions.add(
          new Log(
              "this node has %s already: it stays while keepalived takes it over on %s"
                  .formatted(vip.cidr(), vip.nic())));
      if (!all.contains(vip)) {
        all.add(vip);
      }
    }
    adopted = List.copyOf(all);
    return actions;
  }

  /**
   * The node answers for the addresses until its keepalived holds them. It does not renew them once
   * another node may hold them as well. Then they end by themselves.
   */
  public List<Action> next(Look look, Predicate<Vip> elsewhere) {
    // The configuration may have lost an address in the meantime.
    adopted = adopted.stream().filter(look.active().instances()::contains).toList();
    List<Action> actions = new ArrayList<>();
    for (Vip vip : adopted) {
      if (look.state(vip).holds()) {
        actions.add(new Remove(new Copies(vip.address(), vip), "keepalived has taken it over"));
        actions.add(new Return(vip.cidr()));
      } else if (!elsewhere.test(vip)) {
        actions.add(new Lend(vip.cidr(), SECONDS));
      }
    }
    adopted = adopted.stream().filter(vip -> !look.state(vip).holds()).toList();
    return actions;
  }
}
