package dev.mainstay.operator.protocol.pool;

import static dev.mainstay.operator.protocol.lines.Lines.pair;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the agent of a pool shows on {@code /status}. It answers 503 there if its last round is
 * older than five seconds.
 *
 * @param configHash {@code ConfigHash} of the text that is in force, also in keepalived; empty text
 *     if there is none
 * @param problem why this node cannot hold addresses, or has not taken the newest text, with the
 *     remedy; empty text if all is well
 * @param ipvs whether kube-proxy runs in IPVS mode here
 * @param interfaces without the addresses that the node holds for this pool
 * @param addresses those that are in use, on this node, or on a foreign machine
 * @param unreachable the peers that answer ARP or send packets, but answer no TCP handshake
 */
public record PoolReport(
    String node,
    String configHash,
    String problem,
    boolean ipvs,
    List<Nic> interfaces,
    List<Address> addresses,
    List<String> unreachable) {
  /** The beginning of the problem of a node that runs, but receives nothing from its peers. */
  public static final String PARTIAL_FAILURE = "it has a partial network failure: ";

  /** The operator adds this query to its requests, with the hash of the stored configuration. */
  public static final String CONFIG_QUERY = "config=";

  private static final String FIRST_LINE = "mainstay-pool-report 1";

  public PoolReport {
    interfaces = List.copyOf(interfaces);
    addresses = List.copyOf(addresses);
    unreachable = List.copyOf(unreachable);
  }

  /** Without unreachable peers. */
  public PoolReport(
      String node,
      String configHash,
      String problem,
      boolean ipvs,
      List<Nic> interfaces,
      List<Address> addresses) {
    this(node, configHash, problem, ipvs, interfaces, addresses, List.of());
  }

  /**
   * A network interface that is up.
   *
   * @param unstable those of its IPv6 addresses from which the node must not send VRRP
   */
  public record Nic(String name, List<IpPrefix> addresses, List<IpAddress> unstable) {
    public Nic {
      addresses = List.copyOf(addresses);
      unstable = List.copyOf(unstable);
    }
  }

  /**
   * {@code detail}: for {@link State#FOREIGN} the machine's hardware address. For {@link
   * State#HOLDS} why the node serves it badly, with the remedy. Otherwise empty.
   */
  public record Address(IpAddress address, State state, String detail) {}

  /** What a node does for an address. */
  public enum State {
    /** The kernel has it. */
    HOLDS,
    /** The node would take it over. */
    BACKUP,
    /** Its Service has the policy Local, and no ready pod here. */
    NO_POD,
    /** kube-proxy says that it does not work, or its rules are missing. */
    PROXY_UNHEALTHY,
    /** A machine that is no node of the pool answers for it. */
    FOREIGN,
    /** Anything else: the node is joining or leaving, has no link, or is still checking. */
    WAITING
  }

  public Optional<Address> address(IpAddress address) {
    return addresses.stream().filter(entry -> entry.address().equals(address)).findFirst();
  }

  /** Throws IllegalArgumentException if the text is no report. */
  public static PoolReport read(String text) {
    List<Lines.Line> lines = Lines.read(FIRST_LINE, text);
    Lines.Line node = Lines.only(lines, "node");
    return new PoolReport(
        node.text("name"),
        node.text("config"),
        node.text("problem"),
        node.text("ipvs").equals("true"),
        Lines.of(lines, "interface").map(PoolReport::nic).toList(),
        Lines.of(lines, "address")
            .map(l -> new Address(l.address("ip"), state(l.text("state")), l.text("detail")))
            .toList(),
        node.list("unreachable", name -> name));
  }

  private static Nic nic(Lines.Line line) {
    return new Nic(
        line.text("name"),
        IpPrefix.parseAll(line.list("addresses", a -> a)),
        line.list("unstable", IpAddress::of));
  }

  private static State state(String name) {
    return Stream.of(State.values())
        .filter(state -> state.name().equals(name))
        .findFirst()
        .orElse(State.WAITING);
  }

  public String text() {
    var text = new StringBuilder("node");
    text.append(pair("name", node)).append(pair("config", configHash));
    text.append(pair("unreachable", unreachable));
    text.append(pair("ipvs", ipvs)).append(pair("problem", problem)).append('\n');
    for (Nic nic : interfaces) {
      text.append("interface").append(pair("name", nic.name()));
      text.append(pair("addresses", nic.addresses()))
          .append(pair("unstable", nic.unstable()))
          .append('\n');
    }
    for (Address entry : addresses) {
      text.append("address").append(pair("ip", entry.address()));
      text.append(pair("state", entry.state())).append(pair("detail", entry.detail())).append('\n');
    }
    return Lines.text(FIRST_LINE, text);
  }
}
