package dev.mainstay.e2e.lab;

/**
 * One node of a lab cluster. It is a container that acts as a machine.
 *
 * @param name host name and Kubernetes node name, for example {@code cp-1}
 * @param address address in the cluster's first family; a restart does not change it
 * @param index 1 to 250, unique in the cluster; also the third byte of the node's pod network
 * @param controlPlane whether it runs etcd and an API server
 * @param containerId Docker's id
 */
public record LabNode(
    String name, String address, int index, boolean controlPlane, String containerId) {

  /**
   * Returns the node's address in this family. In an IPv4 cluster, the interface has the IPv6
   * address only after {@link KubeadmCluster#addIpv6}.
   */
  public String address(Family family) {
    if (family == Family.of(address)) {
      return address;
    }
    if (family == Family.IPV4) {
      throw new LabException("node " + name + " has no IPv4 address");
    }
    return Subnet.ipv6Of(address);
  }
}
