package dev.mainstay.operator.etcd.drain;

import org.jspecify.annotations.Nullable;

/**
 * The objects of one node. A pod that does not exist is null.
 *
 * @param budget whether its PodDisruptionBudget exists
 */
public record NodeGuard(
    String node, boolean budget, @Nullable PodState guard, @Nullable PodState detector) {

  /** A budget holds a pod back only while its phase is Running and it is not terminating. */
  public record PodState(String uid, String phase, boolean terminating) {}
}
