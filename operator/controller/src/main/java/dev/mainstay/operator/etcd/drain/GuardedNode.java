package dev.mainstay.operator.etcd.drain;

import dev.mainstay.operator.etcd.drain.NodeGuard.PodState;
import dev.mainstay.operator.kube.NodeState;
import org.jspecify.annotations.Nullable;

/** A Node with its budget and pods, which may all be missing. */
public record GuardedNode(NodeState state, NodeGuard objects) {
  public String name() {
    return objects.node();
  }

  /** Whether a drain cannot end. Kubernetes evicts a pod that does not run in spite of a budget. */
  boolean guarded() {
    return objects.budget() && runs(objects.guard());
  }

  public boolean complete() {
    return guarded() && runs(objects.detector());
  }

  /** Whether a drain has begun and is held back. That lasts until the uncordon. */
  boolean draining() {
    PodState detector = objects.detector();
    return state.cordoned() && guarded() && (detector == null || detector.terminating());
  }

  /** Whether a drain may have ended, so that the node may be switched off at any time. */
  boolean gone() {
    return state.cordoned() && !guarded();
  }

  @Nullable PodState pod(Role role) {
    return role == Role.GUARD ? objects.guard() : objects.detector();
  }

  private static boolean runs(@Nullable PodState pod) {
    return pod != null && !pod.terminating() && pod.phase().equals("Running");
  }
}
