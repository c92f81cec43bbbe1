package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.time.Duration;
import java.util.stream.Stream;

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

  /** Gives the bridge the subnet's first IPv6 address. */
  static void addIpv6(String cluster, Subnet subnet) {
    String address = subnet.address(Family.IPV6, 1) + "/64";
    add(cluster, address, "nodad")
        .orThrow(
            "adding %s to the lab's bridge, which needs net.ipv6.conf.default.disable_ipv6=0 on this machine"
                .formatted(address));
  }

  /**
   * Gives the bridge an address, which is removed with the network. A container does it, because
   * the caller need not be root.
   */
  static ExecResult add(String cluster, String address, String... flags) {
    var docker = LabDocker.client();
    String network =
        docker
            .inspectNetworkCmd()
            .withNetworkId(NodeContainers.networkName(cluster))
            .exec()
            .getId();
    String bridge = "br-" + network.substring(0, ID_LENGTH);
    var command = Stream.of("ip", "address", "replace", address, "dev", bridge);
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
      return LabDocker.exec(id, LIMIT, Stream.concat(command, Stream.of(flags)).toList());
    } finally {
      LabDocker.remove(id);
    }
  }
}
