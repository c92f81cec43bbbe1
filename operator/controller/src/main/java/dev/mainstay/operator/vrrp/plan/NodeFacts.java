package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Known facts about one selected node.
 *
 * @param name the Node's name, a DNS subdomain
 * @param addresses the Node's first InternalIP of each family; empty while it names none
 * @param cordoned whether its Node is unschedulable, which usually means that it will be drained
 *     soon
 * @param agent the last report of its agent; empty if it has never reported
 */
public record NodeFacts(
    String name, List<IpAddress> addresses, boolean cordoned, Optional<AgentFacts> agent) {

  public NodeFacts {
    addresses = List.copyOf(addresses);
  }

  /** The IPv4 InternalIP, else the IPv6 one; null if the Node names none. */
  public @Nullable IpAddress address() {
    return addresses.stream().min(Comparator.comparing(IpAddress::family)).orElse(null);
  }

  public Optional<IpAddress> address(Family family) {
    return addresses.stream().filter(address -> address.family() == family).findFirst();
  }

  /**
   * Network interfaces and listening TCP ports below 30000, as the node's own kernel gives them.
   */
  public record AgentFacts(List<Nic> interfaces, List<Integer> listening) {
    public AgentFacts {
      interfaces = List.copyOf(interfaces);
      listening = List.copyOf(listening);
    }
  }

  public Stream<Nic> interfaces() {
    return agent.stream().flatMap(facts -> facts.interfaces().stream());
  }

  /**
   * A network interface.
   *
   * @param addresses virtual IPs are among them, as host prefixes
   * @param unstable those of its IPv6 addresses that are temporary, tentative, deprecated or
   *     duplicates
   */
  public record Nic(String name, List<IpPrefix> addresses, List<IpAddress> unstable) {
    /** Names that can be written into a configuration. The kernel also allows other names. */
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,14}");

    public Nic {
      addresses = List.copyOf(addresses);
      unstable = List.copyOf(unstable);
    }

    /** Whether its name can be written into a configuration. */
    boolean usable() {
      return NAME.matcher(name).matches();
    }

    /** Whether this is one of its addresses, with any prefix length. */
    public boolean has(@Nullable IpAddress address) {
      return addresses.stream().anyMatch(cidr -> cidr.address().equals(address));
    }

    /** Whether the node can send from this address, and will keep it. */
    public boolean hasStable(IpAddress address) {
      return has(address) && !unstable.contains(address);
    }

    /** Its IPv6 addresses that other networks could reach, stable or not. */
    public List<IpPrefix> ipv6() {
      return addresses.stream()
          .filter(cidr -> cidr.address().family() == Family.IPV6)
          .filter(
              cidr ->
                  !cidr.address().inet().isLinkLocalAddress()
                      && !cidr.address().inet().isLoopbackAddress())
          .toList();
    }

    /**
     * Prefix length of the interface's smallest subnet that contains the address; empty if there is
     * none.
     */
    OptionalInt prefixOf(IpAddress address) {
      return addresses.stream()
          .filter(cidr -> !cidr.isHost() && cidr.contains(address))
          .mapToInt(IpPrefix::length)
          .max();
    }
  }
}
