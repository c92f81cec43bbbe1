package dev.mainstay.operator.pool.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.ServiceRanges;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolPolicy;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Reads what the pools have to know about the rest of the cluster. */
public final class ClusterReader implements AutoCloseable {
  private static final Duration RANGES_KEPT = Duration.ofMinutes(5);
  private static final Pattern IPVS = Pattern.compile("(?m)^mode: *[\"']?ipvs");

  private final KubernetesClient client;
  private final Nodes nodes;
  private final PoolSettings settings;
  private final ObjectMapper json;
  private final LongSupplier nanos;
  private final SharedIndexInformer<ControlPlaneEndpoint> endpoints;
  private final LocalEndpoints localEndpoints;
  private List<IpPrefix> serviceRanges = List.of();
  private long rangesRead;

  public ClusterReader(
      KubernetesClient client,
      Nodes nodes,
      PoolSettings settings,
      ObjectMapper json,
      LongSupplier nanos,
      Runnable onChange) {
    this.client = client;
    this.nodes = nodes;
    this.settings = settings;
    this.json = json;
    this.nanos = nanos;
    rangesRead = nanos.getAsLong() - RANGES_KEPT.toNanos();
    endpoints = Informers.started(client.resources(ControlPlaneEndpoint.class), onChange);
    localEndpoints = new LocalEndpoints(client, nodes::has, onChange);
    nodes.onChange(_ -> onChange.run());
  }

  public boolean listed() {
    return endpoints.hasSynced();
  }

  /** Throws KubernetesClientException if a part cannot be read. */
  public Cluster read(List<Pool> pools, Collection<Request> services) {
    if (nanos.getAsLong() - rangesRead >= RANGES_KEPT.toNanos()) {
      serviceRanges = ServiceRanges.read(client);
      rangesRead = nanos.getAsLong();
    }
    Map<IpAddress, String> virtualIps = new HashMap<>();
    Set<Integer> routerIds = new HashSet<>();
    for (ConfigMap map : endpointConfigs()) {
      String endpoint = map.getMetadata().getLabels().getOrDefault(Labels.ENDPOINT, "");
      routerIds.addAll(allocatedRouterIds(map));
      for (NodeConfig config : ConfigMaps.nodeConfigs(map).parsed().values()) {
        config.vips().forEach(vip -> virtualIps.put(vip.address(), endpoint));
        config.vrrp().forEach(vrrp -> routerIds.add(vrrp.routerId()));
      }
    }
    boolean borrowed = pools.stream().anyMatch(Pool::borrows);
    return new Cluster(
        nodes.all(),
        endpoints.getStore().list(),
        virtualIps,
        routerIds,
        serviceRanges,
        borrowed && guarded(),
        borrowed && ipvs(),
        settings.apiPort(),
        settings.pagePort(),
        localEndpoints.read(services));
  }

  /** These stay when an endpoint is deleted and its data plane is not. */
  private List<ConfigMap> endpointConfigs() {
    return client
        .configMaps()
        .inNamespace(settings.operands().namespace())
        .withLabel(Labels.COMPONENT, Component.VIP.text())
        .list()
        .getItems();
  }

  /** Those that the endpoint has been given. Its nodes get them seconds later. */
  private List<Integer> allocatedRouterIds(ConfigMap map) {
    String allocation = Objects.requireNonNullElse(Labels.annotation(map, Labels.ALLOCATION), "{}");
    try {
      return json.readTree(allocation).findValues("routerId").stream()
          .map(JsonNode::asInt)
          .toList();
    } catch (JsonProcessingException e) {
      return List.of(); // the endpoint reports its damaged annotation
    }
  }

  private boolean guarded() {
    var api = client.admissionRegistration().v1();
    ValidatingAdmissionPolicyBinding binding =
        api.validatingAdmissionPolicyBindings().withName(PoolPolicy.ADMISSION_POLICY).get();
    return binding != null
        && PoolPolicy.ADMISSION_POLICY.equals(binding.getSpec().getPolicyName())
        && binding.getSpec().getValidationActions().contains("Deny")
        && api.validatingAdmissionPolicies().withName(PoolPolicy.ADMISSION_POLICY).get() != null;
  }

  /** This also tells of the workers, which have no agent of such a pool. */
  private boolean ipvs() {
    ConfigMap config = client.configMaps().inNamespace("kube-system").withName("kube-proxy").get();
    return config != null && IPVS.matcher(config.getData().getOrDefault("config.conf", "")).find();
  }

  @Override
  public void close() {
    endpoints.close();
    localEndpoints.close();
  }
}
