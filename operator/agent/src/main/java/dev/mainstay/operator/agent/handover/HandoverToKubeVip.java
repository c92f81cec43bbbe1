package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.net.IpAddress;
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

  private final EndpointAgentContext machine;
  private final ActionExecutor executor;
  private final AddressBridge bridge;
  private final Set<IpAddress> kept;
  private final Set<Keep> given = new HashSet<>();
  private long repeated = -REPEAT_MILLIS;
  private boolean hadEnded;

  public HandoverToKubeVip(EndpointAgentContext machine) {
    this.machine = machine;
    this.executor = new ActionExecutor(machine);
    this.bridge = new AddressBridge(machine.slot().number());
    this.kept = new HashSet<>(bridge.among(machine.node().interfaceAddresses()));
  }

  /** Takes one look. Returns whether this node answers for an address. */
  public boolean observe() {
    NodeConfig active = machine.files().active().all();
    for (IpAddress address : List.copyOf(kept)) {
      if (!active.keeps(address)) {
        give(address, "the operator reports that kube-vip has it");
      }
    }
    given.retainAll(active.keeps());
    if (active.keeps().isEmpty()) {
      return false;
    }
    boolean ended = !machine.files().keepalived(machine.node()).parent().runs();
    boolean repeat = ended != hadEnded || machine.time().millis() - repeated >= REPEAT_MILLIS;
    hadEnded = ended;
    for (Keep vip : active.keeps()) {
      if (given.contains(vip)) {
        continue;
      }
      boolean here = isHere(vip);
      boolean elsewhere = !(here && !ended) && answersArp(vip);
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

  private boolean answersArp(Keep vip) {
    var answers = machine.node().neighbours(vip.nic(), vip.source(), List.of(vip.address()));
    return !answers.getOrDefault(vip.address(), List.of()).isEmpty();
  }

  /** On lo it is only lent. */
  private boolean isHere(Keep vip) {
    return machine.node().links().stream()
        .anyMatch(link -> !link.loopback() && link.has(vip.address()));
  }

  private void keep(Keep vip, boolean ended) {
    if (kept.add(vip.address())) {
      machine.log("answering for %s until a kube-vip has it".formatted(vip.address()));
    }
    executor.carryOut(List.of(bridge.begin(vip.address())));
    if (ended) {
      executor.carryOut(List.of(bridge.answerArp(vip.address(), vip.nic())));
    }
  }

  private void give(IpAddress address, String reason) {
    if (kept.remove(address)) {
      executor.carryOut(bridge.end(address, reason));
      executor.carryOut(
          List.of(new Log("no longer answering for %s: %s".formatted(address, reason))));
    }
  }
}
