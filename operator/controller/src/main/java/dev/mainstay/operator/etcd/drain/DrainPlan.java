package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.GuardStatus;
import java.util.List;
import java.util.Map;

/**
 * A decision of the guard. The rest of it counts only after the status was written.
 *
 * @param timers for the next decision
 */
public record DrainPlan(
    GuardStatus status, List<Change> changes, List<Notice> events, Map<Timers.Key, Long> timers) {
  /** A request to Kubernetes or etcd. If one fails, the later ones for its node are left out. */
  public sealed interface Change {
    String node();
  }

  public record CreateBudget(String node) implements Change {}

  public record CreatePod(String node, Role role) implements Change {}

  public record DeletePod(String node, Role role, String uid) implements Change {}

  public record RemoveObjects(String node) implements Change {}

  /** {@code from} and {@code to} are ids of members. */
  public record MoveLeader(String node, long from, long to) implements Change {}

  /** Deletes the guard pod, which ends the drain. The Events follow if that has worked. */
  public record Release(String node, String uid, List<Notice> events) implements Change {}

  /** An Event on the resource. */
  public record Notice(boolean warning, DrainReason reason, String message) {}
}
