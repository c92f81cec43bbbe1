package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the network interfaces from the kernel, without starting a process. */
final class Links {
  private static final HexFormat MAC = HexFormat.ofDelimiter(":");

  private Links() {}

  /** Interfaces that have an address, in the order of their numbers. */
  static List<Link> read() {
    List<Link> links = new ArrayList<>();
    for (NetworkInterface nic : interfaces()) {
      List<IpPrefix> addresses = addresses(nic);
      if (!addresses.isEmpty()) {
        try {
          links.add(new Link(nic.getName(), nic.isUp(), nic.isLoopback(), mac(nic), addresses));
        } catch (SocketException e) {
          // The interface was removed in the meantime.
        }
      }
    }
    // After the addresses, so that a new one is never seen without its flags.
    String list = RunFolder.read(Path.of("/proc/net/if_inet6"));
    return links.stream().map(new Ipv6Flags(list == null ? "" : list)::addTo).toList();
  }

  private static List<NetworkInterface> interfaces() {
    try {
      List<NetworkInterface> all = Collections.list(NetworkInterface.getNetworkInterfaces());
      all.sort(Comparator.comparingInt(NetworkInterface::getIndex));
      return all;
    } catch (SocketException e) {
      return List.of();
    }
  }

  /** The JDK lists the addresses in the reverse order of the kernel. */
  private static List<IpPrefix> addresses(NetworkInterface nic) {
    return nic.getInterfaceAddresses().reversed().stream()
        .flatMap(one -> prefix(one.getAddress(), one.getNetworkPrefixLength()).stream())
        .toList();
  }

  /** Empty for IPv6 addresses that no node or virtual IP can have: link-local and mapped ones. */
  static Optional<IpPrefix> prefix(InetAddress ip, int length) {
    if (ip instanceof Inet6Address && ip.isLinkLocalAddress()) {
      return Optional.empty(); // first, because the interface of each pod has one
    }
    IpAddress address = IpAddress.of(ip.getAddress());
    boolean mapped = ip instanceof Inet6Address && address.family() == Family.IPV4;
    return mapped || length < 0 || length > address.family().bits()
        ? Optional.empty()
        : Optional.of(new IpPrefix(address, length));
  }

  private static @Nullable String mac(NetworkInterface nic) throws SocketException {
    byte[] mac = nic.getHardwareAddress();
    return mac == null || mac.length != 6 ? null : MAC.formatHex(mac);
  }
}
