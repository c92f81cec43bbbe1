package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.ServicePods;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Watches the EndpointSlices of the Services with the policy Local. The API server selects them by
 * the Services' names, so that memory does not grow with the cluster's other pods. The pools also
 * work if the slices cannot be read.
 */
final class LocalEndpoints implements AutoCloseable {
  private static final String SERVICE = "kubernetes.io/service-name";
  private static final long PAGE = 20;

  /** A new pool chooses its nodes in its first round, so a round waits this long for the list. */
  private static final Duration FIRST_LIST = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Runnable onChange;
  private List<String> watched = List.of();
  private @Nullable SharedIndexInformer<EndpointSlice> informer;
  private Map<String, ServicePods> known = Map.of();

  LocalEndpoints(KubernetesClient client, Runnable onChange) {
    this.client = client;
    this.onChange = onChange;
  }

  /** By namespace/name. The last result stays until a new watch has its list. */
  Map<String, ServicePods> read(Collection<Request> services) {
    List<String> names =
        services.stream().filter(Request::local).map(Request::name).distinct().sorted().toList();
    if (!names.equals(watched)) {
      close();
      informer = names.isEmpty() ? null : watch(names);
      watched = names;
    }
    if (informer == null) {
      known = Map.of();
    } else if (informer.hasSynced()) {
      known =
          informer.getStore().list().stream()
              .collect(
                  Collectors.groupingBy(
                      LocalEndpoints::service,
                      Collectors.collectingAndThen(Collectors.toList(), ServicePods::of)));
    }
    return known;
  }

  private SharedIndexInformer<EndpointSlice> watch(List<String> names) {
    var slices =
        client
            .resources(EndpointSlice.class)
            .inAnyNamespace()
            .withLabelIn(SERVICE, names.toArray(String[]::new))
            .withLimit(PAGE);
    var listed = new CountDownLatch(1);
    SharedIndexInformer<EndpointSlice> started =
        Informers.retrying(slices, onChange, "the pools do not follow the pods of Local Services");
    var _ = started.start().thenRun(listed::countDown).thenRun(onChange);
    try {
      var _ = listed.await(FIRST_LIST.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return started;
  }

  private static String service(EndpointSlice slice) {
    return slice.getMetadata().getNamespace() + "/" + slice.getMetadata().getLabels().get(SERVICE);
  }

  @Override
  public void close() {
    if (informer != null) {
      informer.close();
    }
  }
}
