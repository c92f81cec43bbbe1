package dev.mainstay.e2e.lab;

/**
 * A /16 as a second subnet on a cluster's bridge, for more addresses than its /24 has. It is part
 * of the range that RFC 2544 reserves for benchmarks.
 */
public final class WideSubnet {
  /** The first two bytes. The nodes and this machine have the third byte 0. */
  public static final String PREFIX = "198.19";

  private WideSubnet() {}

  /** Gives each node and this machine an address in it. A node loses it with its power. */
  public static void addTo(KubeadmCluster cluster) {
    HostBridge.add(cluster.name(), PREFIX + ".0.1/16").orThrow("adding a /16 to the lab's bridge");
    for (LabNode node : cluster.nodes()) {
      String address = "%s.0.%d/16".formatted(PREFIX, 2 + cluster.nodes().indexOf(node));
      cluster
          .exec(node, "ip", "address", "replace", address, "dev", "eth0")
          .orThrow("adding " + address + " to " + node.name());
    }
  }
}
