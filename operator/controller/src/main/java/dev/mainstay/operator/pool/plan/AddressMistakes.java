package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What is wrong with an address in a range or in a wish. Each text ends a sentence about the field.
 */
public final class AddressMistakes {
  private static final Pattern MAPPED = Pattern.compile("(?i)(?<![\\p{XDigit}:])[0:]+:ffff:");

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
    return kind(address.inet())
        .map(
            kind ->
                "has the %s address %s. Choose a free address of the nodes' subnet."
                    .formatted(kind, address));
  }

  private static Optional<String> kind(InetAddress address) {
    if (address.isLoopbackAddress()) {
      return Optional.of("loopback");
    }
    if (address.isLinkLocalAddress()) {
      return Optional.of("link-local");
    }
    if (address.isMulticastAddress()) {
      return Optional.of("multicast");
    }
    return address.isAnyLocalAddress() ? Optional.of("unspecified") : Optional.empty();
  }
}
