package dev.mainstay.operator.etcd.quorum;

import java.util.List;

/**
 * A node as the Kubernetes API shows it. It is the second witness besides our own probe.
 *
 * @param address the InternalIP, without brackets; the IPv4 one if the node has both
 * @param ready false only if the API server currently says that the node is not ready
 * @param zone the label {@code topology.kubernetes.io/zone}; empty if the node has none
 * @param addresses all addresses of the node, including {@code address} and host names
 * @param cordoned whether the node takes no new pods
 */
public record NodeFact(
    String name,
    String address,
    boolean ready,
    String zone,
    List<String> addresses,
    boolean cordoned) {
  public NodeFact {
    addresses = List.copyOf(addresses);
  }
}
