package dev.mainstay.operator.protocol.report;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's report. The node agent writes it, and the operator reads it on {@code /status}. Unknown
 * fields are ignored and missing lists are empty, because agent and operator are not upgraded at
 * the same time.
 *
 * @param speaksVrrp whether a program on the node does that is no keepalived of Mainstay
 * @param woken by virtual IP, how many clients the node woke when it got the address the last time
 * @param alsoAnswering by virtual IP that the node has and sends probes for, the hardware addresses
 *     of other machines that keep answering them
 * @param excluded nodes whose API server this node does not use, because it has the data of another
 *     cluster
 * @param drained nodes with the drain guard's permit whose API server has left this node's load
 *     balancers
 * @param partialFailures of this node, and of its peers as it sees them
 * @param blockedPeers addresses of running nodes that have long accepted none of this node's
 *     handshakes with the clients' port
 * @param connectionLoad null while the node has few client connections
 * @param vacant by virtual IP that the node cannot hold as it is configured, whether no machine has
 *     answered its probes for ten seconds; without addresses that it does not probe
 */
public record NodeReport(
    String node,
    List<Vrrp> vrrp,
    @Nullable Config config,
    Map<String, LoadBalancer> loadBalancers,
    List<Nic> interfaces,
    List<Integer> listening,
    boolean speaksVrrp,
    @Nullable Kubelet kubelet,
    Map<IpAddress, Integer> woken,
    Map<IpAddress, List<String>> alsoAnswering,
    List<String> excluded,
    List<String> drained,
    List<PartialFailure> partialFailures,
    List<IpAddress> blockedPeers,
    @Nullable ConnectionLoad connectionLoad,
    Map<IpAddress, Boolean> vacant) {
  public NodeReport {
    node = node == null ? "" : node;
    vrrp = vrrp == null ? List.of() : List.copyOf(vrrp);
    loadBalancers = loadBalancers == null ? Map.of() : Map.copyOf(loadBalancers);
    interfaces = interfaces == null ? List.of() : List.copyOf(interfaces);
    listening = listening == null ? List.of() : List.copyOf(listening);
    woken = woken == null ? Map.of() : Map.copyOf(woken);
    alsoAnswering = alsoAnswering == null ? Map.of() : Map.copyOf(alsoAnswering);
    alsoAnswering.values().forEach(machines -> machines.forEach(Objects::requireNonNull));
    vacant = vacant == null ? Map.of() : Map.copyOf(vacant);
    excluded = excluded == null ? List.of() : List.copyOf(excluded);
    drained = drained == null ? List.of() : List.copyOf(drained);
    partialFailures = partialFailures == null ? List.of() : List.copyOf(partialFailures);
    blockedPeers = blockedPeers == null ? List.of() : List.copyOf(blockedPeers);
  }

  /** The report of a node that has had no virtual IP yet. */
  public NodeReport(
      String node,
      List<Vrrp> vrrp,
      @Nullable Config config,
      Map<String, LoadBalancer> loadBalancers,
      List<Nic> interfaces,
      List<Integer> listening,
      boolean speaksVrrp,
      @Nullable Kubelet kubelet) {
    this(
        node,
        vrrp,
        config,
        loadBalancers,
        interfaces,
        listening,
        speaksVrrp,
        kubelet,
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null,
        Map.of());
  }

  /**
   * One answer of {@code /status}. It keeps the time apart from the report, because two reports
   * with the same content have to be equal.
   *
   * @param slot of the endpoint that the agent belongs to
   */
  public record Answer(int slot, @Nullable Agent agent, @JsonUnwrapped NodeReport report) {
    /** {@code time}: when the agent wrote the report, by its own clock. */
    public record Agent(@Nullable String version, @Nullable String time) {}

    public @Nullable String time() {
      return agent == null ? null : agent.time();
    }
  }

  /** One VRRP instance; {@code present} says whether the kernel has the address. */
  public record Vrrp(
      IpAddress address,
      @JsonProperty("interface") @Nullable String iface,
      String state,
      @Nullable String since,
      boolean present) {
    /** The state of a drained node that has stopped announcing the address by BGP. */
    public static final String WITHDRAWN = "WITHDRAWN";

    public Vrrp {
      requireNonNull(address, "address");
      requireNonNull(state, "state");
    }

    /** Whether the nodes announce the address by BGP. Then several of them have it. */
    public boolean routed() {
      return "lo".equals(iface);
    }

    public boolean master() {
      return state.equals("MASTER");
    }

    /** Whether the node has the address, or would take it. */
    public boolean takesPart() {
      return master() || state.equals("BACKUP") || state.equals(WITHDRAWN);
    }

    private Vrrp withdrawn() {
      return master() ? new Vrrp(address, iface, WITHDRAWN, since, present) : this;
    }
  }

  /**
   * The keepalived configuration in use.
   *
   * @param refused the checker's complaint about a newer one, or empty
   * @param redirect why the API servers' port of the virtual IPs does not lead to the load
   *     balancers; empty if it does or need not, null from an older agent
   * @param trackFiles why keepalived cannot follow them; null if it can, or from an older agent
   */
  public record Config(
      long generation,
      @Nullable String hash,
      @Nullable String refused,
      @Nullable String redirect,
      @Nullable String trackFiles) {}

  /**
   * One HAProxy of the pair.
   *
   * @param passes whether its last request to itself reached an API server; null if its
   *     configuration is older and makes no such request
   * @param checkCodes by node, the HTTP code of its last health check if it was not 200; without
   *     nodes that gave no answer
   * @param down names of the nodes whose API server it considers down; empty from an older agent
   */
  public record LoadBalancer(
      boolean healthy,
      int backendsUp,
      @Nullable String configHash,
      @Nullable Boolean passes,
      Map<String, Integer> checkCodes,
      List<String> down) {
    public LoadBalancer {
      checkCodes = checkCodes == null ? Map.of() : Map.copyOf(checkCodes);
      down = down == null ? List.of() : List.copyOf(down);
    }

    private LoadBalancer withDown(Collection<String> nodes) {
      List<String> all = Stream.concat(down.stream(), nodes.stream()).distinct().sorted().toList();
      int up = Math.max(0, backendsUp - (all.size() - down.size()));
      return healthy ? new LoadBalancer(true, up, configHash, passes, checkCodes, all) : this;
    }
  }

  /** {@code server}: the API server's URL in the node's kubelet.conf; empty if not readable. */
  public record Kubelet(String server) {
    public Kubelet {
      server = server == null ? "" : server;
    }
  }

  /**
   * A network interface that is up, with its addresses.
   *
   * @param mac its hardware address; null if it has none, or from an older agent
   * @param unstable those of its IPv6 addresses that are temporary, tentative or deprecated, or
   *     have failed duplicate address detection
   */
  public record Nic(
      String name, @Nullable String mac, List<IpPrefix> addresses, List<IpAddress> unstable) {
    public Nic {
      requireNonNull(name, "name");

      addresses = List.copyOf(addresses);
      unstable = List.copyOf(unstable);
    }

    /** An interface whose addresses are all stable. */
    public Nic(String name, @Nullable String mac, List<IpPrefix> addresses) {
      this(name, mac, addresses, List.of());
    }

    /** One odd address on a node must not make its whole report unreadable. */
    @JsonCreator
    static Nic read(
        @JsonProperty("name") String name,
        @JsonProperty("mac") @Nullable String mac,
        @JsonProperty("addresses") @Nullable List<String> addresses,
        @JsonProperty("unstable") @Nullable List<String> unstable) {
      return new Nic(
          name,
          mac,
          IpPrefix.parseAll(addresses == null ? List.of() : addresses),
          IpAddress.parseAll(unstable == null ? List.of() : unstable));
    }
  }

  public NodeReport withInterfaces(List<Nic> others) {
    return with(others, woken, alsoAnswering, excluded, partialFailures, blockedPeers);
  }

  public NodeReport withWoken(Map<IpAddress, Integer> counts) {
    return with(interfaces, counts, alsoAnswering, excluded, partialFailures, blockedPeers);
  }

  public NodeReport withAlsoAnswering(Map<IpAddress, List<String>> machines) {
    return with(interfaces, woken, machines, excluded, partialFailures, blockedPeers);
  }

  public NodeReport withExcluded(Collection<String> nodes) {
    return with(
        interfaces, woken, alsoAnswering, List.copyOf(nodes), partialFailures, blockedPeers);
  }

  public NodeReport withPartialFailures(List<PartialFailure> failures) {
    return with(interfaces, woken, alsoAnswering, excluded, failures, blockedPeers);
  }

  public NodeReport withBlockedPeers(List<IpAddress> peers) {
    return with(interfaces, woken, alsoAnswering, excluded, partialFailures, peers);
  }

  /** The report as if the API servers of these nodes failed their health checks. */
  public NodeReport withBackendsDown(Collection<String> nodes) {
    Map<String, LoadBalancer> changed = new TreeMap<>(loadBalancers);
    changed.replaceAll((_, one) -> one.withDown(nodes));
    return withServers(vrrp, changed, drained, connectionLoad, vacant);
  }

  public NodeReport withConnectionLoad(@Nullable ConnectionLoad load) {
    return withServers(vrrp, loadBalancers, drained, load, vacant);
  }

  public NodeReport withVacant(Map<IpAddress, Boolean> addresses) {
    return withServers(vrrp, loadBalancers, drained, connectionLoad, addresses);
  }

  /** {@code withdrawn}: whether this node has stopped announcing its addresses by BGP. */
  public NodeReport withDrained(Collection<String> nodes, boolean withdrawn) {
    return withServers(
        withdrawn ? vrrp.stream().map(Vrrp::withdrawn).toList() : vrrp,
        loadBalancers,
        List.copyOf(nodes),
        connectionLoad,
        vacant);
  }

  private NodeReport withServers(
      List<Vrrp> instances,
      Map<String, LoadBalancer> twins,
      List<String> drainedNodes,
      @Nullable ConnectionLoad load,
      Map<IpAddress, Boolean> vacancies) {
    return new NodeReport(
        node,
        instances,
        config,
        twins,
        interfaces,
        listening,
        speaksVrrp,
        kubelet,
        woken,
        alsoAnswering,
        excluded,
        drainedNodes,
        partialFailures,
        blockedPeers,
        load,
        vacancies);
  }

  private NodeReport with(
      List<Nic> nics,
      Map<IpAddress, Integer> counts,
      Map<IpAddress, List<String>> machines,
      List<String> nodes,
      List<PartialFailure> failures,
      List<IpAddress> blocked) {
    return new NodeReport(
        node,
        vrrp,
        config,
        loadBalancers,
        nics,
        listening,
        speaksVrrp,
        kubelet,
        counts,
        machines,
        nodes,
        drained,
        failures,
        blocked,
        connectionLoad,
        vacant);
  }

  public Optional<Vrrp> vrrp(IpAddress address) {
    return vrrp.stream().filter(instance -> instance.address().equals(address)).findFirst();
  }

  /** Virtual IPs on which clients reach this node. */
  public List<IpAddress> held() {
    return vrrp.stream()
        .filter(v -> v.present() && (!v.routed() || v.master()))
        .map(Vrrp::address)
        .sorted()
        .toList();
  }

  /** Whether the node has taken the lowest priority in a network, because of a partial failure. */
  public boolean demoted() {
    return partialFailures.stream().anyMatch(PartialFailure::demoted);
  }

  /** HAProxy processes of the pair that answer. */
  public long healthyLoadBalancers() {
    return loadBalancers.values().stream().filter(LoadBalancer::healthy).count();
  }

  /** Whether the node holds the addresses or could take them over at once. */
  public boolean mayHold() {
    return healthyLoadBalancers() > 0 && !vrrp.isEmpty() && vrrp.stream().allMatch(Vrrp::takesPart);
  }

  /** The same for the addresses of one family. A fault of the other one does not count. */
  public boolean mayHold(Family family) {
    List<Vrrp> instances = vrrp.stream().filter(v -> v.address().family() == family).toList();
    return healthyLoadBalancers() > 0
        && !instances.isEmpty()
        && instances.stream().allMatch(Vrrp::takesPart);
  }

  /**
   * Number of API servers that are reachable, according to the HAProxy that reaches more of them.
   */
  public int backendsUp() {
    return loadBalancers.values().stream().mapToInt(LoadBalancer::backendsUp).max().orElse(0);
  }

  /** Nodes whose API server is down according to the same HAProxy. */
  public List<String> backendsDown() {
    return new TreeMap<>(loadBalancers)
        .values().stream()
            .max(Comparator.comparingInt(LoadBalancer::backendsUp))
            .map(LoadBalancer::down)
            .orElse(List.of());
  }
}
