package dev.mainstay.operator.pool;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.pool.plan.ServicePods;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes, agents and endpoints around the pools. A test changes the fields. */
public final class PoolSurroundings {
  public final Map<String, Node> nodes = new TreeMap<>();
  public final List<ControlPlaneEndpoint> endpoints = new ArrayList<>();
  public final Map<IpAddress, String> virtualIps = new HashMap<>();
  public final Set<Integer> routerIds = new HashSet<>();
  public boolean guarded = true;
  public boolean ipvsConfigured;

  /** By namespace/name of a Service with the policy Local. */
  public final Map<String, ServicePods> pods = new HashMap<>();

  /** Nodes whose agents do not answer. */
  public final Set<String> silent = new HashSet<>();

  /** Nodes that the other agents see on the network, but cannot connect to. */
  public final List<String> unreachable = new ArrayList<>();

  /** By node, what it does for each address. Otherwise the first speaker holds them all. */
  public final Map<String, State> states = new HashMap<>();

  /** Addresses for which another machine answers. */
  public final Set<IpAddress> foreign = new HashSet<>();

  /** What each node has on its interface beside its own address. */
  public final List<IpPrefix> otherAddresses = new ArrayList<>();

  /** Nodes that also have the address 2001:db8::1N/64. */
  public final Set<String> withIpv6 = new HashSet<>();

  /** Those of them on which it is temporary. */
  public final Set<String> temporary = new HashSet<>();

  public boolean ipvsFound;

  /** What each holder says about itself. */
  public String holderFault = "";

  /** The configuration that a node runs. */
  public BiFunction<Pool, String, Optional<PoolConfig>> running = (pool, _) -> pool.config();

  PoolSurroundings() {
    IntStream.rangeClosed(1, 3).forEach(number -> node(number, true, true));
  }

  /** Adds or changes the node n{@code number}. {@code labelled}: whether it has {@code lb=yes}. */
  public void node(int number, boolean labelled, boolean ready) {
    String address = "192.0.2." + (10 + number);
    nodes.put(
        "n" + number,
        new Node(
            "n" + number,
            Map.of(Labels.CONTROL_PLANE, "", "lb", labelled ? "yes" : "no"),
            IpAddress.parse(address).stream().toList(),
            List.of(address),
            List.of(IpPrefix.of("10.244.%d.0/24".formatted(number))),
            false,
            ready,
            false));
  }

  /** The node n{@code number} loses its power, and Kubernetes has noticed. */
  public void kill(int number) {
    node(number, nodes.get("n" + number).matches(Map.of("lb", "yes")), false);
    silent.add("n" + number);
  }

  /** Adds the endpoint {@code main}, whose nodes serve nothing yet. */
  public ControlPlaneEndpoint askForVirtualIp(String address) {
    var endpoint = new ControlPlaneEndpoint();
    endpoint.setMetadata(new ObjectMetaBuilder().withName("main").build());
    endpoint.setSpec(Specs.of("port: 8443, virtualIPs: [{address: '%s'}]".formatted(address)));
    endpoints.add(endpoint);
    return endpoint;
  }

  /** Adds the endpoint {@code main}, whose address n1 holds. */
  public ControlPlaneEndpoint serveVirtualIp(String address) {
    ControlPlaneEndpoint endpoint = askForVirtualIp(address);
    endpoint.setStatus(
        Serialization.unmarshal(
            """
            {"endpoint": "https://%1$s:8443", "virtualIPs": [{"address": "%1$s", "holder": "n1"}]}"""
                .formatted(address),
            ControlPlaneEndpointStatus.class));
    virtualIps.put(IpAddress.of(address), "main");
    return endpoint;
  }

  public Cluster cluster() {
    return new Cluster(
        List.copyOf(nodes.values()),
        endpoints,
        virtualIps,
        routerIds,
        List.of(IpPrefix.of("10.96.0.0/12")),
        guarded,
        ipvsConfigured,
        6443,
        9430,
        pods);
  }

  PoolNodes withReports(PoolNodes pool) {
    return pool.with(
        pool.all().stream()
            .filter(node -> !silent.contains(node.name()))
            .collect(Collectors.toMap(Node::name, node -> report(pool.pool(), node))));
  }

  private PoolReport report(Pool pool, Node node) {
    Optional<PoolConfig> config = running.apply(pool, node.name());
    int rank = config.map(c -> c.speakers().indexOf(node.name())).orElse(-1);
    State usual = rank < 0 ? State.WAITING : rank == 0 ? State.HOLDS : State.BACKUP;
    State state = states.getOrDefault(node.name(), usual);
    List<PoolReport.Address> addresses = new ArrayList<>();
    foreign.forEach(
        address ->
            addresses.add(new PoolReport.Address(address, State.FOREIGN, "00:00:5e:00:53:01")));
    config.stream()
        .flatMap(c -> c.uses().stream())
        .forEach(use -> addresses.add(new PoolReport.Address(use.address(), state, holderFault)));
    List<IpPrefix> own = new ArrayList<>(otherAddresses);
    own.addFirst(new IpPrefix(node.internalIp().orElseThrow(), 24));
    IpAddress ipv6 = IpAddress.of("2001:db8::1" + node.name().substring(1));
    if (withIpv6.contains(node.name())) {
      own.add(new IpPrefix(ipv6, 64));
    }
    List<IpAddress> unstable = temporary.contains(node.name()) ? List.of(ipv6) : List.of();
    return new PoolReport(
        node.name(),
        config.map(c -> ConfigHash.of(c.text())).orElse(""),
        "",
        ipvsFound,
        List.of(new PoolReport.Nic("eth0", own, unstable)),
        addresses,
        unreachable);
  }
}
