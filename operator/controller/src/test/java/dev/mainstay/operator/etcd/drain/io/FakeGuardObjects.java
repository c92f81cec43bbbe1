package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.operator.etcd.drain.NodeGuard;
import dev.mainstay.operator.etcd.drain.NodeGuard.PodState;
import dev.mainstay.operator.etcd.drain.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/** Budgets and pods in memory. A new pod is running and ready at once. For one thread. */
public final class FakeGuardObjects implements GuardObjects {
  private final Set<String> budgets = new TreeSet<>();
  private final Map<String, PodState> pods = new HashMap<>();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
  private Optional<String> refusal = Optional.empty();
  private int created;

  /** Asks for an eviction, as a drain does. Returns whether the pod is gone. */
  public boolean evict(String node, Role role) {
    PodState pod = pods.get(role.podName(node));
    if (pod != null && (role == Role.DETECTOR || !pod.phase().equals("Running"))) {
      deletePod(node, role, pod.uid());
    }
    return !pods.containsKey(role.podName(node));
  }

  /** Changes the status of a pod that exists. */
  public void set(String node, Role role, String phase) {
    String uid = Objects.requireNonNull(pods.get(role.podName(node))).uid();
    pods.put(role.podName(node), new PodState(uid, phase, false));
    watchers.forEach(Runnable::run);
  }

  /** Evicts the detector with a grace period, which no kubelet ends. */
  public void leaveDetectorTerminating(String node) {
    pods.computeIfPresent(
        Role.DETECTOR.podName(node), (_, pod) -> new PodState(pod.uid(), pod.phase(), true));
  }

  /** Refuses new objects with this message. An empty one ends that. */
  public void refuse(String message) {
    refusal = Optional.of(message).filter(text -> !text.isEmpty());
  }

  @Override
  public String namespace() {
    return "mainstay-system";
  }

  @Override
  public Map<String, NodeGuard> list() {
    Map<String, NodeGuard> all = new TreeMap<>();
    for (String node : budgets) {
      PodState guard = pods.get(Role.GUARD.podName(node));
      all.put(node, new NodeGuard(node, true, guard, pods.get(Role.DETECTOR.podName(node))));
    }
    return all;
  }

  @Override
  public Optional<String> createBudget(String node) {
    if (refusal.isEmpty()) {
      budgets.add(node);
    }
    return refusal;
  }

  @Override
  public Optional<String> createPod(String node, Role role) {
    if (!budgets.contains(node)) {
      return Optional.of("the budget is missing");
    }
    if (refusal.isEmpty()) {
      pods.putIfAbsent(role.podName(node), new PodState("pod-" + ++created, "Running", false));
      watchers.forEach(Runnable::run);
    }
    return refusal;
  }

  @Override
  public void deletePod(String node, Role role, String uid) {
    pods.computeIfPresent(role.podName(node), (_, pod) -> pod.uid().equals(uid) ? null : pod);
    watchers.forEach(Runnable::run);
  }

  @Override
  public void remove(String node) {
    budgets.remove(node);
    for (Role role : Role.values()) {
      pods.remove(role.podName(node));
    }
    watchers.forEach(Runnable::run);
  }

  @Override
  public Runnable watch(Runnable changed) {
    watchers.add(changed);
    return () -> watchers.remove(changed);
  }
}
