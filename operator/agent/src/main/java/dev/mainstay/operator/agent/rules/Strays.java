package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.agent.rules.Action.Remove;
import java.util.List;

/**
 * Removes a virtual IP that the kernel has although keepalived works and does not hold it. Somebody
 * added it by hand, or it stayed after a failure. Some clients of the real holder would reach this
 * node.
 */
public final class Strays {
  private static final int PATIENCE_MILLIS = 3000;
  private static final long NEVER = -1;

  private long since = NEVER;

  /** {@code fault}: why keepalived does not work; empty text if it does. */
  public List<Action> next(Look look, String fault) {
    List<Vip> strays =
        // No other node could serve the address of a single one.
        fault.isEmpty() && look.active().hasPeers()
            ? look.active().instances().stream().filter(vip -> isStray(look, vip)).toList()
            : List.of();
    if (strays.isEmpty()) {
      since = NEVER;
      return List.of();
    }
    if (since == NEVER) {
      since = look.millis();
    }
    if (!look.hasPassed(PATIENCE_MILLIS, since)) {
      return List.of();
    }
    since = NEVER;
    return strays.stream()
        .<Action>map(
            vip -> new Remove(new Selection.Strays(vip.address()), "keepalived does not hold it"))
        .toList();
  }

  private static boolean isStray(Look look, Vip vip) {
    String state = look.state(vip).name();
    return (state.equals("BACKUP") || state.equals("FAULT")) && look.has(vip);
  }
}
