package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;

/** Closes the sockets that the kernel keeps on a virtual IP after this node has lost it. */
record StaleSockets(EndpointAgentContext machine) {
  /** Their own address is the virtual IP, so no segment of the new holder can reach them. */
  void closeLocalClients(IpAddress address, Ports ports) {
    close(
        address,
        "dst %s and ( dport = :%d or dport = :%d )"
            .formatted(host(address), ports.client(), ports.api()),
        "local clients");
  }

  /**
   * The kernel forwards no packet for which it finds a socket. So as long as these exist, the pods
   * of this node cannot answer the new holder.
   */
  void closeServers(IpAddress address, Ports ports) {
    close(
        address,
        "( sport = :%d or sport = :%d or sport = :%d )"
            .formatted(ports.client(), ports.api(), machine.slot().redirectTarget()),
        "other clients");
  }

  /** Without brackets, ss takes the last group of an IPv6 address for a port. */
  private static String host(IpAddress address) {
    return address.family() == Family.IPV4 ? address.toString() : "[" + address + "]";
  }

  private void close(IpAddress address, String filter, String whose) {
    // ss prints each socket, and many thousands of lines would not fit into the heap.
    String count =
        machine
            .node()
            .run(
                "sh",
                "-c",
                "ss -K -H -t -n state connected \"$0\" | wc -l",
                "src %s and %s".formatted(host(address), filter))
            .text()
            .strip();
    if (!count.equals("0")) {
      machine.log(
          "%s has left this node; closed connections of %s: %s".formatted(address, whose, count));
    }
  }
}
