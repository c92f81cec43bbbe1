package dev.mainstay.operator.endpoint;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.facts.DataPlanes;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.Other;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.facts.Holders;
import dev.mainstay.operator.endpoint.facts.NodeRemovalCheck;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PortCheck;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.plan.AllocationCheck;
import dev.mainstay.operator.endpoint.plan.Leftovers;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.AgentFacts;
import dev.mainstay.operator.vrrp.plan.PoolClaims;
import dev.mainstay.operator.vrrp.plan.SlotAllocator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds an {@link EndpointFacts} of endpoint {@code main}. A test sets only what matters to it.
 * Everything else has the value that it has in a healthy cluster.
 */
public final class SnapshotBuilder {
  public final Map<String, String> refusedCertificates = new HashMap<>();
  public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final ControlPlaneEndpoint endpoint = new ControlPlaneEndpoint();
  private final Map<String, Node> nodes = new TreeMap<>();
  private final List<Node> others = new ArrayList<>();
  private final Map<String, NodeObservation> observations = new TreeMap<>();
  private final Map<IpAddress, AddressView> answers = new TreeMap<>();
  private final List<IpAddress> apiServers = new ArrayList<>();
  private final List<Other> older = new ArrayList<>();
  private final List<Pod> pods = new ArrayList<>();
  private final Map<String, ConfigMap> configMaps = new TreeMap<>();
  private final Map<Component, DaemonSet> daemonSets = new TreeMap<>();
  private final Map<String, String> written = new TreeMap<>();
  private final Map<IpAddress, String> leases = new TreeMap<>();
  private PortCheck.Result clientPort = PortCheck.Result.OPEN;
  private List<Transition> moves = List.of();
  private List<IpPrefix> serviceRanges = List.of();
  private List<EndpointFacts.NamedServer> servers = List.of();
  private Layout layout = Layout.KUBEADM;
  private Instant now = NOW;
  private Set<IpAddress> served = Set.of();
  private DataPlanes planes = DataPlanes.NONE;
  private Set<String> missing = Set.of();
  private Allocation allocation = new Allocation(0, Map.of());
  private Leftovers leftovers = new Leftovers("mainstay-system", Map.of());
  private FormerOwners former = FormerOwners.NONE;
  private BackgroundLookups.Findings findings = BackgroundLookups.Findings.NONE;
  private Drain drain = Drain.NONE;

  public SnapshotBuilder(ControlPlaneEndpointSpec spec) {
    endpoint.setMetadata(new ObjectMetaBuilder().withName("main").withGeneration(1L).build());
    endpoint.setSpec(spec);
  }

  public SnapshotBuilder status(@Nullable ControlPlaneEndpointStatus before) {
    endpoint.setStatus(before);
    return this;
  }

  /** Selected nodes that are Ready, with what their agents reported. */
  public SnapshotBuilder nodes(List<NodeFacts> all) {
    for (NodeFacts facts : all) {
      node(facts.name(), facts.addresses(), facts.cordoned());
      facts.agent().ifPresent(agent -> report(facts.name(), reportOf(facts.name(), agent)));
    }
    return this;
  }

  private static NodeReport reportOf(String node, AgentFacts agent) {
    var nics =
        agent.interfaces().stream()
            .map(nic -> new NodeReport.Nic(nic.name(), null, nic.addresses(), nic.unstable()))
            .toList();
    return new NodeReport(node, List.of(), null, Map.of(), nics, agent.listening(), false, null);
  }

  /** A selected node that is Ready; its agent is silent until {@link #report} says otherwise. */
  public SnapshotBuilder node(String name, @Nullable IpAddress address, boolean cordoned) {
    return node(name, Stream.ofNullable(address).toList(), cordoned);
  }

  private SnapshotBuilder node(String name, List<IpAddress> internalIps, boolean cordoned) {
    List<String> addresses = internalIps.stream().map(IpAddress::toString).toList();
    nodes.put(
        name, new Node(name, Map.of(), internalIps, addresses, List.of(), cordoned, true, false));
    return this;
  }

  /** A selected node whose kubelet does not report. */
  public SnapshotBuilder notReadyNode(String name, IpAddress address) {
    List<String> addresses = List.of(address.toString());
    nodes.put(
        name,
        new Node(name, Map.of(), List.of(address), addresses, List.of(), false, false, false));
    return this;
  }

  /** A node that is not selected. */
  public SnapshotBuilder otherNode(String name, List<String> addresses, List<String> podRanges) {
    others.add(
        new Node(
            name,
            Map.of(),
            List.of(),
            addresses,
            IpPrefix.parseAll(podRanges),
            false,
            true,
            false));
    return this;
  }

  /** The same with an InternalIP. */
  public SnapshotBuilder otherNode(String name, String address) {
    others.add(
        new Node(
            name, Map.of(), List.of(ip(address)), List.of(address), List.of(), false, true, false));
    return this;
  }

  /** An address in the Service {@code kubernetes}. */
  public SnapshotBuilder apiServer(String address) {
    apiServers.add(ip(address));
    return this;
  }

  public SnapshotBuilder report(String node, NodeReport report) {
    return sight(new NodeObservation(node, report, NOW, 0));
  }

  public SnapshotBuilder sight(NodeObservation observation) {
    observations.put(observation.node(), observation);
    return this;
  }

  public SnapshotBuilder answer(IpAddress virtualIp, AddressView answer) {
    answers.put(virtualIp, answer);
    return this;
  }

  /** What a replica on another node than the holder finds on the clients' port. */
  public SnapshotBuilder clientPort(PortCheck.Result found) {
    clientPort = found;
    return this;
  }

