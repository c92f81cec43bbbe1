package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.service.KeptPort;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.MirrorPods;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.Resync;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.protocol.net.IpAddress;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Event sources that trigger a reconcile, and the caches that it reads. They are limited by label
 * and namespace, so they need memory only for our own objects.
 */
public final class Sources {
  /** Reconciles that find nothing to do are the largest cost of leading. */
  private static final Duration RESYNC = Duration.ofSeconds(30);

  private static final String OURS = Labels.NAME + "=" + Labels.MAINSTAY;

  final Nodes nodes;
  final InformerEventSource<DaemonSet, ControlPlaneEndpoint> daemonSets;
  final InformerEventSource<ConfigMap, ControlPlaneEndpoint> configMaps;
  private final InformerEventSource<Pod, ControlPlaneEndpoint> pods;
  final IndexerResourceCache<ControlPlaneEndpoint> endpoints;
  private final SimpleInboundEventSource<ControlPlaneEndpoint> observations =
      new SimpleInboundEventSource<>("observations");
  private final SimpleInboundEventSource<ControlPlaneEndpoint> nodeChanges =
      new SimpleInboundEventSource<>("nodes");
  private final Resync<ControlPlaneEndpoint> resync;

  public Sources(
      EventSourceContext<ControlPlaneEndpoint> context,
      String namespace,
      Nodes nodes,
      EndpointObserver observer,
      Pace pace) {
    this.nodes = nodes;
    endpoints = context.getPrimaryCache();
    resync = new Resync<>(context, pace.of(RESYNC));
    daemonSets = ours(DaemonSet.class, "daemonsets", context, namespace);
    configMaps = ours(ConfigMap.class, "configmaps", context, namespace);
    pods = ours(Pod.class, "pods", context, namespace);
    nodes.onChange(versions -> selecting(versions).forEach(nodeChanges::propagateEvent));
    observer.onChange(endpoint -> observations.propagateEvent(new ResourceID(endpoint)));
  }

  public List<EventSource<?, ControlPlaneEndpoint>> list() {
    return List.of(nodeChanges, daemonSets, configMaps, pods, observations, resync);
  }

  Stream<Pod> pods() {
    return pods.list(pod -> !MirrorPods.isMirror(pod));
  }

  /** Node addresses of the operator's replicas. */
  Set<IpAddress> replicaAddresses() {
    return pods()
        .filter(p -> "operator".equals(p.getMetadata().getLabels().get(Labels.COMPONENT)))
        .flatMap(p -> Stream.ofNullable(p.getStatus()))
        .flatMap(status -> hostAddress(status).stream())
        .collect(Collectors.toSet());
  }

  static Optional<IpAddress> hostAddress(PodStatus status) {
    return Node.hostAddress(
        status.getHostIPs().stream().map(HostIP::getIp).toList(), status.getHostIP());
  }

  /** The API servers' port, if an endpoint has stored it. */
  Optional<KeptPort> keptPort() {
    return configMaps
        .list(c -> c.getMetadata().getName().equals(KeptPort.CONFIG_MAP))
        .findFirst()
        .flatMap(KeptPort::of);
  }

  /** Name of the oldest endpoint that asks for the Service {@code default/kubernetes}. */
  Optional<String> oldestWithService() {
    return endpoints
        .list(
            e ->
                e.getSpec().servesKubernetesService()
                    || Unreadable.has(e, "spec.kubernetesService"))
        .min(Precedence.OLDEST_FIRST)
        .map(e -> e.getMetadata().getName());
  }

  private <T extends HasMetadata> InformerEventSource<T, ControlPlaneEndpoint> ours(
      Class<T> type,
      String name,
      EventSourceContext<ControlPlaneEndpoint> context,
      String namespace) {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(type, ControlPlaneEndpoint.class)
            .withName(name)
            .withNamespaces(namespace)
            .withLabelSelector(OURS)
            .withSecondaryToPrimaryMapper(Sources::owner)
            .build(),
        context);
  }

  /** Endpoints that select the Node as it was or as it is. */
  private Stream<ResourceID> selecting(List<Node> versions) {
    return endpoints
        .list(
            e -> {
              Map<String, String> labels = e.getSpec().nodeLabels();
              return versions.stream().anyMatch(n -> n.matches(labels));
            })
        .map(ResourceID::fromResource);
  }

  private static Set<ResourceID> owner(HasMetadata child) {
    return Optional.ofNullable(child.getMetadata().getLabels())
        .map(labels -> labels.get(Labels.ENDPOINT))
        .map(name -> Set.of(new ResourceID(name)))
        .orElse(Set.of());
  }
}
