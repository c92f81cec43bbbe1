package dev.mainstay.operator.protocol.net;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * An address with the length of its network's prefix, such as 192.0.2.11/24. The host's bits are
 * kept, so it serves for a range and for the address of an interface.
 */
public record IpPrefix(IpAddress address, int length) {
  public IpPrefix {
    if (length < 0 || length > address.family().bits()) {
      throw new IllegalArgumentException("not a prefix: %s/%d".formatted(address, length));
    }
  }

  /** Empty if the text is anything but an address, a slash and a length that fits it. */
  public static Optional<IpPrefix> parse(String text) {
    String[] parts = text.split("/", -1);
    if (parts.length != 2 || !parts[1].matches("\\d{1,3}")) {
      return Optional.empty();
    }
    int length = Integer.parseInt(parts[1]);
    return IpAddress.parse(parts[0])
        .filter(address -> length <= address.family().bits())
        .map(address -> new IpPrefix(address, length));
  }

  /** Leaves out the texts that are no prefixes. */
  public static List<IpPrefix> parseAll(Collection<String> texts) {
    return texts.stream().flatMap(text -> parse(text).stream()).toList();
  }

  /** For a text that is known to be a prefix. */
  public static IpPrefix of(String text) {
    return parse(text)
        .orElseThrow(() -> new IllegalArgumentException("not a prefix: '" + text + "'"));
  }

  /** False for an address of the other family. */
  public boolean contains(IpAddress other) {
    return other.family() == address.family() && network(other).equals(network(address));
  }

  /**
   * Whether no host of this subnet may have the address: the network's and the broadcast address of
   * IPv4, and the first one of IPv6, on which routers answer (RFC 4291, section 2.6.1).
   */
  public boolean reserves(IpAddress other) {
    int hostBits = address.family().bits() - length;
    int ones = new BigInteger(1, other.bytes()).mod(BigInteger.TWO.pow(hostBits)).bitCount();
    return hostBits > 1
        && contains(other)
        && (ones == 0 || (other.family() == Family.IPV4 && ones == hostBits));
  }

  /** Whether the prefix has only one address. */
  public boolean isHost() {
    return length == address.family().bits();
  }

  @Override
  public String toString() {
    return address + "/" + length;
  }

  private BigInteger network(IpAddress of) {
    return new BigInteger(1, of.bytes()).shiftRight(address.family().bits() - length);
  }
}
