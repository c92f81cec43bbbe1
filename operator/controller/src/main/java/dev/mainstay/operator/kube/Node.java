package dev.mainstay.operator.kube;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a Node that the operator uses. A whole Node takes about 50 KiB, mostly names of
 * images, and a cluster may have thousands. This record takes less than 1 KiB.
 *
 * @param internalIp the first InternalIP that is an IPv4 address
 * @param addresses all addresses, including host names
 * @param cordoned whether the node takes no new pods
 * @param ready whether the condition Ready is True; false if it is Unknown or missing
 */
public record Node(
    String name,
    Map<String, String> labels,
    Optional<IpAddress> internalIp,
    List<String> addresses,
    List<IpPrefix> podCidrs,
    boolean cordoned,
    boolean ready) {
  private static final String ZONE = "topology.kubernetes.io/zone";

  public Node {
    labels = Map.copyOf(labels);
    addresses = List.copyOf(addresses);
    podCidrs = List.copyOf(podCidrs);
  }

  /**
   * Whether a node selector matches this node: the node has every label with the given value. An
   * empty selector means the default, which is every control-plane node.
   */
  public boolean matches(Map<String, String> selector) {
    return selector.isEmpty()
        ? labels.containsKey(Labels.CONTROL_PLANE)
        : labels.entrySet().containsAll(selector.entrySet());
  }

  public static String selectorText(Map<String, String> selector) {
    return selector.isEmpty() ? "{" + Labels.CONTROL_PLANE + "}" : selector.toString();
  }

  /** Whether {@code status.addresses} has this address, of any type. */
  public boolean lists(IpAddress address) {
    return addresses.contains(address.toString());
  }

  /** In a dual-stack cluster the first address may be IPv6, but the nodes are known by IPv4. */
  public static Optional<IpAddress> hostAddress(List<String> hostIps, @Nullable String hostIp) {
    return IpAddress.parseAll(hostIps).stream()
        .filter(address -> address.family() == Family.IPV4)
        .findFirst()
        .or(() -> Optional.ofNullable(hostIp).flatMap(IpAddress::parse));
  }

  /** The value of the well-known zone label; empty if the node has none. */
  public String zone() {
    return labels.getOrDefault(ZONE, "");
  }
}
