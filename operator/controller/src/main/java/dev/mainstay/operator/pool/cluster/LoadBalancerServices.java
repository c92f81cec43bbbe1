package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.pool.report.ServiceUpdate;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Services of type LoadBalancer. The API server leaves out all others, so they take no memory.
 */
public final class LoadBalancerServices implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LoadBalancerServices.class);

  private final KubernetesClient client;
  private final boolean withoutClass;
  private final SharedIndexInformer<ServiceResource> informer;
  private final OwnWrites<Service> written = new OwnWrites<>();

  /** Names by uid of the Services of the last round, which may have conditions. */
  private Map<String, List<String>> known = Map.of();

  private Optional<KubernetesClientException> refusal = Optional.empty();

  /** {@code withoutClass}: whether Services without a class are served. */
  public LoadBalancerServices(KubernetesClient client, boolean withoutClass, Runnable onChange) {
    this.client = client;
    this.withoutClass = withoutClass;
    client.getKubernetesSerialization().registerKubernetesResource(ServiceResource.class);
    informer =
        Informers.started(
            client
                .resources(ServiceResource.class)
                .inAnyNamespace()
                .withField("spec.type", "LoadBalancer")
                .withLimit(Informers.PAGE),
            onChange);
  }

  /**
   * The Services of a round.
   *
   * @param served oldest first
   * @param strangers by address, a Service of another load balancer that has it
   */
  public record Listing(List<Service> served, Map<IpAddress, String> strangers) {}

  public boolean listed() {
    return informer.hasSynced();
  }

  /** A Service with a lease is left out only if the API server confirms that, and not the cache. */
  public Listing list(List<Ledger.Lease> leases) {
    refusal = Optional.empty();
    List<Service> served = new ArrayList<>();
    Map<IpAddress, String> strangers = new HashMap<>();
    Map<String, List<String>> missing = new HashMap<>(known);
    leases.forEach(lease -> missing.put(lease.uid(), List.of(lease.namespace(), lease.name())));
    List<Service> cached =
        informer.getStore().list().stream().map(ServiceResource::service).toList();
    for (Service service : written.over(cached)) {
      if (Request.isServed(service, withoutClass)) {
        served.add(service);
        missing.remove(service.getMetadata().getUid());
      } else {
        Request.shown(service)
            .forEach(address -> strangers.put(address, String.join("/", name(service))));
      }
    }
    missing.forEach(
        (uid, name) -> {
          ServiceResource found =
              client
                  .resources(ServiceResource.class)
                  .inNamespace(name.getFirst())
                  .withName(name.getLast())
                  .get();
          if (found == null || !uid.equals(found.getMetadata().getUid())) {
            return;
          }
          Service live = found.service();
          if (Request.isServed(live, withoutClass)) {
            served.add(live);
          } else {
            var _ = write(live, ServiceUpdate.released(live));
          }
        });
    known = served.stream().collect(Collectors.toMap(s -> s.getMetadata().getUid(), s -> name(s)));
    return new Listing(served, strangers);
  }

  /**
   * Writes the status unless the Service has changed since it was read. Returns whether the Service
   * has it now. One Service that is refused must not hold up the others, so this never throws.
   */
  public boolean write(Service service, ServiceUpdate update) {
    if (!update.changes(service)) {
      return true;
    }
    Map<String, Object> status = new HashMap<>(Map.of("conditions", update.conditions()));
    // With the mode VIP, kube-proxy takes the packets for this address.
    update
        .ingress()
        .map(all -> all.stream().map(a -> Map.of("ip", a.toString(), "ipMode", "VIP")).toList())
        .ifPresent(ingress -> status.put("loadBalancer", Map.of("ingress", ingress)));
    try {
      // The class of the object decides how much of the answer is kept.
      var read = client.getKubernetesSerialization().convertValue(service, ServiceResource.class);
      written.add(service, MergePatch.status(client, read, status).service());
      return true;
    } catch (KubernetesClientException e) {
      if (!MergePatch.isOutdated(e)) {
        refusal = Optional.of(e);
        LOG.atWarn()
            .addKeyValue("name", String.join("/", name(service)))
            .addKeyValue("error", RootCause.of(e))
            .log("status of the Service not written");
      }
      return false;
    }
  }

  /** The last write since {@link #list} that failed, other than for a change of its Service. */
  public Optional<KubernetesClientException> refusal() {
    return refusal;
  }

  private static List<String> name(Service service) {
    return List.of(service.getMetadata().getNamespace(), service.getMetadata().getName());
  }

  @Override
  public void close() {
    informer.close();
  }
}
