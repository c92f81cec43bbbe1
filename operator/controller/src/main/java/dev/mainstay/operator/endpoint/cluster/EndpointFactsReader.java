package dev.mainstay.operator.endpoint.cluster;

import static java.util.stream.Collectors.toSet;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.facts.DataPlanes;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.facts.Holders;
import dev.mainstay.operator.endpoint.facts.ServedSpec;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.FalseMoves;
import dev.mainstay.operator.endpoint.observe.PeerTransitions;
import dev.mainstay.operator.endpoint.plan.AllocationCheck;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.endpoint.report.ClusterUse;
import dev.mainstay.operator.endpoint.report.ColdStart;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.PoolClaims;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reader of {@link EndpointFacts}, from the caches and the probes. It asks the API server where
 * a cache may be stale.
 */
public final class EndpointFactsReader {
  private static final Logger LOG = LoggerFactory.getLogger(EndpointFactsReader.class);

  private final Departures departures;
  private final PodRefusals refusals;
  private final Sources sources;
  private final ClusterSources cluster;
  private final Probes probes;
  private final Allocations allocations;
  private final Clock clock;

  /** Sources that read single objects or files, because no cache contains them. */
  public record ClusterSources(
      ClusterFacts facts,
      FormerKubeVip kubeVip,
      NamedServers servers,
      Leases leases,
      Supplier<Layout> layout) {}

  /** Probes of this replica and of the others. They observe nodes and network. */
  public record Probes(
      EndpointObserver observer, PeerTransitions peers, BackgroundLookups lookups) {}

  /** What earlier snapshots of one endpoint have shown. */
  public static final class GatherMemory {
    /** Nodes that have left, according to the API server. */
    private final Stopwatch<String> leaving;

    /** Pods whose Node is deleted and whose machine is silent, by uid. */
    private final Set<String> dead = new HashSet<>();

    /** Virtual IPs that no node has or could take. */
    private final Stopwatch<IpAddress> idle;

    /** Selected nodes without an IPv4 address that the log has named. */
    private final Set<String> withoutIpv4 = new HashSet<>();

    public GatherMemory(LongSupplier nanos) {
      this.leaving = new Stopwatch<>(nanos);
      this.idle = new Stopwatch<>(nanos);
    }
  }

  public EndpointFactsReader(
      Departures departures,
      PodRefusals refusals,
      Sources sources,
      ClusterSources cluster,
      Probes probes,
      Allocations allocations,
      Clock clock) {
    this.departures = departures;
    this.refusals = refusals;
    this.sources = sources;
    this.cluster = cluster;
    this.probes = probes;
    this.allocations = allocations;
    this.clock = clock;
  }

  public EndpointFacts gather(ControlPlaneEndpoint endpoint, GatherMemory memory) {
    probes.peers().refresh(sources.replicaAddresses()); // first, because it may wait
    String name = endpoint.getMetadata().getName();
    EndpointFacts endpointFacts =
        gather(endpoint, memory, question -> probes.lookups().latest(name, question));
    for (String node : newlyIpv6Only(endpointFacts.nodes().values(), memory.withoutIpv4)) {
      LOG.atWarn()
          .addKeyValue("name", name)
          .addKeyValue("node", node)
          .log(
              "the Node has IPv6 addresses but no IPv4 InternalIP, and spec.virtualIPs has"
                  + " only IPv4: it gets no virtual IP and is not used as a backend. Add an IPv4"
                  + " address to its kubelet's --node-ip, or use an IPv6 virtual IP");
    }
    return endpointFacts;
  }

  /** Nodes with only IPv6 that are not among those {@code logged}. They are added there. */
  static List<String> newlyIpv6Only(Collection<Node> nodes, Set<String> logged) {
    List<String> found =
        nodes.stream()
            .filter(node -> node.internalIp().isEmpty())
            .filter(
                node ->
                    IpAddress.parseAll(node.addresses()).stream()
                        .anyMatch(a -> a.family() == IpAddress.Family.IPV6))
            .map(Node::name)
            .toList();
    logged.retainAll(found);
    return found.stream().filter(logged::add).toList();
  }

  /** The same for the spec that is served. Two questions would displace each other for ever. */
  public EndpointFacts asServed(EndpointFacts wanted, GatherMemory memory) {
    return gather(ServedSpec.of(wanted), memory, question -> wanted.findings());
  }

