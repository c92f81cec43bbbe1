package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.dataplane.ClientPort;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.plan.AllocationCheck;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlanner;
import dev.mainstay.operator.endpoint.plan.Leftovers;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.PoolClaims;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one reconcile knows. It is collected once, so all checks and conditions describe
 * the same moment.
 *
 * @param now time of the reconcile; code that evaluates these facts does not read the clock
 * @param nodes selected nodes by name
 * @param refusals by component, why the API server refuses its pods; asked only while one is
 *     missing
 * @param configMaps of this endpoint, by name
 * @param nodeConfigs what the ConfigMap has for the nodes
 * @param served virtual IPs that this endpoint serves already, also if an earlier resource of the
 *     same name began it
 * @param planes what runs, which may differ from the spec
 * @param allocation what the endpoint was given before; its slot is -1 if none is free
 * @param claims the ports and router ids of all endpoints
 * @param pools the addresses and router ids of the pools
 * @param departures which nodes have left
 * @param moves of the virtual IPs, as all replicas saw them
 * @param former nodes that have virtual IPs which no keepalived of ours holds
 */
public record EndpointFacts(
    ControlPlaneEndpoint endpoint,
    Instant now,
    Map<String, Node> nodes,
    Cluster cluster,
    Map<Component, DaemonSet> daemonSets,
    List<Pod> pods,
    Map<Component, String> refusals,
    Map<String, ConfigMap> configMaps,
    NodeConfigs nodeConfigs,
    Set<IpAddress> served,
    DataPlanes planes,
    Allocation allocation,
    AllocationCheck claims,
    PoolClaims pools,
    NodeRemovalCheck departures,
    EndpointView view,
    Holders holders,
    List<Transition> moves,
    FormerOwners former,
    BackgroundLookups.Findings findings,
    Drain drain) {

  /**
   * The cluster around the endpoint.
   *
   * @param nodes every Node, selected or not
   * @param apiPort port of the API servers
   * @param apiServers those in the Service {@code kubernetes}; none if that leads to a virtual IP
   * @param serviceRanges CIDRs of Services; empty if the cluster does not tell
   * @param older endpoints that win where this one wants the same, the oldest first
   * @param servers API servers that the cluster's own ConfigMaps name
   * @param found whose certificates for etcd are on this replica's node
   */
  public record Cluster(
      List<Node> nodes,
      int apiPort,
      List<IpAddress> apiServers,
      List<IpPrefix> serviceRanges,
      List<Other> older,
      List<NamedServer> servers,
      Layout found) {

    /** The distribution. With an external etcd, only its ConfigMap tells of kubeadm. */
    public Layout layout() {
      boolean kubeadm = servers.stream().anyMatch(s -> s.configMap().equals(NamedServer.KUBEADM));
      return found == Layout.OTHER && kubeadm ? Layout.KUBEADM : found;
    }
  }

  /** Another endpoint. */
  public record Other(String name, ControlPlaneEndpointSpec spec) {}

  /**
   * The API server that a ConfigMap names.
   *
   * @param configMap namespace and name
   * @param server URL, or host and port; empty text if it names none
   */
  public record NamedServer(String configMap, String server) {
    /** kubeadm's own configuration, which names the endpoint of the cluster. */
    public static final String KUBEADM = "kube-system/kubeadm-config";
  }

  public String name() {
    return endpoint.getMetadata().getName();
  }

  public ControlPlaneEndpointSpec spec() {
    return endpoint.getSpec();
  }

  public long generation() {
    return endpoint.getMetadata().getGeneration();
  }

  /** The status as it was read; null before the first reconcile. */
  public @Nullable ControlPlaneEndpointStatus status() {
    return endpoint.getStatus();
  }

  /** The virtual IPs, in the order of the spec. */
  public List<IpAddress> addresses() {
    return SpecValues.addresses(spec());
  }

  public boolean hasIpv6() {
    return addresses().stream().anyMatch(address -> address.family() == Family.IPV6);
  }

  public List<VirtualAddress> virtualIps() {
    return SpecValues.virtualIps(spec());
  }

  /** Decides which process answers when a client connects to a virtual IP. */
  public ClientPort clientPort() {
    return ClientPort.of(spec().port(), cluster.apiPort());
  }

  /** Plans what should run. */
  public EndpointPlan plan() {
    return EndpointPlanner.plan(
        name(),
        spec(),
        nodeFacts(),
        cluster.apiPort(),
        allocation,
        departures.gone(),
        pools.routerIdsAnd(claims.slots().foreignRouterIds()));
  }

  /** Data planes of deleted endpoints, which still serve their addresses. */
  public Leftovers leftovers() {
    return claims.leftovers();
  }

  /** By selected node, its address; empty text if the Node names none. */
  public Map<String, Optional<IpAddress>> nodeAddresses() {
    Map<String, Optional<IpAddress>> addresses = new TreeMap<>();
    nodes.forEach((name, node) -> addresses.put(name, node.internalIp()));
    return addresses;
  }

  /** The selected nodes with what their agents reported last, by name. */
  public List<NodeFacts> nodeFacts() {
    return nodes.values().stream().map(node -> facts(node, view)).toList();
  }

  private static NodeFacts facts(Node node, EndpointView view) {
    NodeObservation observation = view.nodes().get(node.name());
    NodeReport report = observation == null ? null : observation.report();
    return new NodeFacts(
        node.name(),
        node.internalIps(),
        node.cordoned(),
        Optional.ofNullable(report).map(EndpointFacts::agent));
  }

  private static NodeFacts.AgentFacts agent(NodeReport report) {
    return new NodeFacts.AgentFacts(
        report.interfaces().stream()
            .map(nic -> new NodeFacts.Nic(nic.name(), nic.addresses(), nic.unstable()))
            .toList(),
        report.listening());
  }

  public boolean ready(String node) {
    Node seen = nodes.get(node);
    return seen != null && seen.runsHostPods();
  }

  /** Whether the selected node is cordoned, which usually means that it will be drained soon. */
  public boolean cordoned(String node) {
    Node seen = nodes.get(node);
    return seen != null && seen.cordoned();
  }

  /** By selected node, its report; nodes that gave none lately are left out. */
  public Map<String, NodeReport> reports() {
    return reports(nodes.keySet(), view, now);
  }

  /**
   * By node that is Ready and reports, the hash of the configuration that its agent uses; empty
   * text if it uses none.
   */
  public Map<String, String> running() {
    Map<String, String> running = new TreeMap<>();
    reports()
        .forEach(
            (node, report) ->
                Optional.ofNullable(report.config())
                    .map(NodeReport.Config::hash)
                    .filter(hash -> ready(node))
                    .ifPresent(hash -> running.put(node, hash)));
    return running;
  }

  /** Whether a node's configuration names the virtual IP. Until then nobody should have it. */
  public boolean isConfigured(IpAddress address) {
    return nodeConfigs.any(config -> config.has(address));
  }

  /** Whether a node answers for a virtual IP until the next provider has it. */
  public boolean keepsAddress() {
    return nodeConfigs.any(NodeConfig::keepsAny);
  }

  /** Whether a program other than keepalived moves the virtual IPs, or is about to. */
  public boolean runsFurther() {
    return daemonSets.keySet().stream().anyMatch(Component::further);
  }

  /** With BGP: by virtual IP, the nodes that announce it to their routers. */
  public Map<IpAddress, Set<String>> announcing() {
    Map<IpAddress, Set<String>> announcing = new TreeMap<>();
    addresses().forEach(address -> announcing.put(address, new TreeSet<>()));
    reports()
        .forEach(
            (node, report) ->
                report.vrrp().stream()
                    .filter(NodeReport.Vrrp::master)
                    .flatMap(vrrp -> Stream.ofNullable(announcing.get(vrrp.address())))
                    .forEach(nodes -> nodes.add(node)));
    return announcing;
  }

  /**
   * Whether an outage or the silence of a node has begun and will soon be long enough to count, or
   * a probe stands still. No event tells when that changes.
   */
  public boolean expectsChange() {
    return holders.anySilent()
        || view.addresses().values().stream().anyMatch(answer -> answer.stuck(now))
        || view.nodes().values().stream()
            .filter(
                observation ->
                    nodes.containsKey(observation.node()) && observation.fresh(now).isPresent())
            .anyMatch(observation -> observation.failures() > 0);
  }

  static Map<String, NodeReport> reports(Set<String> nodes, EndpointView view, Instant now) {
    Map<String, NodeReport> reports = new TreeMap<>();
    view.nodes()
        .forEach(
            (node, observation) -> {
              if (nodes.contains(node)) {
                observation.fresh(now).ifPresent(report -> reports.put(node, report));
              }
            });
    return reports;
  }

  /** Number of nodes that hold an address or could take over at once. */
  public long readyNodes() {
    return healthyReports().values().stream().filter(NodeReport::mayHold).count();
  }

  /** Those of the selected nodes. */
  public PartialFailures partialFailures() {
    Map<String, String> evidence = new TreeMap<>(view.partialFailures(now).evidence());
    evidence.keySet().retainAll(nodes.keySet());
    return new PartialFailures(evidence);
  }

  /** The {@link #reports()} of the nodes without a partial failure. */
  public Map<String, NodeReport> healthyReports() {
    Map<String, NodeReport> reports = reports();
    reports.keySet().removeIf(partialFailures()::contains);
    return reports;
  }

  /** Number of API servers: there is one on each selected node that has an address. */
  public long backends() {
    return nodes.values().stream().filter(node -> node.internalIp().isPresent()).count();
  }

  /**
   * Number of the selected nodes' API servers that answer, as reported by the node that reaches
   * most of them. For some seconds that node still counts one that has left.
   */
  public int backendsUp() {
    int reported = reports().values().stream().mapToInt(NodeReport::backendsUp).max().orElse(0);
    long down = backendsDown().stream().filter(nodes::containsKey).count();
    return Math.min(reported, Math.clamp(backends() - down, 0, Integer.MAX_VALUE));
  }

  /** Whether a load balancer has an API server that answers, also that of a node that leaves. */
  public boolean anyBackendUp() {
    return reports().values().stream().anyMatch(report -> report.backendsUp() > 0);
  }

  /**
   * Nodes whose API server does not answer, as reported by that same node. Empty if the node does
   * not know.
   */
  public List<String> backendsDown() {
    return reports().values().stream()
        .max(Comparator.comparingInt(NodeReport::backendsUp))
        .map(NodeReport::backendsDown)
        .orElse(List.of());
  }
}
