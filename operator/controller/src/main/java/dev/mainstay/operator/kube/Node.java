package dev.mainstay.operator.kube;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a Node that the operator uses. A whole Node takes about 50 KiB, mostly names of
 * images, and a cluster may have thousands. This record takes less than 1 KiB.
 *
 * @param internalIps the first InternalIP of each family, in the order of the Node
 * @param addresses all addresses, including host names
 * @param cordoned whether the node takes no new pods
 * @param ready whether the condition Ready is True; false if it is Unknown or missing
 * @param networkUnavailable whether the condition of this name is True
 * @param awaitsPodNetwork whether Ready is False only because the node has no pod network
 * @param underPressure whether it lacks disk space or process ids, so that it admits only critical
 *     pods
 */
public record Node(
    String name,
    Map<String, String> labels,
    List<IpAddress> internalIps,
    List<String> addresses,
    List<IpPrefix> podCidrs,
    boolean cordoned,
    boolean ready,
    boolean networkUnavailable,
    boolean awaitsPodNetwork,
    boolean underPressure) {
  private static final String ZONE = "topology.kubernetes.io/zone";

  public Node {
    labels = Map.copyOf(labels);
    internalIps = List.copyOf(internalIps);
    addresses = List.copyOf(addresses);
    podCidrs = List.copyOf(podCidrs);
  }

  public Node(
      String name,
      Map<String, String> labels,
      List<IpAddress> internalIps,
      List<String> addresses,
      List<IpPrefix> podCidrs,
      boolean cordoned,
      boolean ready,
      boolean networkUnavailable) {
    this(
        name,
        labels,
        internalIps,
        addresses,
        podCidrs,
        cordoned,
        ready,
        networkUnavailable,
        false,
        false);
  }

  /** Whether the kubelet runs pods in the host's network, which all of Mainstay's pods use. */
  public boolean runsHostPods() {
    return ready || awaitsPodNetwork;
  }

  /** The address on which Mainstay reaches the node: its IPv4 InternalIP, else the IPv6 one. */
  public Optional<IpAddress> internalIp() {
    return preferred(internalIps);
  }

  public Optional<IpAddress> internalIp(Family family) {
    return internalIps.stream().filter(address -> address.family() == family).findFirst();
  }

  /**
   * The node as a resource with these virtual IPs sees it. Without an IPv6 one, a node that has
   * only an IPv6 InternalIP has none, so that it is neither backend nor candidate.
   */
  public Node serving(Collection<IpAddress> virtualIps) {
    boolean reachable =
        internalIp(Family.IPV4).isPresent()
            || virtualIps.stream().anyMatch(address -> address.family() == Family.IPV6);
    return new Node(
        name,
        labels,
        reachable ? internalIps : List.of(),
        addresses,
        podCidrs,
        cordoned,
        ready,
        networkUnavailable,
        awaitsPodNetwork,
        underPressure);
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
    return IpAddress.parseAll(addresses).contains(address);
  }

  /** Of the addresses of a pod's node, the one that {@link #internalIp()} gives. */
  public static Optional<IpAddress> hostAddress(List<String> hostIps, @Nullable String hostIp) {
    return preferred(IpAddress.parseAll(hostIps))
        .or(() -> Optional.ofNullable(hostIp).flatMap(IpAddress::parse));
  }

  /** IPv4 comes first, so that nothing changes when a node gets an IPv6 address too. */
  private static Optional<IpAddress> preferred(List<IpAddress> addresses) {
    return addresses.stream().min(Comparator.comparing(IpAddress::family));
  }

  /** The value of the well-known zone label; empty if the node has none. */
  public String zone() {
    return labels.getOrDefault(ZONE, "");
  }
}
