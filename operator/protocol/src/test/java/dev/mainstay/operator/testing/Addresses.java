package dev.mainstay.operator.testing;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.stream.Stream;

/** Short forms for the addresses in tests. */
public final class Addresses {
  /** The virtual IP of most tests. */
  public static final IpAddress VIP = ip("192.0.2.100");

  private Addresses() {}

  public static IpAddress ip(String text) {
    return IpAddress.of(text);
  }

  public static List<IpAddress> ips(String... texts) {
    return Stream.of(texts).map(IpAddress::of).toList();
  }

  public static List<IpPrefix> prefixes(String... texts) {
    return Stream.of(texts).map(IpPrefix::of).toList();
  }
}
