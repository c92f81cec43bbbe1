package dev.mainstay.operator.protocol.net;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 or IPv6 address. Two spellings of one address are equal, and no text is ever looked up as
 * a name. The JDK does the parsing: the library IPAddress 5.5 added 7 MiB to a JVM with the agent's
 * options and no AOT cache.
 *
 * <p>Addresses are ordered by their text. Configurations list them in that order, so another one
 * would change every node's configuration in an upgrade.
 */
public final class IpAddress implements Comparable<IpAddress> {
  /** The JDK would also take "10.1", brackets and zones. */
  private static final Pattern LITERAL =
      Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}|[\\p{XDigit}:]*:[\\p{XDigit}.]*");

  /** The family of an address. A switch over it shows where one of them is not served. */
  public enum Family {
    IPV4(32),
    IPV6(128);

    private final int bits;

    Family(int bits) {
      this.bits = bits;
    }

    public int bits() {
      return bits;
    }

    /** As people write it, and as Kubernetes does. */
    public String label() {
      return this == IPV4 ? "IPv4" : "IPv6";
    }
  }

  private final InetAddress inet;
  private final String text;

  private IpAddress(InetAddress inet) {
    this.inet = inet;
    this.text = family() == Family.IPV4 ? inet.getHostAddress() : shortened(inet.getAddress());
  }

  /** Empty if the text is anything but an address, or is an IPv4 address mapped into IPv6. */
  public static Optional<IpAddress> parse(String text) {
    try {
      return Optional.of(text)
          .filter(LITERAL.asMatchPredicate())
          .map(literal -> new IpAddress(InetAddress.ofLiteral(literal)))
          .filter(address -> text.contains(":") == (address.family() == Family.IPV6));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The addresses among texts that may also be host names, or damaged. */
  public static List<IpAddress> parseAll(Collection<String> texts) {
    return texts.stream().flatMap(text -> parse(text).stream()).toList();
  }

  public static String join(String delimiter, Collection<IpAddress> addresses) {
    return addresses.stream().map(IpAddress::toString).collect(Collectors.joining(delimiter));
  }

  /** For a text that is known to be an address, for example because the schema has checked it. */
  @JsonCreator
  public static IpAddress of(String text) {
    return parse(text)
        .orElseThrow(() -> new IllegalArgumentException("not an IP address: '" + text + "'"));
  }

  /** From 4 or 16 bytes in network order. A mapped address, as sockets have it, becomes IPv4. */
  public static IpAddress of(byte[] bytes) {
    try {
      return new IpAddress(InetAddress.getByAddress(bytes));
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an IP address: " + bytes.length + " bytes", e);
    }
  }

  public Family family() {
    return bytes().length == 4 ? Family.IPV4 : Family.IPV6;
  }

  /** In network order. */
  public byte[] bytes() {
    return inet.getAddress();
  }

  public InetAddress inet() {
    return inet;
  }

  public InetSocketAddress socket(int port) {
    return new InetSocketAddress(inet, port);
  }

  /** Address and port as a URL has them, so with brackets around an IPv6 address. */
  public String withPort(int port) {
    return (family() == Family.IPV4 ? text : "[" + text + "]") + ":" + port;
  }

  /** The prefix that has only this address: with the length 32 or 128. */
  public IpPrefix hostPrefix() {
    return new IpPrefix(this, family().bits());
  }

  @Override
  public int compareTo(IpAddress other) {
    return text.compareTo(other.text);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof IpAddress address && text.equals(address.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** The text of RFC 5952, section 4, which the kernel's tools print too. */
  @JsonValue
  @Override
  public String toString() {
    return text;
  }

  private static String shortened(byte[] bytes) {
    var groups = new StringBuilder(":");
    for (int i = 0; i < bytes.length; i += 2) {
      groups
          .append(Integer.toHexString((bytes[i] & 0xff) << 8 | (bytes[i + 1] & 0xff)))
          .append(':');
    }
    // The first of the longest runs of zeros is left out, but not a single zero.
    for (int zeros = 8; zeros > 1; zeros--) {
      String run = ":0".repeat(zeros) + ":";
      int at = groups.indexOf(run);
      if (at >= 0) {
        groups.replace(at, at + run.length(), "::");
        break;
      }
    }
    return groups.toString().replaceAll("^:(?!:)|(?<!:):$", "");
  }
}
