package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Signal;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import java.util.ArrayList;
import java.util.List;

/** Ends a keepalived whose node has changed to kube-vip. */
public final class KeepalivedShutdown {
  /** keepalived needs a second to give its addresses up. */
  private static final int PATIENCE_MILLIS = 3000;

  private static final long NEVER = -1;

  private long since = NEVER;

  public List<Action> next(NodeSnapshot snapshot, String label) {
    Task keepalived = snapshot.keepalived().parent();
    if (snapshot.active().isKeepalived() || !snapshot.active().exists() || !keepalived.runs()) {
      since = NEVER;
      return List.of();
    }
    if (since == NEVER) {
      since = snapshot.millis();
      return List.of(
          new Log("kube-vip manages the virtual IPs now: stopping keepalived"),
          new Signal(keepalived.pid(), "TERM"));
    }
    if (!snapshot.hasPassed(PATIENCE_MILLIS, since)) {
      return List.of();
    }
    List<Action> actions = new ArrayList<>();
    actions.add(new Log("keepalived does not stop: killing it"));
    actions.addAll(Action.kill(snapshot.keepalived()));
    actions.add(new Remove(new Leftovers(snapshot.active().vips(), label), "keepalived is killed"));
    return List.copyOf(actions);
  }
}
