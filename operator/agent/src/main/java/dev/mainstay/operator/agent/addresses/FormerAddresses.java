package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * Makes the kernel forget the last holder of an address that has left the configuration, as soon as
 * no machine answers for it. The operator may not send ARP requests itself, and would take the old
 * entry for another machine's answer if the address is added again.
 */
public final class FormerAddresses {
  /** The holder's configuration changes last. After this time, somebody has kept the address. */
  private static final int WATCHED_MILLIS = 60_000;

  /** The holder answers the probes of all nodes, and ARP inspection limits it to 15 a second. */
  private static final int PAUSE_MILLIS = 1000;

  /** Only the first one is probed. */
  private final SequencedMap<Vip, Long> configuredAt = new LinkedHashMap<>();

  private long probeAt;

  public List<Action> next(NodeSnapshot snapshot, Function<Vip, Verdict> others) {
    List<Vip> configured = snapshot.active().vips();
    configuredAt.values().removeIf(at -> snapshot.hasPassed(WATCHED_MILLIS, at));
    configuredAt
        .keySet()
        .removeIf(old -> configured.stream().anyMatch(vip -> vip.address().equals(old.address())));
    List<Action> actions =
        configuredAt.isEmpty() || snapshot.millis() < probeAt ? List.of() : probe(snapshot, others);
    configured.stream()
        .filter(vip -> !vip.routed())
        .forEach(vip -> configuredAt.put(vip, snapshot.millis()));
    return actions;
  }

  private List<Action> probe(NodeSnapshot snapshot, Function<Vip, Verdict> others) {
    var first = configuredAt.firstEntry();
    Vip vip = first.getKey();
    return switch (others.apply(vip)) {
      case UNKNOWN -> List.of();
      case TAKEN -> {
        configuredAt.putLast(vip, first.getValue());
        probeAt = snapshot.millis() + PAUSE_MILLIS;
        yield List.of();
      }
      case VACANT -> {
        configuredAt.remove(vip);
        yield List.of(new Action.ForgetNeighbour(vip));
      }
    };
  }
}
