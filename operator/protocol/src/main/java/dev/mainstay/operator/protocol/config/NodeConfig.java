package dev.mainstay.operator.protocol.config;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the operator tells one node. As a text it is a keepalived.conf that begins with comments for
 * the agent. With kube-vip it has only the comments.
 *
 * @param awaitedPort empty unless another program has the virtual IPs. keepalived then starts only
 *     when nobody has them, and nobody listens on this port on any node; 0 for no port
 * @param takes virtual IPs that this node takes over in a planned switchover
 * @param peers with kube-vip, the nodes that share their lists of clients; otherwise the VRRP peers
 *     do
 * @param keeps virtual IPs for which this node answers until a kube-vip has them
 * @param healthPorts of the load balancers that keepalived checks
 * @param vrrp keepalived's instances, one for each virtual IP; none with kube-vip
 * @param detectsPartialFailures whether the agent demotes this node while it only half works
 * @param unaware by virtual IP, the source addresses of nodes that may run keepalived without
 *     knowing this node. They would ignore it, so it yields while one of them answers for the
 *     address
 */
public record NodeConfig(
    Head head,
    OptionalInt awaitedPort,
    List<Vip> vips,
    List<Vip> takes,
    List<Peers> peers,
    List<Keep> keeps,
    List<Integer> healthPorts,
    List<Vrrp> vrrp,
    boolean detectsPartialFailures,
    Map<IpAddress, List<IpAddress>> unaware) {
  public NodeConfig {
    unaware = Map.copyOf(unaware);
    vips = List.copyOf(vips);
    takes = List.copyOf(takes);
    peers = List.copyOf(peers);
    keeps = List.copyOf(keeps);
    healthPorts = List.copyOf(healthPorts);
    vrrp = List.copyOf(vrrp);
  }

  /**
   * What every configuration has, whichever program moves the addresses.
   *
   * @param node empty text if the first line is not ours
   * @param generation rises with each change; the agent reports the one that it runs
   * @param takeoverMillis time until another node certainly has the addresses of a dead one; it is
   *     written in tenths of a second, rounded up
   * @param lifetimeSeconds for which the addresses outlast Mainstay's processes. They stay with 0,
   *     and with {@link #FOREVER}
   */
  public record Head(
      String endpoint,
      String node,
      long generation,
      int takeoverMillis,
      Ports ports,
      int lifetimeSeconds) {
    /** The lifetime while a kubelet needs a virtual IP to start its pods. */
    public static final int FOREVER = Integer.MAX_VALUE;
  }

  /**
   * The ports of the virtual IPs.
   *
   * @param client that clients use; 0 in the configuration of an older operator
   * @param api of the API servers, which also answer on a virtual IP; 0 likewise
   * @param redirected that leads to the load balancers; empty if they have the clients' port
   * @param closed the families in which only the redirect and the node itself may reach the load
   *     balancers' own port
   */
  public record Ports(int client, int api, OptionalInt redirected, Set<Family> closed) {
    public Ports {
      closed = Set.copyOf(closed);
    }

    public Ports(int client, int api, OptionalInt redirected) {
      this(client, api, redirected, Set.of());
    }
  }

  /** {@code network}: whose kube-vip moves the address; empty with keepalived. */
  public record Vip(IpAddress address, String nic, OptionalInt network) {
    /**
     * Whether the nodes announce the address by BGP. Then it is on the loopback interface of every
     * node, and nobody asks for it by ARP.
     */
    public boolean routed() {
      return nic.equals("lo");
    }
  }

  /** {@code source} is this node's own address, and {@code others} are those of the other nodes. */
  public record Peers(IpAddress address, IpAddress source, List<IpAddress> others) {
    public Peers {
      others = List.copyOf(others);
    }
  }

  /** {@code source}: this node's own address on that interface. */
  public record Keep(IpAddress address, String nic, IpAddress source) {}

  /**
   * One VRRP instance of keepalived.
   *
   * @param label by which the agent finds an address that was left behind; may be empty text
   * @param preemptDelaySeconds empty if the node takes the address from no other node
   * @param source this node's own address on the interface
   * @param peers source addresses of the other nodes; empty on a single node
   * @param rises whether the agent may raise the priority while this node has the address
   */
  public record Vrrp(
      IpAddress address,
      String nic,
      String label,
      int routerId,
      int priority,
      OptionalInt preemptDelaySeconds,
      int intervalMillis,
      IpAddress source,
      List<IpAddress> peers,
      boolean rises) {
    /** 255 is reserved for the address owner (RFC 5798). */
    public static final int TOP_PRIORITY = 254;

    /** Above every standby node, and below the target of a switchover. */
    public static final int RAISED_PRIORITY = TOP_PRIORITY - 1;

    public Vrrp {
      peers = List.copyOf(peers);
    }

    /** An instance that keeps its priority. */
    public Vrrp(
        IpAddress address,
        String nic,
        String label,
        int routerId,
        int priority,
        OptionalInt preemptDelaySeconds,
        int intervalMillis,
        IpAddress source,
        List<IpAddress> peers) {
      this(
          address,
          nic,
          label,
          routerId,
          priority,
          preemptDelaySeconds,
          intervalMillis,
          source,
          peers,
          false);
    }

    /** The same for a node that {@link #rises}. As a standby it stays below a holder that has. */
    public Vrrp rising() {
      int standby = Math.min(priority, RAISED_PRIORITY - 1);
      return new Vrrp(
          address,
          nic,
          label,
          routerId,
          standby,
          preemptDelaySeconds,
          intervalMillis,
          source,
          peers,
          true);
    }

    /**
     * Whether this is the highest priority that the operator gives to a node without the address.
     */
    public boolean isFirst() {
      return priority >= (rises ? RAISED_PRIORITY - 1 : TOP_PRIORITY);
    }

    /** Of two nodes, neither has a majority that could say which one is broken. */
    public boolean hasWitnesses() {
      return peers.size() >= 2;
    }

    private Vrrp withPeers(List<IpAddress> more) {
      List<IpAddress> all = Stream.concat(peers.stream(), more.stream()).distinct().toList();
      return new Vrrp(
          address,
          nic,
          label,
          routerId,
          priority,
          preemptDelaySeconds,
          intervalMillis,
          source,
          all,
          rises);
    }
  }

  /** A configuration with which keepalived moves the addresses. */
  public static NodeConfig ofVrrp(
      Head head, List<Integer> healthPorts, List<Vrrp> vrrp, boolean detectsPartialFailures) {
    List<Vip> vips =
        vrrp.stream().map(v -> new Vip(v.address(), v.nic(), OptionalInt.empty())).toList();
    return new NodeConfig(
        head,
        OptionalInt.empty(),
        vips,
        List.of(),
        List.of(),
        List.of(),
        healthPorts,
        vrrp,
        detectsPartialFailures,
        Map.of());
  }

  /** A configuration with which another program moves them, and the agent only watches. */
  public static NodeConfig ofNetworks(
      Head head, List<Vip> vips, List<Peers> peers, List<Keep> keeps) {
    return new NodeConfig(
        head,
        OptionalInt.empty(),
        vips,
        List.of(),
        peers,
        keeps,
        List.of(),
        List.of(),
        false,
        Map.of());
  }

  /**
   * Accepts every text, because operator and agent may be of different versions. Unknown lines are
   * ignored, and so are lines without a readable virtual IP. Any other value that is missing or
   * damaged is 0, empty, or the address 0.0.0.0.
   */
  public static NodeConfig read(String text) {
    return NodeConfigReader.read(text);
  }

  /** Throws IllegalArgumentException if the values cannot form a correct configuration. */
  public String text() {
    return NodeConfigWriter.write(this);
  }

  /**
   * The same with the generation of a stored text, if only that differs. The agent would apply a
   * new one without a reason.
   */
  public NodeConfig replacing(String stored) {
    long old = read(stored).head.generation;
    var kept =
        new Head(
            head.endpoint, head.node, old, head.takeoverMillis, head.ports, head.lifetimeSeconds);
    var same =
        new NodeConfig(
            kept,
            awaitedPort,
            vips,
            takes,
            peers,
            keeps,
            healthPorts,
            vrrp,
            detectsPartialFailures,
            unaware);
    return same.text().equals(stored) ? same : this;
  }

  public NodeConfig awaiting(int port) {
    return new NodeConfig(
        head,
        OptionalInt.of(port),
        vips,
        takes,
        peers,
        keeps,
        healthPorts,
        vrrp,
        detectsPartialFailures,
        unaware);
  }

  /**
   * The same with these {@link #unaware} nodes. They are peers too, in case they know this node.
   */
  public NodeConfig withUnaware(Function<Vrrp, List<IpAddress>> sources) {
    Map<IpAddress, List<IpAddress>> all = new HashMap<>();
    vrrp.forEach(instance -> all.put(instance.address(), sources.apply(instance)));
    List<Vrrp> extended =
        vrrp.stream()
            .map(one -> one.withPeers(all.getOrDefault(one.address(), List.of())))
            .toList();
    all.values().removeIf(List::isEmpty);
    return new NodeConfig(
        head,
        awaitedPort,
        vips,
        takes,
        peers,
        keeps,
        healthPorts,
        extended,
        detectsPartialFailures,
        all);
  }

  /** The same for keepalived with these ports, and only those virtual IPs that are among these. */
  public NodeConfig limitedTo(Ports ports, Collection<IpAddress> addresses) {
    return new NodeConfig(
        new Head(
            head.endpoint,
            head.node,
            head.generation,
            head.takeoverMillis,
            ports,
            head.lifetimeSeconds),
        awaitedPort,
        vips.stream().filter(vip -> addresses.contains(vip.address())).toList(),
        takes,
        peers,
        keeps,
        healthPorts,
        vrrp.stream().filter(instance -> addresses.contains(instance.address())).toList(),
        detectsPartialFailures,
        unaware);
  }

  public List<IpAddress> unaware(IpAddress address) {
    return unaware.getOrDefault(address, List.of());
  }

  public boolean has(IpAddress address) {
    return vips.stream().anyMatch(vip -> vip.address().equals(address));
  }

  public boolean keeps(IpAddress address) {
    return keeps.stream().anyMatch(keep -> keep.address().equals(address));
  }

  public boolean keepsAny() {
    return !keeps.isEmpty();
  }

  /** Whether the node may take an address from a holder that works. */
  public boolean preempts() {
    return !takes.isEmpty() || vrrp.stream().anyMatch(v -> v.preemptDelaySeconds().isPresent());
  }

  public boolean mayDemote(Vrrp instance) {
    return detectsPartialFailures && instance.hasWitnesses();
  }

  /** Whether keepalived moves the virtual IPs. */
  public boolean runsVrrp() {
    return !vrrp.isEmpty();
  }

  public Optional<Vrrp> vrrp(IpAddress address) {
    return vrrp.stream().filter(instance -> instance.address().equals(address)).findFirst();
  }
}
