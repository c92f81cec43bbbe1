package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.AddressText;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the network interfaces from the kernel, without starting a process. */
final class Links {
  private static final HexFormat MAC = HexFormat.ofDelimiter(":");

  private Links() {}

  /** Interfaces that have an address, in the order of their numbers. */
  static List<Link> read() {
    List<Link> links = new ArrayList<>();
    for (NetworkInterface nic : interfaces()) {
      List<String> addresses = addresses(nic);
      if (!addresses.isEmpty()) {
        try {
          links.add(new Link(nic.getName(), nic.isUp(), nic.isLoopback(), mac(nic), addresses));
        } catch (SocketException e) {
          // The interface was removed in the meantime.
        }
      }
    }
    return links;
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
  private static List<String> addresses(NetworkInterface nic) {
    List<String> texts = new ArrayList<>();
    for (var address : nic.getInterfaceAddresses().reversed()) {
      InetAddress ip = address.getAddress();
      if (!(ip instanceof Inet6Address && ip.isLinkLocalAddress())) {
        texts.add(AddressText.of(ip) + "/" + address.getNetworkPrefixLength());
      }
    }
    return texts;
  }

  private static @Nullable String mac(NetworkInterface nic) throws SocketException {
    byte[] mac = nic.getHardwareAddress();
    return mac == null || mac.length != 6 ? null : MAC.formatHex(mac);
  }
}
