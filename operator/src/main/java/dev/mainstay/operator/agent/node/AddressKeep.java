package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.rules.Action.Lend;
import dev.mainstay.operator.agent.rules.Action.Log;
import dev.mainstay.operator.agent.rules.Action.Return;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import dev.mainstay.operator.agent.rules.Vrrp;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers for the virtual IPs of a keepalived that has ended, until a kube-vip on any node has
 * them.
 */
public final class AddressKeep {
  /** Longer than the agent needs to start again. */
  private static final int SECONDS = 15;

  private static final int RENEWAL_MILLIS = 1000;

  private final Machine machine;
  private final HolderCheck holders;
  private final Executor executor;
  private final Set<Vrrp> kept = new HashSet<>();
  private final Set<Vrrp> given = new HashSet<>();
  private long renewed = -RENEWAL_MILLIS;

  public AddressKeep(Machine machine, HolderCheck holders, Executor executor) {
    this.machine = machine;
    this.holders = holders;
    this.executor = executor;
  }

  /** Takes one look. Returns whether this node answers for an address. */
  public boolean look() {
    KeepalivedText active = machine.files().active();
    for (Vrrp vip : List.copyOf(kept)) {
      if (!active.keeps().contains(vip)) {
        give(vip, "the operator says that kube-vip has it");
      }
    }
    given.retainAll(active.keeps());
    if (active.keeps().isEmpty()) {
      return false;
    }
    boolean ended = !machine.files().keepalived(machine.node()).parent().runs();
    boolean renew = machine.time().millis() - renewed >= RENEWAL_MILLIS;
    for (Vrrp vip : active.keeps()) {
      if (given.contains(vip)) {
        continue;
      }
      boolean here = isHere(vip);
      boolean elsewhere = !(here && !ended) && holders.neighbours(vip).taken(vip);
      if (ended && (here || elsewhere)) {
        give(vip, "kube-vip has it");
      } else if (!elsewhere && (renew || !kept.contains(vip))) {
        keep(vip);
      }
    }
    if (renew) {
      renewed = machine.time().millis();
    }
    return !kept.isEmpty();
  }

  /** On lo it is only lent. */
  private boolean isHere(Vrrp vip) {
    return machine.node().links().stream()
        .anyMatch(link -> !link.loopback() && link.has(vip.address()));
  }

  private void keep(Vrrp vip) {
    if (kept.add(vip)) {
      machine.log().accept("answering for %s until a kube-vip has it".formatted(vip.address()));
    }
    executor.carryOut(List.of(new Lend(cidr(vip), SECONDS)));
  }

  private void give(Vrrp vip, String reason) {
    given.add(vip);
    if (kept.remove(vip)) {
      executor.carryOut(
          List.of(
              new Return(cidr(vip)),
              new Log("no longer answering for %s: %s".formatted(vip.address(), reason))));
    }
  }

  private static String cidr(Vrrp vip) {
    return vip.address() + "/32";
  }
}
