package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What is wrong with an address in a range or in a request. Each text ends a sentence about the
 * field.
 */
public final class AddressMistakes {
  private static final Pattern MAPPED = Pattern.compile("(?i)(?<![\\p{XDigit}:])[0:]+:ffff:");

  private static final List<Kind> KINDS =
      List.of(
          Kind.of("unspecified", "0.0.0.0/32", "::/128"),
          Kind.of("loopback", "127.0.0.0/8", "::1/128"),
          Kind.of("link-local", "169.254.0.0/16", "fe80::/10"),
          Kind.of("multicast", "224.0.0.0/4", "ff00::/8"),
          // It has the IPv4-mapped addresses.
          Kind.of("reserved", "::/80"));

  private record Kind(String name, AddressSet addresses) {
    static Kind of(String name, String... prefixes) {
      return new Kind(
          name, AddressSet.union(Stream.of(prefixes).map(IpPrefix::of).map(AddressSet::of)));
    }
  }

  private AddressMistakes() {}

  /** The family that a text was meant to have. One colon would be that of a port. */
  public static boolean looksLikeIpv6(String text) {
    return text.indexOf(':') != text.lastIndexOf(':');
  }

  /** Why a text could not be read, if it has a form that other programs accept for IPv6. */
  public static Optional<String> ofSpelling(String text) {
    if (text.contains("[") || text.contains("]")) {
      return Optional.of("has brackets. Write the addresses without them, and without a port.");
    }
    if (text.contains("%")) {
      return Optional.of(
          "has a zone. Write a global or unique local address, without % and the interface.");
    }
    return MAPPED.matcher(text).find()
        ? Optional.of(
            "has an IPv4-mapped address. Write the IPv4 address itself, like 192.0.2.200.")
        : Optional.empty();
  }

  /** Why no client could reach a Service on this address. */
  public static Optional<String> ofKind(IpAddress address) {
    return ofKind(AddressSet.of(List.of(address)));
  }

  static Optional<String> ofKind(AddressSet range) {
    for (Kind kind : KINDS) {
      AddressSet wrong = range.within(kind.addresses);
      if (!wrong.isEmpty()) {
        return Optional.of(
            "has the %s address %s. Choose a free address of the nodes' subnet."
                .formatted(kind.name, wrong.first()));
      }
    }
    return Optional.empty();
  }
}
