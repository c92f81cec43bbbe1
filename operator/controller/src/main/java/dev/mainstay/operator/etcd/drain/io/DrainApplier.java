package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.drain.DrainFacts.MoveError;
import dev.mainstay.operator.etcd.drain.DrainPlan;
import dev.mainstay.operator.etcd.drain.DrainPlan.Change;
import dev.mainstay.operator.etcd.drain.DrainPlan.CreateBudget;
import dev.mainstay.operator.etcd.drain.DrainPlan.CreatePod;
import dev.mainstay.operator.etcd.drain.DrainPlan.DeletePod;
import dev.mainstay.operator.etcd.drain.DrainPlan.MoveLeader;
import dev.mainstay.operator.etcd.drain.DrainPlan.Notice;
import dev.mainstay.operator.etcd.drain.DrainPlan.Release;
import dev.mainstay.operator.etcd.drain.DrainPlan.RemoveObjects;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.drain.Role;
import dev.mainstay.operator.kube.ApiError;
import dev.mainstay.operator.kube.EventRecorder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends the requests of a {@link DrainPlan}, and remembers their errors. For one thread. */
final class DrainApplier {
  private final GuardObjects objects;
  private final DrainClient etcd;
  private final EventRecorder events;
  private final Map<String, String> apiErrors = new TreeMap<>();
  private @Nullable MoveError moveError;

  DrainApplier(GuardObjects objects, DrainClient etcd, EventRecorder events) {
    this.objects = objects;
    this.etcd = etcd;
    this.events = events;
  }

  @Nullable MoveError moveError() {
    return moveError;
  }

  /** Forgets the errors of the nodes that need no change any more, and returns one of the rest. */
  String apiError(Predicate<String> resolved) {
    apiErrors.keySet().removeIf(resolved);
    return apiErrors.values().stream().findFirst().orElse("");
  }

  void apply(EtcdTopology topology, DrainPlan plan) {
    moveError = plan.status().permit() == null ? null : moveError;
    List<Notice> notices = new ArrayList<>(plan.events());
    Set<String> failed = new HashSet<>();
    for (Change change : plan.changes()) {
      if (!failed.contains(change.node())) {
        attempt(topology, change, notices)
            .ifPresent(
                cause -> {
                  failed.add(change.node());
                  String error =
                      "The guard's objects for %s cannot be changed: %s."
                          .formatted(change.node(), cause);
                  if (!error.equals(apiErrors.put(change.node(), error))) {
                    notices.add(new Notice(true, DrainReason.GUARD_FAILED, error));
                  }
                });
      }
    }
    plan.changes().stream()
        .map(Change::node)
        .filter(node -> !failed.contains(node))
        .forEach(apiErrors::remove);
    if (!topology.getSpec().paused()) {
      notices.forEach(n -> events.record(!n.warning(), topology, n.reason(), n.message()));
    }
  }

  /** Returns why Kubernetes did not make the change. */
  private Optional<String> attempt(EtcdTopology topology, Change change, List<Notice> notices) {
    try {
      switch (change) {
        case CreateBudget(String node) -> {
          return objects.createBudget(node);
        }
        case CreatePod(String node, Role role) -> {
          return objects.createPod(node, role);
        }
        case DeletePod(String node, Role role, String uid) -> objects.deletePod(node, role, uid);
        case RemoveObjects(String node) -> objects.remove(node);
        case MoveLeader move -> moveLeader(topology.getMetadata().getName(), move);
        case Release release -> {
          objects.deletePod(release.node(), Role.GUARD, release.uid());
          notices.addAll(release.events());
        }
      }
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(ApiError.message(e));
    }
  }

  private void moveLeader(String topology, MoveLeader move) {
    try {
      etcd.moveLeader(topology, move.from(), move.to());
      moveError = null;
    } catch (EtcdCallException e) {
      moveError = new MoveError(String.valueOf(e.getMessage()), e.denied());
    }
  }
}