  private EndpointFacts gather(
      ControlPlaneEndpoint endpoint,
      GatherMemory memory,
      Function<BackgroundLookups.Question, BackgroundLookups.Findings> findings) {
    String name = endpoint.getMetadata().getName();
    Map<String, String> labels = endpoint.getSpec().nodeLabels();
    List<IpAddress> addresses = SpecValues.addresses(endpoint.getSpec());
    List<Node> all = sources.nodes.all();
    Map<String, Node> nodes = new TreeMap<>();
    all.stream()
        .filter(n -> n.matches(labels))
        .forEach(n -> nodes.put(n.name(), n.serving(addresses)));
    Map<Component, DaemonSet> daemonSets = new TreeMap<>();
    sources
        .daemonSets
        .list(d -> labelled(d, name))
        .forEach(d -> Component.of(d).ifPresent(c -> daemonSets.put(c, d)));
    List<Pod> pods =
        departures.withoutPodsOfDeadNodes(
            sources.pods().filter(p -> labelled(p, name)).toList(), memory.dead);
    Map<String, ConfigMap> configMaps = new TreeMap<>();
    sources
        .configMaps
        .list(c -> labelled(c, name))
        .forEach(c -> configMaps.put(c.getMetadata().getName(), c));
    NodeConfigs written = ConfigMaps.nodeConfigs(configMaps.get(Names.vip(name)));
    Instant now = clock.instant();
    EndpointView view = probes.observer().view(name);
    Set<IpAddress> served = served(addresses, written, daemonSets.values(), view);
    ClusterFacts.Facts facts = cluster.facts().now(sources::keptPort);
    List<NamedServer> servers = cluster.servers().now();
    List<ConfigMap> allConfigMaps = sources.configMaps.list(c -> true).toList();
    List<IpAddress> unserved = addresses.stream().filter(a -> !served.contains(a)).toList();
    AllocationCheck claims =
        allocations.numbers(
            endpoint,
            allConfigMaps,
            sources.endpoints.list(e -> true).map(e -> e.getMetadata().getName()).collect(toSet()));
    BackgroundLookups.Findings found =
        findings.apply(
            new BackgroundLookups.Question(
                apiServers(nodes),
                facts.apiPort(),
                names(view, servers),
                Set.copyOf(unserved),
                endpoint.getSpec().port(),
                claims.slots().portsToTry()));
    DataPlanes planes = RunningConfigs.of(name, sources, written, view, now, memory.idle);
    Allocation previous =
        RunningConfigs.inUse(
            claims.slots().allocation(found.listening()), planes, endpoint, !pods.isEmpty());
    return new EndpointFacts(
        endpoint,
        now,
        nodes,
        new EndpointFacts.Cluster(
            all,
            facts.apiPort(),
            facts.apiServers(),
            facts.serviceRanges(),
            Precedence.older(endpoint, sources),
            servers,
            cluster.layout().get()),
        daemonSets,
        pods,
        refusals.of(daemonSets, pods, nodes),
        configMaps,
        written,
        served,
        planes,
        previous,
        claims,
        PoolClaims.of(allConfigMaps),
        departures.of(name, previous, nodes, labels, memory.leaving),
        view,
        Holders.of(
            endpoint.getSpec().routed() ? List.of() : addresses,
            nodes.keySet(),
            view,
            now,
            probes.observer().self(),
            probes.peers().holders(name, now),
            endpoint.getSpec().routed() ? Map.of() : cluster.leases().holders(name, daemonSets)),
        FalseMoves.without(
            Stream.concat(view.transitions().stream(), probes.peers().of(name).stream()).toList(),
            view.nodes()),
        FormerOwners.of(
            addresses, nodes, view, cluster.kubeVip()::holder, FormerOwners.isAwaited(written)),
        found,
        probes.observer().drains().current());
  }

  /**
   * Virtual IPs that the endpoint serves already: a written configuration, a DaemonSet or a node's
   * report names them. So a recreated endpoint keeps using the running data plane, even if its
   * ConfigMap was deleted. An answer from a node with a known name proves nothing: another cluster
   * on the subnet may use the same node names.
   */
  static Set<IpAddress> served(
      Collection<IpAddress> addresses,
      NodeConfigs written,
      Collection<DaemonSet> daemonSets,
      EndpointView view) {
    Stream<IpAddress> reported =
        view.nodes().values().stream()
            .flatMap(observation -> Stream.ofNullable(observation.report()))
            .flatMap(report -> report.vrrp().stream())
            .map(NodeReport.Vrrp::address);
    Stream<IpAddress> annotated =
        daemonSets.stream().flatMap(set -> Labels.addresses(set).stream());
    Set<IpAddress> known = Stream.concat(reported, annotated).collect(toSet());
    return addresses.stream()
        .filter(address -> known.contains(address) || written.any(config -> config.has(address)))
        .collect(toSet());
  }

  private static Map<String, IpAddress> apiServers(Map<String, Node> nodes) {
    Map<String, IpAddress> addresses = new TreeMap<>();
    nodes.forEach((name, node) -> node.internalIp().ifPresent(a -> addresses.put(name, a)));
    return addresses;
  }

  /** DNS names of the servers that the kubelets and the cluster's ConfigMaps use. */
  private static Set<String> names(EndpointView view, List<NamedServer> servers) {
    Set<String> names = new TreeSet<>(ColdStart.names(view.kubeletServers().values()));
    names.addAll(ClusterUse.names(servers));
    return names;
  }

  static boolean labelled(HasMetadata child, String endpoint) {
    return endpoint.equals(child.getMetadata().getLabels().get(Labels.ENDPOINT));
  }
}
