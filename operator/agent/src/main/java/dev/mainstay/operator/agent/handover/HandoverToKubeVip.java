package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.addresses.HolderCheck;
import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import dev.mainstay.operator.agent.rules.Vrrp;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers for the virtual IPs of a keepalived that has ended, until a kube-vip on any node has
 * them.
 */
public final class HandoverToKubeVip {
  /** An interface that is made again has lost its addresses. */
  private static final int REPEAT_MILLIS = 1000;

  private final Machine machine;
  private final HolderCheck holders;
  private final ActionExecutor executor;
  private final AddressBridge bridge;
  private final Set<String> kept;
  private final Set<Vrrp> given = new HashSet<>();
  private long repeated = -REPEAT_MILLIS;
  private boolean hadEnded;

  public HandoverToKubeVip(Machine machine, HolderCheck holders, ActionExecutor executor) {
    this.machine = machine;
    this.holders = holders;
    this.executor = executor;
    this.bridge = new AddressBridge(machine.slot().number());
    String addresses = machine.node().run("ip", "-o", "addr", "show", "dev", "lo").text();
    this.kept = new HashSet<>(bridge.among(InterfaceAddress.parse(addresses)));
  }

  /** Takes one look. Returns whether this node answers for an address. */
  public boolean observe() {
    KeepalivedText active = machine.files().active();
    for (String address : List.copyOf(kept)) {
      if (active.keeps().stream().noneMatch(vip -> vip.address().equals(address))) {
        give(address, "the operator says that kube-vip has it");
      }
    }
    given.retainAll(active.keeps());
    if (active.keeps().isEmpty()) {
      return false;
    }
    boolean ended = !machine.files().keepalived(machine.node()).parent().runs();
    boolean repeat = ended != hadEnded || machine.time().millis() - repeated >= REPEAT_MILLIS;
    hadEnded = ended;
    for (Vrrp vip : active.keeps()) {
      if (given.contains(vip)) {
        continue;
      }
      boolean here = isHere(vip);
      boolean elsewhere = !(here && !ended) && holders.neighbours(vip).taken(vip);
      if (ended && (here || elsewhere)) {
        given.add(vip);
        give(vip.address(), "kube-vip has it");
      } else if (!elsewhere && (repeat || !kept.contains(vip.address()))) {
        keep(vip, ended);
      }
    }
    if (repeat) {
      repeated = machine.time().millis();
    }
    return !kept.isEmpty();
  }

  /** On lo it is only lent. */
  private boolean isHere(Vrrp vip) {
    return machine.node().links().stream()
        .anyMatch(link -> !link.loopback() && link.has(vip.address()));
  }

  private void keep(Vrrp vip, boolean ended) {
    if (kept.add(vip.address())) {
      machine.log().accept("answering for %s until a kube-vip has it".formatted(vip.address()));
    }
    executor.carryOut(List.of(bridge.begin(vip.address())));
    if (ended) {
      executor.carryOut(List.of(bridge.answerArp(vip.address(), vip.nic())));
    }
  }

  private void give(String address, String reason) {
    if (kept.remove(address)) {
      executor.carryOut(bridge.end(address, reason));
      executor.carryOut(
          List.of(new Log("no longer answering for %s: %s".formatted(address, reason))));
    }
  }
}
