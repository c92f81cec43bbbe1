package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.kernel.Routing;
import dev.mainstay.operator.agent.kernel.Routing.Address;
import dev.mainstay.operator.agent.kernel.Routing.Device;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The network interfaces. They are read again only after the kernel has told of a change. Safe for
 * concurrent use.
 */
final class Links {
  /** Flags of IPv6 addresses: tentative or duplicate, and also temporary or deprecated. */
  private static final int UNUSABLE = 0x40 | 0x08;

  private static final int UNSTABLE = UNUSABLE | 0x01 | 0x20;

  /** A long list that changes while it is read can lack an address. */
  private static final int ATTEMPTS = 3;

  /** In case a kernel changes a flag silently. */
  private static final int KEEP_MILLIS = 30_000;

  private final Routing kernel = new Routing();
  private final LongSupplier millis;
  private List<Address> addresses = List.of();
  private List<Link> links = List.of();
  private long validUntil = Long.MIN_VALUE;

  Links(LongSupplier millis) {
    this.millis = millis;
  }

  /**
   * Interfaces that have an address, in the order of their numbers; none if the kernel does not
   * answer.
   */
  synchronized List<Link> read() {
    try {
      boolean stale = kernel.changed(addresses) || millis.getAsLong() >= validUntil;
      for (int i = 0; stale && i < ATTEMPTS; i++) {
        addresses = kernel.addresses();
        links = Link.withoutCopies(of(kernel.devices(), addresses));
        stale = kernel.changed(addresses);
        validUntil = stale ? Long.MIN_VALUE : millis.getAsLong() + KEEP_MILLIS;
      }
      return links;
    } catch (IOException e) {
      validUntil = Long.MIN_VALUE;
      return List.of();
    }
  }

  static List<Link> of(List<Device> devices, List<Address> addresses) {
    Map<Integer, List<Address>> byDevice =
        addresses.stream().collect(Collectors.groupingBy(Address::device));
    return devices.stream()
        .sorted(Comparator.comparingInt(Device::index))
        .map(device -> link(device, byDevice.getOrDefault(device.index(), List.of())))
        .filter(link -> !link.addresses().isEmpty())
        .toList();
  }

  static List<InterfaceAddress> addresses(List<Device> devices, List<Address> addresses) {
    Map<Integer, String> names = new HashMap<>();
    devices.forEach(device -> names.put(device.index(), device.name()));
    List<InterfaceAddress> all = new ArrayList<>();
    for (Address one : addresses) {
      String nic = names.get(one.device());
      if (nic != null) {
        prefix(one.ip(), one.length())
            .map(p -> new InterfaceAddress(nic, p.address(), one.hasPeer() ? null : p, one.label()))
            .ifPresent(all::add);
      }
    }
    return all;
  }

  private static Link link(Device device, List<Address> own) {
    return new Link(
        device.name(),
        device.up(),
        device.loopback(),
        device.mac(),
        prefixes(own.stream()).toList(),
        having(UNSTABLE, own),
        having(UNUSABLE, own));
  }

  private static List<IpAddress> having(int anyFlag, List<Address> own) {
    return prefixes(
            own.stream()
                .filter(one -> one.ip() instanceof Inet6Address && (one.flags() & anyFlag) != 0))
        .map(IpPrefix::address)
        .toList();
  }

  private static Stream<IpPrefix> prefixes(Stream<Address> addresses) {
    return addresses.flatMap(one -> prefix(one.ip(), one.length()).stream());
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
}
