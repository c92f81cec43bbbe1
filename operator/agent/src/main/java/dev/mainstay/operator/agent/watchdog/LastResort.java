package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.List;
import java.util.function.Function;

/**
 * Lets a node with one silent load balancer hold the virtual IPs if no other node does. The silent
 * one swallows half of the new connections, but without a holder all connections would fail.
 */
public final class LastResort {
  private static final long NEVER = -1;

  /** Renewed no more often than keepalived's check can notice it. */
  private static final int REPEAT_MILLIS = 1000;

  private long dueAt = NEVER;
  private boolean granted;

  public List<Action> next(NodeSnapshot snapshot, Function<Vip, Verdict> others) {
    boolean allAnswer = snapshot.loadBalancers().values().stream().allMatch(LoadBalancer::healthy);
    if (allAnswer && granted) {
      granted = false;
      dueAt = NEVER;
      return List.of(new Action.TolerateSilence(false));
    }
    List<Vip> left =
        snapshot.active().vips().stream()
            .filter(vip -> snapshot.state(vip).name().equals("FAULT"))
            .toList();
    if (allAnswer || !snapshot.balanced() || !snapshot.active().isKeepalived() || left.isEmpty()) {
      dueAt = NEVER;
      return List.of();
    }
    if (dueAt == NEVER) {
      // keepalived has told its peers, so they need less than a third of the usual time.
      dueAt = snapshot.millis() + snapshot.active().graceMillis() / 2;
    }
    if (!left.stream().map(others).toList().contains(Verdict.VACANT) || snapshot.millis() < dueAt) {
      return List.of();
    }
    granted = true;
    dueAt = snapshot.millis() + REPEAT_MILLIS;
    return List.of(
        new Log("no node answers for the virtual IP: one load balancer that answers is enough now"),
        new Action.TolerateSilence(true));
  }
}
