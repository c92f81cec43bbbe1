package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.ContainerNetwork;
import java.time.Duration;
import java.util.List;

/**
 * A second network for all nodes. Each node gets an additional interface. The last byte of its
 * address is the same as in the first network. The network is removed with the cluster at the
 * latest.
 */
public final class SecondNetwork implements AutoCloseable {
  private final String name;
  private final Subnet subnet;
  private final List<LabNode> nodes;

  private SecondNetwork(String name, Subnet subnet, List<LabNode> nodes) {
    this.name = name;
    this.subnet = subnet;
    this.nodes = nodes;
  }

  static SecondNetwork connect(String cluster, List<LabNode> nodes) {
    // Docker takes the default route from the first network in alphabetical order.
    String name = NodeContainers.networkName(cluster) + "-second";
    Subnet subnet = NodeContainers.createNetwork(name, cluster, Subnet.parse("172.31.0.0/24"));
    var second = new SecondNetwork(name, subnet, nodes);
    for (LabNode node : nodes) {
      LabDocker.client()
          .connectToNetworkCmd()
          .withNetworkId(name)
          .withContainerId(node.containerId())
          .withContainerNetwork(
              new ContainerNetwork()
                  .withIpamConfig(
                      new ContainerNetwork.Ipam().withIpv4Address(second.address(node))))
          .exec();
    }
    return second;
  }

  /** Returns the node's address in this network. */
  public String address(LabNode node) {
    return subnet.address(lastByte(node));
  }

  /** Returns the name of the node's interface in this network. Docker chooses it. */
  public String interfaceOf(LabNode node) {
    List<String> command =
        List.of("sh", "-c", "ip -4 -o addr show to %s | awk '{print $2}'".formatted(address(node)));
    return LabDocker.exec(node.containerId(), Duration.ofSeconds(5), command)
        .orThrow("finding the interface with " + address(node))
        .strip();
  }

  public String gateway() {
    return subnet.address(1);
  }

  /** Returns a free address in this network. */
  public String virtualIp() {
    return subnet.address(100);
  }

  /** Disconnects the nodes and removes the network. */
  @Override
  public void close() {
    for (LabNode node : nodes) {
      LabDocker.client()
          .disconnectFromNetworkCmd()
          .withNetworkId(name)
          .withContainerId(node.containerId())
          .withForce(true)
          .exec();
    }
    LabDocker.client().removeNetworkCmd(name).exec();
  }

  private static int lastByte(LabNode node) {
    return Integer.parseInt(node.address().substring(node.address().lastIndexOf('.') + 1));
  }
}
