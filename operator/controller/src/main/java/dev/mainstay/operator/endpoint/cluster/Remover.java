package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec.DeletionPolicy;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.gate.Consent;
import dev.mainstay.operator.endpoint.report.ClusterUse;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.endpoint.rollout.Removal;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the data plane of an endpoint whose deletionPolicy is Delete. A finalizer keeps the
 * resource until that is done.
 *
 * @param namespace of the operands.
 */
public record Remover(
    KubernetesClient client, String namespace, EventRecorder events, Applier applier) {
  static final String FINALIZER = "mainstay.dev/removal";
  private static final Logger LOG = LoggerFactory.getLogger(Remover.class);

  /** The progress of one endpoint's removal. */
  public static final class RemovalMemory {
    private final Timer age;

    /** Node that held the virtual IPs when the removal stopped it; null before that. */
    private @Nullable String lastHolder;

    /** Virtual IPs that the removal has left there. */
    private Set<IpAddress> kept = Set.of();

    public RemovalMemory(LongSupplier nanos) {
      this.age = new Timer(nanos);
    }
  }

  /** Whether the resource has the finalizer exactly if its policy is Delete. */
  public static boolean hasRightFinalizer(ControlPlaneEndpoint endpoint) {
    boolean wanted = endpoint.getSpec().deletionPolicy() == DeletionPolicy.Delete;
    return wanted == endpoint.hasFinalizer(FINALIZER);
  }

  /** Whether the data plane goes with this resource, which is being deleted. */
  public static boolean removes(ControlPlaneEndpoint endpoint) {
    return endpoint.hasFinalizer(FINALIZER) && hasRightFinalizer(endpoint);
  }

  /** Adds the finalizer if the policy is Delete, and removes it if it is not. */
  public void updateFinalizer(ControlPlaneEndpoint endpoint) {
    if (!hasRightFinalizer(endpoint)) {
      List<String> finalizers = new ArrayList<>(endpoint.getMetadata().getFinalizers());
      if (!finalizers.remove(FINALIZER)) {
        finalizers.add(FINALIZER);
      }
      try {
        patchFinalizers(endpoint, finalizers);
      } catch (KubernetesClientException e) {
        if (!ServerSideApply.isConflict(e)) {
          throw e;
        }
        // The cached object is stale. The next reconcile follows soon, and tries again.
      }
    }
  }

  /**
   * Does the next step for a resource that is being deleted.
   *
   * @param running the provider that has the addresses now
   * @return what is being waited for; empty when nothing is left to do
   */
  public Optional<String> removeNext(
      EndpointFacts facts, RemovalMemory memory, ChildSettings settings, Provider running) {
    ControlPlaneEndpoint endpoint = facts.endpoint();
    if (!endpoint.hasFinalizer(FINALIZER)) {
      return Optional.empty();
    }
    if (endpoint.getSpec().deletionPolicy() == DeletionPolicy.Orphan) {
      updateFinalizer(
          endpoint); // the policy was changed during the removal, so the remaining objects stay
      return Optional.empty();
    }
    if (endpoint.getSpec().paused()) {
      return Optional.of(
          "spec.paused is true, so nothing is removed. Set it to false to continue, or"
              + " spec.deletionPolicy to Orphan to leave everything as it is.");
    }
    // The time limit starts when this process first sees the deletion.
    Duration age = memory.age.time(true);
    // Until then all addresses would stay on their node.
    if (age.compareTo(Removal.HEARING_LIMIT) < 0
        && !ClusterUse.isResolved(facts.cluster().servers(), facts.findings().resolved())) {
      return Optional.of(
          "Removing: resolving the server name in ConfigMap %s.".formatted(NamedServer.KUBEADM));
    }
    if (!kept(facts).isEmpty() && !running.canLeaveAddress()) {
      return Optional.of(
          ("Removing: waiting, because %s names virtual IP %s, and %s would"
                  + " remove that address. Set spec.deletionPolicy to Orphan, or first make"
                  + " sure that nothing names the address: point the cluster at another server, and"
                  + " run kubectl annotate cpep %s %s-")
              .formatted(
                  keeper(facts),
                  IpAddress.join(", ", kept(facts)),
                  running.name(),
                  facts.name(),
                  Labels.KEEP));
    }
    Removal.State state = state(facts, age);
    Removal.Action action = Removal.next(state);
    return switch (action) {
      case Removal.Action.RemoveConfigs s -> {
        state.holders().stream()
            .filter(s.nodes()::contains)
            .forEach(node -> memory.lastHolder = node);
        memory.kept = kept(facts);
        removeConfigs(facts, settings, s.nodes(), s.mayKeep() ? kept(facts) : Set.of());
        yield Optional.of(
            "Removing: stopping keepalived on %s.".formatted(String.join(", ", s.nodes())));
      }
      case Removal.Action.DeleteDaemonSets d -> {
        d.components().forEach(c -> applier.delete(facts, c));
        yield Optional.of("Removing: deleting the pods.");
      }
      case Removal.Action.DeleteConfigMaps d -> {
        d.names()
            .forEach(name -> client.configMaps().inNamespace(namespace).withName(name).delete());
        yield Optional.of("Removing: deleting the configuration.");
      }
      case Removal.Action.Wait w -> Optional.of(w.message());
      case Removal.Action.Release r -> {
        release(facts, memory, r.unconfirmed());
        yield Optional.empty();
      }
    };
  }

  private void removeConfigs(
      EndpointFacts facts, ChildSettings settings, Set<String> nodes, Set<IpAddress> kept) {
    Map<String, String> left = new TreeMap<>(facts.nodeConfigs().texts());
    left.keySet().removeAll(nodes);
    log(facts, "stopping keepalived on " + String.join(", ", nodes));
    applier.apply(ConfigMaps.vipOnRemoval(settings, left, applier.text(facts.allocation()), kept));
    nodes.forEach(node -> applier.nudges().agent(facts, node));
  }

  /**
   * Virtual IPs that stay on their node, because the cluster would lose its API without them, or
   * the user asks for it.
   */
  private static Set<IpAddress> kept(EndpointFacts facts) {
    // An edit that was held back has removed an address from the spec only.
    Set<IpAddress> addresses = new TreeSet<>(facts.addresses());
    addresses.addAll(facts.planes().own().addresses());
    Set<IpAddress> named =
        ClusterUse.named(addresses, facts.cluster().servers(), facts.findings().resolved());
    Consent wish = Consent.of(facts, Labels.KEEP);
    addresses.removeIf(address -> !named.contains(address) && !wish.covers(address.toString()));
    return addresses;
  }

  private static String keeper(EndpointFacts facts) {
    return "ConfigMap "
        + NamedServer.KUBEADM
        + (Consent.of(facts, Labels.KEEP).values().isEmpty()
            ? ""
            : " or the annotation " + Labels.KEEP);
  }

  private void release(EndpointFacts facts, RemovalMemory memory, Set<String> unconfirmed) {
    applier.deleteLeases(facts.name());
    ControlPlaneEndpoint endpoint = facts.endpoint();
    Set<IpAddress> kept = memory.kept.isEmpty() ? kept(facts) : memory.kept;
    if (!kept.isEmpty()) {
      events.normal(
          endpoint,
          EndpointReason.ADDRESS_KEPT,
          ("Data plane removed. Virtual IP %s stays on node %s as an ordinary address, because"
                  + " %s names it; that node's API server answers there. A reboot of the"
                  + " node removes it.")
              .formatted(
                  IpAddress.join(", ", kept),
                  Objects.requireNonNullElse(memory.lastHolder, "that had it last"),
                  keeper(facts)));
    } else if (unconfirmed.isEmpty()) {
      events.normal(
          endpoint,
          EndpointReason.REMOVED,
          "Data plane removed; none of its virtual IPs remains on a node.");
    } else {
      events.warning(
          endpoint,
          EndpointReason.LEFT_BEHIND,
          ("Data plane removed, but it is not confirmed that %s released the virtual IP."
                  + " When such a node is back, check with: ip -o addr show | grep ':ms%d';"
                  + " remove any address found with ip addr del.%s")
              .formatted(
                  String.join(", ", unconfirmed),
                  facts.allocation().slot(),
                  facts.hasIpv6()
                      ? " An IPv6 address has no such label: look for "
                          + IpAddress.join(", ", facts.addresses())
                          + "."
                      : ""));
    }
    List<String> finalizers = new ArrayList<>(endpoint.getMetadata().getFinalizers());
    finalizers.remove(FINALIZER);
    patchFinalizers(endpoint, finalizers);
  }

  /**
   * Fails if the resource has changed, so that another controller's finalizer does not get lost.
   */
  private void patchFinalizers(ControlPlaneEndpoint endpoint, List<String> finalizers) {
    Map<String, Object> metadata = new TreeMap<>();
    metadata.put("finalizers", finalizers);
    metadata.put("resourceVersion", endpoint.getMetadata().getResourceVersion());
    log(endpoint.getMetadata().getName(), "finalizers are now " + finalizers);
    client
        .resources(ControlPlaneEndpoint.class)
        .withName(endpoint.getMetadata().getName())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            Serialization.asJson(Map.of("metadata", metadata)));
  }

  private Removal.State state(EndpointFacts facts, Duration age) {
    Set<String> running = new TreeSet<>();
    Set<String> holders = new TreeSet<>();
    facts
        .view()
        .nodes()
        .forEach(
            (node, observation) -> {
              List<NodeReport.Vrrp> vrrp =
                  observation.fresh(facts.now()).map(NodeReport::vrrp).orElse(List.of());
              if (!vrrp.isEmpty()) {
                running.add(node);
              }
              if (vrrp.stream().anyMatch(NodeReport.Vrrp::present)) {
                holders.add(node);
              }
            });
    Map<Component, Set<String>> pods = new TreeMap<>();
    Set<String> unready = new TreeSet<>();
    for (Pod pod : facts.pods()) {
      String node = pod.getSpec().getNodeName();
      Optional<Component> component = Component.of(pod);
      if (node == null || component.isEmpty()) {
        continue;
      }
      if (Optional.ofNullable(facts.nodes().get(node)).filter(Node::runsHostPods).isPresent()) {
        pods.computeIfAbsent(component.get(), c -> new TreeSet<>()).add(node);
      } else if (!component.get().balances()) {
        unready.add(node);
      }
    }
    return new Removal.State(
        facts.nodeConfigs().nodes(),
        holders,
        running,
        facts.daemonSets().keySet(),
        pods,
        unready,
        configMaps(facts.name()),
        age);
  }

  /**
   * Names of the endpoint's ConfigMaps. They are read from the API server, because a stale cache
   * could miss some.
   */
  private Set<String> configMaps(String endpoint) {
    return client
        .configMaps()
        .inNamespace(namespace)
        .withLabel(Labels.ENDPOINT, endpoint)
        .list()
        .getItems()
        .stream()
        .map(ConfigMap::getMetadata)
        .map(m -> m.getName())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void log(EndpointFacts facts, String text) {
    log(facts.name(), text);
  }

  private static void log(String name, String text) {
    LOG.atInfo().addKeyValue("name", name).log(text);
  }
}
