package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.AddressSelection.Copies;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.List;
import java.util.function.Function;

/**
 * Removes a virtual IP that the kernel has although keepalived works and does not hold it. Somebody
 * added it by hand, or it stayed after a failure. Some clients of the real holder would reach this
 * node. The state that the agent knows may be out of date, so another machine has to answer for the
 * address.
 */
public final class StrayAddressCleanup {
  /** With the probes, the address is gone within three seconds. */
  private static final int PATIENCE_MILLIS = 2000;

  private static final long NEVER = -1;

  private long since = NEVER;

  /** {@code fault}: why keepalived does not work; empty text if it does. */
  public List<Action> next(NodeSnapshot snapshot, String fault, Function<Vip, Verdict> others) {
    List<Vip> strays =
        // No other node could serve the address of a single one.
        fault.isEmpty() && snapshot.active().hasPeers()
            ? snapshot.active().vips().stream().filter(vip -> isStray(snapshot, vip)).toList()
            : List.of();
    if (strays.isEmpty()) {
      since = NEVER;
      return List.of();
    }
    if (since == NEVER) {
      since = snapshot.millis();
    }
    if (!snapshot.hasPassed(PATIENCE_MILLIS, since)) {
      return List.of();
    }
    return strays.stream()
        .filter(vip -> others.apply(vip) == Verdict.TAKEN)
        .<Action>map(
            vip -> new Remove(new Copies(vip.address(), null), "keepalived does not hold it"))
        .toList();
  }

  private static boolean isStray(NodeSnapshot snapshot, Vip vip) {
    String state = snapshot.state(vip).name();
    return (state.equals("BACKUP") || state.equals("FAULT")) && snapshot.has(vip);
  }
}
