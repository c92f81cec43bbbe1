package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Reads the kernel's table of IPv6 neighbours. Unlike the ARP table it has no file in /proc, so the
 * program ip is asked. That needs no capability.
 */
final class Neighbours {
  /** An entry that is FAILED or INCOMPLETE has no such field. */
  private static final Pattern HARDWARE_ADDRESS = Pattern.compile(" lladdr (\\S+)");

  private Neighbours() {}

  /** Empty if no neighbour has answered for the address, or if the table cannot be read. */
  static Optional<String> hardwareAddress(IpAddress address) {
    try {
      Process ip =
          new ProcessBuilder("ip", "-6", "neigh", "show", "to", address.toString()).start();
      try {
        return ip.waitFor(2, TimeUnit.SECONDS)
            ? hardwareAddress(
                new String(ip.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
            : Optional.empty();
      } finally {
        ip.destroyForcibly();
      }
    } catch (IOException e) {
      return Optional.empty(); // without the table only the connection attempt counts
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  static Optional<String> hardwareAddress(String entries) {
    return HARDWARE_ADDRESS.matcher(entries).results().map(found -> found.group(1)).findFirst();
  }
}
