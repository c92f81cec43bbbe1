package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.ClearAnswer;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Signal;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Keepalived;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes the virtual IPs away from a keepalived that has died or hangs. Without that, the kernel
 * keeps the addresses and answers ARP for them, although another node has taken over.
 */
public final class KeepalivedWatchdog {
  public static final String NOT_RUNNING = "keepalived is not running";
  private static final String STOPPED = "keepalived is stopped";
  private static final String MUTE = "keepalived is unresponsive";

  /** Asks keepalived to write its data. This is SIGRTMIN+2. */
  static final String ASK = "36";

  /** Well below a second, so that the round after a late one asks as well. */
  private static final int ASK_EVERY_MILLIS = 600;

  private static final int MUTE_MILLIS = 2000;
  private static final long NEVER = -1;

  private final String label;
  private final int askEveryMillis;
  private String fault = "";
  private long badSince = NEVER;
  private long asked;

  /** When it was asked first without an answer since then. */
  private long unanswered = NEVER;

  /** {@code label}: of this endpoint's addresses. */
  public KeepalivedWatchdog(String label) {
    this(label, ASK_EVERY_MILLIS);
  }

  /** For a keepalived with so many instances that its answer is costly. */
  public KeepalivedWatchdog(String label, int askEveryMillis) {
    this.label = label;
    this.askEveryMillis = askEveryMillis;
    this.asked = -askEveryMillis;
  }

  /** Why keepalived cannot be trusted with the addresses; empty text if it can. */
  public String fault() {
    return fault;
  }

  public List<Action> next(NodeSnapshot snapshot) {
    List<Action> actions = new ArrayList<>();
    fault = diagnose(snapshot, actions);
    if (fault.isEmpty()) {
      badSince = NEVER;
      return actions;
    }
    if (badSince == NEVER) {
      badSince = snapshot.millis();
    }
    AgentConfig active = snapshot.active();
    // Until another node can have taken the addresses, this one is the only one that serves them.
    boolean tooEarly = snapshot.millis() - badSince < active.graceMillis();
    // A keepalived that waits and has never run leaves the addresses to the other program.
    boolean neverRan = active.awaits() && snapshot.keepalived().parent().pid() == 0;
    if (tooEarly || !active.hasPeers() || neverRan) {
      return actions;
    }
    actions.add(new Remove(new Leftovers(active.vips(), label), fault));
    if (!fault.equals(NOT_RUNNING)) {
      // If it continued, it would still believe that it has the addresses. Its container restarts
      // it.
      actions.add(new Log(fault + ": killing it"));
      actions.addAll(Action.kill(snapshot.keepalived()));
    }
    return actions;
  }

  private String diagnose(NodeSnapshot snapshot, List<Action> actions) {
    Keepalived keepalived = snapshot.keepalived();
    if (snapshot.waiting() || !snapshot.active().isKeepalived()) {
      return "";
    }
    for (Task task : List.of(keepalived.parent(), keepalived.vrrp())) {
      if (!task.runs() || task.isStopped()) {
        unanswered = NEVER;
        return task.runs() ? STOPPED : NOT_RUNNING;
      }
    }
    if (keepalived.answered()) {
      unanswered = NEVER;
      actions.add(new ClearAnswer());
    }
    String found = "";
    if (unanswered != NEVER && snapshot.hasPassed(MUTE_MILLIS, unanswered)) {
      if (keepalived.room()) {
        found = MUTE;
        badSince = unanswered;
      } else {
        unanswered = NEVER;
      }
    }
    ask(snapshot, actions);
    return found;
  }

  /**
   * Counts the time from the question, and not from the last answer: an agent that is late has
   * asked nothing in the meantime.
   */
  private void ask(NodeSnapshot snapshot, List<Action> actions) {
    if (snapshot.millis() - asked < askEveryMillis) {
      return;
    }
    actions.add(new Signal(snapshot.keepalived().vrrp().pid(), ASK));
    asked = snapshot.millis();
    if (unanswered == NEVER) {
      unanswered = asked;
    }
  }
}
