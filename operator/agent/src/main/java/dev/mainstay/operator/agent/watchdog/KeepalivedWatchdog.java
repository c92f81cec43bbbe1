package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.ClearAnswer;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Renew;
import dev.mainstay.operator.agent.action.Action.Signal;
import dev.mainstay.operator.agent.action.AddressSelection.Except;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Keepalived;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Takes the virtual IPs away from a keepalived that has died or hangs, once another node has taken
 * over. Without that, both kernels would answer ARP for them.
 */
public final class KeepalivedWatchdog {
  public static final String NOT_RUNNING = "keepalived is not running";
  private static final String STOPPED = "keepalived is stopped";
  private static final String MUTE = "keepalived is unresponsive";

  /** Asks keepalived to write its data. This is SIGRTMIN+2. */
  static final String ASK = "36";

  /** Well below a second, so that the round after a late one asks as well. */
  public static final int ASK_EVERY_MILLIS = 600;

  private static final int MUTE_MILLIS = 2000;

  /** From here on, a silent keepalived loses the addresses that another node has taken. */
  private static final int LATE_MILLIS = 1400;

  /** With the default profile no node takes over earlier, and keepalived may restart its child. */
  private static final int PROBE_AFTER_MILLIS = 400;

  /** A shorter stall is waited for, because the kubelet delays each further restart for longer. */
  private static final int HUNG_MILLIS = 10_000;

  /** A removal starts a process, even if there is nothing to remove. */
  private static final int SWEEP_MILLIS = 1000;

  private static final long NEVER = -1;

  private final String label;
  private final int askEveryMillis;
  private final OrphanedAddresses orphans;
  private String fault = "";
  private long sweepAt;
  private long badSince = NEVER;
  private long asked;

  /** When it was asked first without an answer since then. */
  private long unanswered = NEVER;

  /**
   * Creates the watchdog.
   *
   * @param label of the addresses
   * @param lifetimes name of the file that has their lifetimes
   * @param askEveryMillis longer for a keepalived with so many instances that its answer is costly
   */
  public KeepalivedWatchdog(String label, String lifetimes, int askEveryMillis) {
    this.orphans = new OrphanedAddresses(new Renew(lifetimes));
    this.label = label;
    this.askEveryMillis = askEveryMillis;
    this.asked = -askEveryMillis;
  }

  /** Why keepalived cannot be trusted with the addresses; empty text if it can. */
  public String fault() {
    return fault;
  }

  /** Whether keepalived does not work, or had to be asked again. */
  public boolean isSuspicious() {
    return !fault.isEmpty() || (unanswered != NEVER && unanswered != asked);
  }

  /** {@code mayHold}: an address that this node must not hold is removed without a successor. */
  List<Action> next(NodeSnapshot snapshot, Predicate<Vip> mayHold, Function<Vip, Verdict> others) {
    List<Action> actions = new ArrayList<>();
    fault = diagnose(snapshot, actions);
    boolean late =
        isSuspicious()
            && snapshot.keepalived().room()
            && snapshot.hasPassed(LATE_MILLIS, unanswered);
    boolean failing = !fault.isEmpty() || late;
    if (!failing) {
      badSince = NEVER;
    } else if (badSince == NEVER) {
      badSince = fault.isEmpty() ? unanswered : snapshot.millis();
    }
    AgentConfig active = snapshot.active();
    // A keepalived that awaits another program starts again only when nobody has the addresses.
    List<Vip> allowed =
        active.hasPeers() && !active.awaits()
            ? active.vips().stream().filter(mayHold).toList()
            : List.of();
    actions.addAll(orphans.update(snapshot, allowed, failing));
    // A keepalived that waits and has never run leaves the addresses to the other program.
    boolean neverRan = active.awaits() && snapshot.keepalived().parent().pid() == 0;
    boolean tooEarly = failing && !snapshot.hasPassed(PROBE_AFTER_MILLIS, badSince);
    if (tooEarly || !active.hasPeers() || neverRan) {
      return actions;
    }
    List<Vip> taken = orphans.with(Verdict.TAKEN, others);
    actions.addAll(remove(snapshot, allowed, taken.stream().filter(snapshot::has).toList()));
    actions.addAll(orphans.release(snapshot, taken));
    actions.addAll(orphans.keep(snapshot, orphans.with(Verdict.VACANT, others)));
    return actions;
  }

  /** Removes the stale addresses and those that are not allowed, and kills a hung keepalived. */
  private List<Action> remove(NodeSnapshot snapshot, List<Vip> allowed, List<Vip> stale) {
    AgentConfig active = snapshot.active();
    long failedFor = fault.isEmpty() ? 0 : snapshot.millis() - badSince;
    if (stale.isEmpty() && (failedFor < active.graceMillis() || snapshot.millis() < sweepAt)) {
      return List.of();
    }
    sweepAt = snapshot.millis() + SWEEP_MILLIS;
    String reason = fault.isEmpty() ? "another node has taken over from keepalived" : fault;
    List<Vip> spared = allowed.stream().filter(vip -> !stale.contains(vip)).toList();
    List<Action> actions = new ArrayList<>();
    actions.add(new Remove(new Except(new Leftovers(active.vips(), label), spared), reason));
    boolean hangs = badSince != NEVER && !fault.equals(NOT_RUNNING);
    if (hangs && (!stale.isEmpty() || failedFor >= HUNG_MILLIS)) {
      // If it continued, it would still believe that it has the addresses. Its container restarts
      // it.
      actions.add(new Log(reason + ": killing it"));
      actions.addAll(Action.kill(snapshot.keepalived()));
    }
    return List.copyOf(actions);
  }

  private String diagnose(NodeSnapshot snapshot, List<Action> actions) {
    Keepalived keepalived = snapshot.keepalived();
    if (snapshot.waiting() || !snapshot.active().isKeepalived()) {
      unanswered = NEVER;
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
