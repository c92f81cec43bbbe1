package dev.mainstay.operator.etcd.drain;

import dev.mainstay.operator.status.Reason;

/**
 * The reasons in {@code status.disruption.guard}, and of the guard's Events. A drain that is not
 * safe waits with a reason of the condition DisruptionAllowed.
 */
public enum DrainReason implements Reason {
  /** Every node has its guard, and no drain waits. */
  GUARDED("Guarded"),
  /** Nothing would hold back the drain of some nodes. */
  NODES_UNGUARDED("NodesUnguarded"),
  /** At least one drain waits. Also an Event. */
  DRAIN_WAITING("DrainWaiting"),
  /** A node may be taken down, and has not returned yet. Also an Event. */
  NODE_RELEASED("NodeReleased"),
  /** The cluster needs a released node again. Also an Event. */
  NO_LONGER_SAFE("NoLongerSafe"),
  /** Fewer than two nodes run etcd or may hold a virtual IP. */
  NOTHING_TO_GUARD("NothingToGuard"),
  /** It was never known which nodes may be taken down, so there are no guards yet. */
  SAFETY_UNKNOWN("SafetyUnknown"),
  /** The chart's value maintenance.enabled is false. */
  MAINTENANCE_DISABLED("MaintenanceDisabled"),
  /** An older EtcdTopology has the guard, or watches the same servers. */
  ANOTHER_GUARD_ACTIVE("AnotherGuardActive"),
  /** A request for the guard's objects failed. Also an Event. */
  GUARD_FAILED("GuardFailed"),

  /** A drain waits for the next round of probes. */
  CHECKING("Checking"),
  /** A drain waits for the return of the node with the permit. */
  PERMIT_TAKEN("PermitTaken"),
  /** A drain waits until another member leads etcd. */
  MOVING_LEADER("MovingLeader"),
  /** A drain waits until connections and virtual IPs have left the node. */
  MOVING_TRAFFIC("MovingTraffic"),

  /** Event: a node got the permit. */
  PERMIT_GRANTED("PermitGranted"),
  /** Event: the node is back, deleted or no longer safe, or its drain was cancelled. */
  PERMIT_RETURNED("PermitReturned"),
  /** Event: a node was released without a step that can never work. */
  STEP_SKIPPED("StepSkipped"),
  /** Event: a cordoned node lost its guard pod without being released. */
  GUARD_LOST("GuardLost");

  private final String text;

  DrainReason(String text) {
    this.text = text;
  }

  @Override
  public String text() {
    return text;
  }
}
