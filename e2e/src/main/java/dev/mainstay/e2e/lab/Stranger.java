package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.List;

/**
 * A machine on the nodes' network that does not belong to the cluster. It is removed with the
 * cluster at the latest.
 */
public final class Stranger implements AutoCloseable {
  private final String address;
  private final String containerId;

  private Stranger(String address, String containerId) {
    this.address = address;
    this.containerId = containerId;
  }

  static Stranger at(String cluster, String address) {
    String id = NodeContainers.createStranger(cluster, address);
    LabDocker.client().startContainerCmd(id).exec();
    if (Family.of(address) == Family.IPV6) {
      // With nodad the machine also takes an address that a node has, as it would with IPv4.
      String script =
          """
          mount -o remount,bind,rw /proc/sys
          sysctl -qw net.ipv6.conf.all.disable_ipv6=0
          ip address add %s/64 dev eth0 nodad
          """
              .formatted(address);
      LabDocker.exec(id, Duration.ofSeconds(15), List.of("sh", "-ec", script))
          .orThrow("giving a stranger the address " + address);
    }
    return new Stranger(address, id);
  }

  /** Address of this machine. */
  public String address() {
    return address;
  }

  /** Sends an advertisement to a node {@code times} times, once per interval. */
  public void advertise(ForgedVrrp forged, LabNode to, int times) {
    Duration limit = forged.interval().multipliedBy(times).plusSeconds(10);
    LabDocker.execPlain(containerId, limit, forged.command(to.address(), times))
        .orThrow("sending VRRP to " + to.name());
  }

  /** Removes the machine. */
  @Override
  public void close() {
    LabDocker.remove(containerId);
  }
}
