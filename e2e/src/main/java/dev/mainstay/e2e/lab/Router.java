package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A machine outside the cluster that learns by BGP which nodes have a virtual IP, and spreads the
 * connections over them. It runs BIRD from Debian.
 *
 * <p>Clients use the router's own address, which leads to the virtual IP. So the host needs no
 * route. The router is removed with the cluster at the latest.
 */
public final class Router implements AutoCloseable {
  /** Number of the router's autonomous system. */
  public static final long ASN = 64513;

  private static final Duration SHORT = Duration.ofSeconds(10);

  private final String address;
  private final String virtualIp;
  private final String containerId;

  private Router(String address, String virtualIp, String containerId) {
    this.address = address;
    this.virtualIp = virtualIp;
    this.containerId = containerId;
  }

  /** {@code nodesAsn}: autonomous system of the nodes. */
  static Router start(
      String cluster,
      String address,
      String virtualIp,
      int port,
      long nodesAsn,
      List<LabNode> nodes) {
    String id = NodeContainers.createRouter(cluster, address);
    LabDocker.client().startContainerCmd(id).exec();
    var router = new Router(address, virtualIp, id);
    LabDocker.write(id, "/etc/bird.conf", configuration(address, nodesAsn, nodes));
    router.run(
        """
        ip route add unreachable %1$s metric 4000
        nft 'add table ip clients
          add chain ip clients to { type nat hook prerouting priority -100; }
          add chain ip clients from { type nat hook postrouting priority 100; }
          add rule ip clients to tcp dport %2$d dnat to %1$s
          add rule ip clients from ip daddr %1$s masquerade'
        bird -c /etc/bird.conf -s /run/bird.ctl
        """
            .formatted(virtualIp, port));
    // If no node has the address, packets to it must not leave the lab.
    for (LabNode node : nodes) {
      LabDocker.exec(
              node.containerId(),
              SHORT,
              List.of("ip", "route", "replace", virtualIp, "via", address))
          .orThrow("route to the router on " + node.name());
    }
    return router;
  }

  private static String configuration(String address, long nodesAsn, List<LabNode> nodes) {
    String sessions =
        nodes.stream()
            .map(
                node ->
                    "protocol bgp from node { neighbor %s as %d; }\n"
                        .formatted(node.address(), nodesAsn))
            .collect(Collectors.joining());
    return """
        log "/var/log/bird.log" all;
        router id %s;
        protocol device { }
        protocol kernel { merge paths yes; ipv4 { import none; export all; }; }
        template bgp node {
          local %s as %d;
          passive yes;
          # By default, a node that has died several times is refused for five minutes.
          error wait time 1, 5;
          ipv4 { import all; export none; };
        }
        """
            .formatted(address, address, ASN)
        + sessions;
  }

  /** Address that clients use. */
  public String address() {
    return address;
  }

  /** Whether the router sends clients of the virtual IP to this node, among others. */
  public boolean uses(LabNode node) {
    return run("ip route show " + virtualIp).contains("via " + node.address() + " ");
  }

  private String run(String script) {
    return LabDocker.exec(containerId, SHORT, List.of("sh", "-ec", script)).orThrow(script);
  }

  /** Removes the router. The nodes keep their route to it. */
  @Override
  public void close() {
    LabDocker.remove(containerId);
  }
}
