package dev.mainstay.operator.etcd.drain.io;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import dev.mainstay.operator.etcd.drain.GuardManifests;
import dev.mainstay.operator.etcd.drain.GuardSettings;
import dev.mainstay.operator.etcd.drain.NodeGuard;
import dev.mainstay.operator.etcd.drain.NodeGuard.PodState;
import dev.mainstay.operator.etcd.drain.Role;
import dev.mainstay.operator.kube.Creation;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.OnChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@link GuardObjects} in the operator's namespace. */
public record KubeGuardObjects(KubernetesClient client, GuardSettings settings)
    implements GuardObjects {
  private static final long NO_RESYNC = 0;

  @Override
  public String namespace() {
    return settings.namespace();
  }

  @Override
  public Map<String, NodeGuard> list() {
    Map<String, PodDisruptionBudget> budgets = byName(PodDisruptionBudget.class);
    Map<String, Pod> pods = byName(Pod.class);
    Map<String, NodeGuard> nodes = new TreeMap<>();
    Stream.<HasMetadata>concat(budgets.values().stream(), pods.values().stream())
        .flatMap(object -> Stream.ofNullable(Labels.annotation(object, GuardManifests.NODE)))
        .map(
            node ->
                new NodeGuard(
                    node,
                    budgets.containsKey(Role.GUARD.podName(node)),
                    state(pods.get(Role.GUARD.podName(node))),
                    state(pods.get(Role.DETECTOR.podName(node)))))
        .forEach(found -> nodes.put(found.node(), found));
    return nodes;
  }

  @Override
  public Optional<String> createBudget(String node) {
    ConfigMap owner = all(ConfigMap.class).withName(GuardSettings.OWNER).get();
    if (owner == null || owner.isMarkedForDeletion()) {
      return Optional.of(
          "ConfigMap %s/%s is missing. Run helm upgrade with maintenance.enabled=true"
              .formatted(namespace(), GuardSettings.OWNER));
    }
    return Creation.attempt(client.resource(GuardManifests.budget(node, owner)));
  }

  @Override
  public Optional<String> createPod(String node, Role role) {
    PodDisruptionBudget budget = budget(node).get();
    if (budget == null || budget.isMarkedForDeletion()) {
      return Optional.of(
          "PodDisruptionBudget %s/%s is missing".formatted(namespace(), Role.GUARD.podName(node)));
    }
    return Creation.attempt(client.resource(GuardManifests.pod(node, role, budget, settings)));
  }

  @Override
  public void deletePod(String node, Role role, String uid) {
    DeleteOptions options =
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(0L)
            .withNewPreconditions()
            .withUid(uid)
            .endPreconditions()
            .build();
    // The client's own delete() cannot name a UID.
    String path = "/api/v1/namespaces/%s/pods/%s".formatted(namespace(), role.podName(node));
    try {
      client.raw(path, "DELETE", options);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HTTP_NOT_FOUND && e.getCode() != HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  @Override
  public void remove(String node) {
    budget(node).delete();
    for (Role role : Role.values()) {
      all(Pod.class).withName(role.podName(node)).withGracePeriod(0).delete();
    }
  }

  @Override
  public Runnable watch(Runnable changed) {
    SharedIndexInformer<Pod> informer =
        all(Pod.class)
            .withLabel(Labels.NAME, GuardManifests.APPLICATION)
            .runnableInformer(NO_RESYNC);
    // It tries again after every error. list() meets the same error, and reports it.
    informer.exceptionHandler((_, _) -> true);
    informer.addEventHandler(OnChange.calling(changed));
    var _ = informer.start();
    return informer::stop;
  }

  private Resource<PodDisruptionBudget> budget(String node) {
    return all(PodDisruptionBudget.class).withName(Role.GUARD.podName(node));
  }

  private <T extends HasMetadata> Map<String, T> byName(Class<T> kind) {
    return all(kind).withLabel(Labels.NAME, GuardManifests.APPLICATION).list().getItems().stream()
        .collect(Collectors.toMap(object -> object.getMetadata().getName(), object -> object));
  }

  private <T extends HasMetadata>
      NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>> all(Class<T> kind) {
    return client.resources(kind).inNamespace(namespace());
  }

  private static @Nullable PodState state(@Nullable Pod pod) {
    if (pod == null) {
      return null;
    }
    PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    return new PodState(
        pod.getMetadata().getUid(),
        Objects.requireNonNullElse(status.getPhase(), "Pending"),
        pod.isMarkedForDeletion());
  }
}
