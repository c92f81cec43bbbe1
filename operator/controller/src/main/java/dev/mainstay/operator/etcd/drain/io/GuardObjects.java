package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.operator.etcd.drain.NodeGuard;
import dev.mainstay.operator.etcd.drain.Role;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that the drain guard sends to the Kubernetes API. A request that fails throws, and
 * it is safe to repeat it.
 */
public interface GuardObjects {
  /** Of all budgets and pods. */
  String namespace();

  /** By name, the nodes that have a budget or a pod. No cache is used. */
  Map<String, NodeGuard> list();

  /** Returns why the budget was refused; empty if it exists now. */
  Optional<String> createBudget(String node);

  /** Returns why the pod was refused; empty if it exists now. The node needs its budget first. */
  Optional<String> createPod(String node, Role role);

  /** Deletes the pod at once, also if its node is down. A pod with another UID stays. */
  void deletePod(String node, Role role, String uid);

  /** Deletes the budget and both pods. */
  void remove(String node);

  /**
   * Calls {@code changed} whenever one of the pods changes. It does not wait for an API server.
   *
   * @return ends the calls
   */
  Runnable watch(Runnable changed);
}