  public SnapshotBuilder older(String name, ControlPlaneEndpointSpec spec) {
    older.add(new Other(name, spec));
    return this;
  }

  public SnapshotBuilder serviceRanges(String... ranges) {
    serviceRanges = prefixes(ranges);
    return this;
  }

  /** Whose certificates for etcd the replica has found. */
  public SnapshotBuilder layout(Layout found) {
    layout = found;
    return this;
  }

  /** API servers that the cluster's own ConfigMaps name. */
  public SnapshotBuilder servers(EndpointFacts.NamedServer... named) {
    servers = List.of(named);
    return this;
  }

  /** Virtual IPs that the endpoint serves already. */
  public SnapshotBuilder served(IpAddress... virtualIps) {
    served = Set.of(virtualIps);
    return this;
  }

  public SnapshotBuilder planes(DataPlanes running) {
    planes = running;
    return this;
  }

  public SnapshotBuilder annotation(String key, String value) {
    endpoint.getMetadata().getAnnotations().put(key, value);
    return this;
  }

  /** A node that is Ready, and selected if the spec matches these labels. */
  public SnapshotBuilder labelled(String name, Map<String, String> labels) {
    var node = new Node(name, labels, List.of(), List.of(), List.of(), false, true, false);
    if (node.matches(endpoint.getSpec().nodeLabels())) {
      nodes.put(name, node);
    } else {
      others.add(node);
    }
    return this;
  }

  /** Nodes on which the endpoint has a load balancer. */
  public SnapshotBuilder balanced(String... names) {
    for (String node : names) {
      pods.add(
          new PodBuilder()
              .withNewMetadata()
              .withName("lb-a-" + node)
              .withLabels(Labels.operand("main", Component.LB_A.text()))
              .endMetadata()
              .withNewSpec()
              .withNodeName(node)
              .endSpec()
              .build());
    }
    return this;
  }

  public SnapshotBuilder configMap(ConfigMap stored) {
    configMaps.put(stored.getMetadata().getName(), stored);
    return this;
  }

  /** A pod that runs this configuration. */
  public SnapshotBuilder running(String name, String text) {
    configMaps.put(
        name,
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(name)
            .endMetadata()
            .withData(Map.of("text", text))
            .build());
    pods.add(
        new PodBuilder()
            .withNewMetadata()
            .withName("pod-" + name)
            .withLabels(Labels.operand("main", Component.LB_A.text()))
            .endMetadata()
            .withNewSpec()
            .addNewVolume()
            .withNewConfigMap()
            .withName(name)
            .endConfigMap()
            .endVolume()
            .endSpec()
            .build());
    return this;
  }

  public SnapshotBuilder daemonSet(Component component, DaemonSet set) {
    daemonSets.put(component, set);
    return this;
  }

  public SnapshotBuilder pod(Pod pod) {
    pods.add(pod);
    return this;
  }

  /** The configuration that the ConfigMap has for a node. */
  public SnapshotBuilder written(String node, String text) {
    written.put(node, text);
    return this;
  }

  /** The node that has the Lease of a virtual IP. */
  public SnapshotBuilder lease(IpAddress virtualIp, String node) {
    leases.put(virtualIp, node);
    return this;
  }

  public SnapshotBuilder moves(Transition... seen) {
    moves = List.of(seen);
    return this;
  }

  /** Nodes that the list lacks although the API server did not confirm that they are gone. */
  public SnapshotBuilder missing(Collection<String> names) {
    missing = Set.copyOf(names);
    return this;
  }

  public SnapshotBuilder allocation(Allocation given) {
    allocation = given;
    return this;
  }

  public SnapshotBuilder leftovers(Leftovers left) {
    leftovers = left;
    return this;
  }

  public SnapshotBuilder former(FormerOwners owners) {
    former = owners;
    return this;
  }

  public SnapshotBuilder findings(BackgroundLookups.Findings found) {
    findings = found;
    return this;
  }

  public SnapshotBuilder drain(Drain decided) {
    drain = decided;
    return this;
  }

  public SnapshotBuilder at(Instant time) {
    now = time;
    return this;
  }

  public EndpointFacts build() {
    Map<IpAddress, PortCheck> ports = new TreeMap<>();
    SpecValues.addresses(endpoint.getSpec())
        .forEach(a -> ports.put(a, new PortCheck(endpoint.getSpec().port(), clientPort, false)));
    var view = new EndpointView(answers, observations, List.of(), ports, refusedCertificates);
    List<IpAddress> addresses =
        endpoint.getSpec().routed() ? List.of() : SpecValues.addresses(endpoint.getSpec());
    return new EndpointFacts(
        endpoint,
        now,
        nodes,
        new EndpointFacts.Cluster(
            Stream.concat(nodes.values().stream(), others.stream()).toList(),
            6443,
            apiServers,
            serviceRanges,
            older,
            servers,
            layout),
        daemonSets,
        pods,
        Map.of(),
        configMaps,
        NodeConfigs.read(written),
        served,
        planes,
        allocation,
        new AllocationCheck(
            endpoint.getMetadata().getName(),
            new SlotAllocator(Optional.of(allocation), Optional.empty(), Map.of()),
            Map.of(),
            leftovers),
        new PoolClaims(Map.of()),
        new NodeRemovalCheck(Set.of(), missing, new Verdict.Allow()),
        view,
        Holders.of(addresses, nodes.keySet(), view, now, "observer", Map.of(), leases),
        moves,
        former,
        findings,
        drain);
  }
}
