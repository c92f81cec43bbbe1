package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Makes the kernel forget the last holder of an address that has left the configuration, as soon as
 * no machine answers for it. The operator may not send ARP requests itself, and would take the old
 * entry for another machine's answer if the address is added again.
 */
public final class FormerAddresses {
  /** The holder's configuration changes last. After this time, somebody has kept the address. */
  private static final int WATCHED_MILLIS = 60_000;

  private final Map<Vip, Long> configuredAt = new HashMap<>();

  public List<Action> next(NodeSnapshot snapshot, Function<Vip, Verdict> others) {
    List<Vip> configured = snapshot.active().vips();
    configuredAt.values().removeIf(at -> snapshot.hasPassed(WATCHED_MILLIS, at));
    configuredAt
        .keySet()
        .removeIf(old -> configured.stream().anyMatch(vip -> vip.address().equals(old.address())));
    List<Vip> vacant =
        configuredAt.keySet().stream().filter(vip -> others.apply(vip) == Verdict.VACANT).toList();
    vacant.forEach(configuredAt::remove);
    configured.stream()
        .filter(vip -> !vip.routed())
        .forEach(vip -> configuredAt.put(vip, snapshot.millis()));
    return vacant.stream().<Action>map(Action.ForgetNeighbour::new).toList();
  }
}
