package dev.mainstay.operator.protocol.pool;

import static dev.mainstay.operator.protocol.lines.Lines.pair;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator tells all nodes of a pool. Each agent makes its keepalived.conf from {@code
 * instances}. A Service whose address has one changes only {@code uses}, and keepalived does not
 * reload.
 *
 * @param intervalMillis between two VRRP advertisements
 * @param speakers nodes that may hold an address. Another node with a seat is only known as a peer:
 *     it is joining or leaving
 * @param instances one for each address in use, and a reserve of passive ones
 * @param uses the addresses that a Service has
 * @param ranges that belong to the pool, with or without instances. Only the operator uses them
 * @param detectsPartialFailures whether a node withdraws if it hears no peer
 */
public record PoolConfig(
    PoolSlot slot,
    int intervalMillis,
    List<String> speakers,
    List<Instance> instances,
    List<Use> uses,
    NodeStates nodeStates,
    AddressSet ranges,
    boolean detectsPartialFailures) {
  /** Its key in the pool's ConfigMap. */
  public static final String KEY = "pool.conf";

  private static final String FIRST_LINE = "mainstay-pool 1";

  public PoolConfig {
    speakers = List.copyOf(speakers);
    instances = List.copyOf(instances);
    uses = List.copyOf(uses);
  }

  /** Without states of nodes, and without ranges. */
  public PoolConfig(
      PoolSlot slot,
      int intervalMillis,
      List<String> speakers,
      List<Instance> instances,
      List<Use> uses) {
    this(slot, intervalMillis, speakers, instances, uses, NodeStates.NONE, AddressSet.EMPTY, true);
  }

  public PoolConfig with(NodeStates states) {
    return new PoolConfig(
        slot, intervalMillis, speakers, instances, uses, states, ranges, detectsPartialFailures);
  }

  /** The VRRP instance of one address. {@code seats}: in the order of the nodes' names. */
  public record Instance(IpAddress address, int routerId, List<PoolMember> seats) {
    public Instance {
      seats = List.copyOf(seats);
    }

    public Optional<PoolMember> seat(String node) {
      return seats.stream().filter(seat -> seat.node().equals(node)).findFirst();
    }
  }

  /**
   * The place of a node in one instance.
   *
   * @param source the node's own address on that interface, from which it sends VRRP
   * @param joining whether the node must not hold this address yet, although it is a speaker
   */
  public record PoolMember(String node, String nic, IpAddress source, boolean joining) {
    public PoolMember(String node, String nic, IpAddress source) {
      this(node, nic, source, false);
    }
  }

  /**
   * An address in use.
   *
   * @param ports of all its Services
   * @param healthPorts with {@code externalTrafficPolicy: Local}, the {@code healthCheckNodePort}
   *     of each Service; otherwise none
   */
  public record Use(IpAddress address, List<ServicePort> ports, List<Integer> healthPorts) {
    public Use {
      ports = List.copyOf(ports);
      healthPorts = List.copyOf(healthPorts);
    }
  }

  public Optional<Instance> instance(IpAddress address) {
    return instances.stream().filter(instance -> instance.address().equals(address)).findFirst();
  }

  public Optional<Use> use(IpAddress address) {
    return uses.stream().filter(use -> use.address().equals(address)).findFirst();
  }

  /** Throws IllegalArgumentException, with the cause, if the text is damaged. */
  public static PoolConfig read(String text) {
    List<Lines.Line> lines = Lines.read(FIRST_LINE, text);
    Map<IpAddress, List<PoolMember>> seats = new HashMap<>();
    for (Lines.Line line : Lines.of(lines, "seat").toList()) {
      seats
          .computeIfAbsent(line.address("address"), _ -> new ArrayList<>())
          .add(
              new PoolMember(
                  line.text("node"),
                  line.text("interface"),
                  line.address("source"),
                  line.text("joining").equals("true")));
    }
    Lines.Line pool = Lines.only(lines, "pool");
    return new PoolConfig(
        new PoolSlot(pool.number("slot")),
        pool.number("interval"),
        pool.list("speakers", name -> name),
        Lines.of(lines, "instance")
            .map(
                line ->
                    new Instance(
                        line.address("address"),
                        line.number("id"),
                        seats.getOrDefault(line.address("address"), List.of())))
            .toList(),
        Lines.of(lines, "use")
            .map(
                line ->
                    new Use(
                        line.address("address"),
                        line.list("ports", ServicePort::of),
                        line.list("health", Integer::valueOf)))
            .toList(),
        NodeStates.read(lines),
        AddressSet.read(pool.list("ranges", entry -> entry)),
        !pool.text("partial-failures").equals("ignore"));
  }

  public String text() {
    var text = new StringBuilder("pool");
    text.append(pair("slot", slot.number())).append(pair("interval", intervalMillis));
    text.append(pair("speakers", speakers)).append(pair("ranges", ranges.entries()));
    text.append(pair("partial-failures", detectsPartialFailures ? "" : "ignore")).append('\n');
    for (Use use : uses) {
      text.append("use").append(pair("address", use.address())).append(pair("ports", use.ports()));
      text.append(pair("health", use.healthPorts())).append('\n');
    }
    for (Instance instance : instances) {
      String address = pair("address", instance.address());
      text.append("instance").append(address).append(pair("id", instance.routerId())).append('\n');
      for (PoolMember seat : instance.seats()) {
        text.append("seat").append(address).append(pair("node", seat.node()));
        text.append(pair("interface", seat.nic())).append(pair("source", seat.source()));
        text.append(seat.joining() ? pair("joining", true) : "").append('\n');
      }
    }
    return Lines.text(FIRST_LINE, text.append(nodeStates.lines()));
  }
}
