package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.agent.rules.Action.Log;
import dev.mainstay.operator.agent.rules.Action.Remove;
import dev.mainstay.operator.agent.rules.Action.Signal;
import dev.mainstay.operator.agent.rules.Keepalived.Task;
import dev.mainstay.operator.agent.rules.Selection.Leftovers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Ends a keepalived whose node has changed to kube-vip. */
public final class Retirement {
  /** keepalived needs a second to give its addresses up. */
  private static final int PATIENCE_MILLIS = 3000;

  private static final long NEVER = -1;

  private long since = NEVER;

  public List<Action> next(Look look, String label) {
    Task keepalived = look.keepalived().parent();
    if (look.active().isKeepalived() || !look.active().exists() || !keepalived.runs()) {
      since = NEVER;
      return List.of();
    }
    if (since == NEVER) {
      since = look.millis();
      return List.of(
          new Log("kube-vip moves the virtual IPs now: keepalived stops"),
          new Signal(keepalived.pid(), "TERM"));
    }
    if (!look.hasPassed(PATIENCE_MILLIS, since)) {
      return List.of();
    }
    List<Action> actions = new ArrayList<>();
    actions.add(new Log("keepalived does not stop: killing it"));
    Stream.of(look.keepalived().vrrp(), keepalived)
        .filter(task -> task.pid() > 0)
        .forEach(task -> actions.add(new Signal(task.pid(), "KILL")));
    actions.add(
        new Remove(new Leftovers(look.active().instances(), label), "keepalived is killed"));
    return actions;
  }
}
