package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.time.Duration;
import java.util.List;

/**
 * The side of a cluster's bridge that belongs to the machine that runs Docker.
 *
 * <p>The lab sets all IPv6 addresses itself. Docker cannot add IPv6 to a network that exists, and
 * for a new network with IPv6 it turns on forwarding on the whole machine, which then ignores
 * router advertisements.
 */
final class HostBridge {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  /** Docker names a bridge after this many characters of the network's ID. */
  private static final int ID_LENGTH = 12;

  private HostBridge() {}

  /**
   * Gives the bridge the subnet's first IPv6 address, which is removed with the network. A
   * container does it, because the caller need not be root.
   */
  static void addIpv6(String cluster, Subnet subnet) {
    var docker = LabDocker.client();
    String network =
        docker
            .inspectNetworkCmd()
            .withNetworkId(NodeContainers.networkName(cluster))
            .exec()
            .getId();
    String bridge = "br-" + network.substring(0, ID_LENGTH);
    String address = subnet.address(Family.IPV6, 1) + "/64";
    String id =
        docker
            .createContainerCmd(LabDocker.NODE_IMAGE)
            .withEntrypoint("sleep", "60")
            .withLabels(NodeContainers.ownerLabels(cluster, true))
            .withHostConfig(
                HostConfig.newHostConfig().withNetworkMode("host").withCapAdd(Capability.NET_ADMIN))
            .exec()
            .getId();
    try {
      docker.startContainerCmd(id).exec();
      LabDocker.exec(
              id, LIMIT, List.of("ip", "address", "replace", address, "dev", bridge, "nodad"))
          .orThrow(
              "adding %s to %s, which needs net.ipv6.conf.default.disable_ipv6=0 on this machine"
                  .formatted(address, bridge));
    } finally {
      LabDocker.remove(id);
    }
  }
}
