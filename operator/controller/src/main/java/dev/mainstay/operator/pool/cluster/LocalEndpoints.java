package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.ServicePods;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Watches the EndpointSlices of the Services with the policy Local. The API server selects them by
 * the Services' names, so that memory does not grow with the cluster's other pods. The pools also
 * work if the slices cannot be read.
 */
final class LocalEndpoints implements AutoCloseable {

  /** A new pool chooses its nodes in its first round, so a round waits this long for the list. */
  private static final Duration FIRST_LIST = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Runnable onChange;
  private final Predicate<String> isNode;
  private Set<String> watched = Set.of();
  private @Nullable SharedIndexInformer<SliceResource> informer;
  private Map<String, ServicePods> known = Map.of();

  LocalEndpoints(KubernetesClient client, Predicate<String> isNode, Runnable onChange) {
    client.getKubernetesSerialization().registerKubernetesResource(SliceResource.class);
    this.isNode = isNode;
    this.client = client;
    this.onChange = onChange;
  }

  /** By namespace/name. The last result stays until a new watch has its list. */
  Map<String, ServicePods> read(Collection<Request> services) {
    List<Request> local = services.stream().filter(Request::local).toList();
    Set<String> names =
        local.stream().map(s -> s.namespace() + "/" + s.name()).collect(Collectors.toSet());
    if (!names.equals(watched)) {
      close();
      informer = names.isEmpty() ? null : watch(local, new Store(names));
      watched = names;
    }
    if (informer == null) {
      known = Map.of();
    } else if (informer.hasSynced()) {
      known =
          informer.getStore().list().stream()
              .collect(
                  Collectors.groupingBy(
                      SliceResource::service,
                      Collectors.mapping(
                          SliceResource::pods,
                          Collectors.collectingAndThen(Collectors.toList(), ServicePods::union))));
    }
    return known;
  }

  private SharedIndexInformer<SliceResource> watch(List<Request> local, Store store) {
    var slices =
        client
            .resources(SliceResource.class)
            .inAnyNamespace()
            .withLabelIn(
                SliceResource.SERVICE,
                local.stream().map(Request::name).distinct().toArray(String[]::new))
            .withLimit(Informers.PAGE);
    var listed = new CountDownLatch(1);
    SharedIndexInformer<SliceResource> started =
        Informers.retrying(slices, onChange, "the pools do not follow the pods of Local Services");
    var _ = started.itemStore(store).start().thenRun(listed::countDown).thenRun(onChange);
    try {
      var _ = listed.await(FIRST_LIST.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return started;
  }

  /** The selector also matches the slices of any other namespace with a Service of such a name. */
  private final class Store extends BasicItemStore<SliceResource> {
    private final Set<String> services;

    Store(Set<String> services) {
      super(Cache::metaNamespaceKeyFunc);
      this.services = services;
    }

    @Override
    public @Nullable SliceResource put(String key, SliceResource slice) {
      return services.contains(slice.service()) ? super.put(key, slice.on(isNode)) : remove(key);
    }
  }

  @Override
  public void close() {
    if (informer != null) {
      informer.close();
    }
  }
}
