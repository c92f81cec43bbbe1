package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The addresses of {@code spec.addresses} in their order, or what is wrong with an entry. */
public record Ranges(List<IpAddress> addresses, Optional<String> mistake) {
  /** Each address costs packets and CPU time on every node of the pool. */
  public static final int MOST = 64;

  public static Ranges of(List<String> entries) {
    Set<IpAddress> all = new LinkedHashSet<>();
    for (int i = 0; i < entries.size(); i++) {
      Ranges entry = entry(entries.get(i).strip());
      if (entry.mistake.isPresent()) {
        return wrong(
            "spec.addresses[%d] %s %s"
                .formatted(i, Problem.quoted(entries.get(i)), entry.mistake.get()));
      }
      all.addAll(entry.addresses);
    }
    return all.size() > MOST
        ? wrong("spec.addresses " + tooMany(BigInteger.valueOf(all.size())))
        : new Ranges(List.copyOf(all), Optional.empty());
  }

  private static Ranges entry(String text) {
    // Some programs read a number with a leading zero as octal.
    boolean padded =
        text.contains(".") && Pattern.compile("(^|[^\\p{XDigit}:])0\\d").matcher(text).find();
    Optional<IpPrefix> prefix = IpPrefix.parse(text);
    if (prefix.isPresent() && !padded) {
      return prefix(prefix.get());
    }
    // Word processors turn a hyphen into a dash.
    List<String> ends = List.of(text.split("\\s*\\p{Pd}\\s*", -1));
    List<IpAddress> parsed = IpAddress.parseAll(ends);
    if (ends.size() > 2 || parsed.size() < ends.size() || padded) {
      return wrong(
          "is no address, range or prefix. Write one in each entry, without leading zeros, like"
              + " 192.0.2.200, 192.0.2.200-192.0.2.231 or 192.0.2.224/28.");
    }
    IpAddress first = parsed.getFirst();
    IpAddress last = parsed.getLast();
    if (first.family() != last.family()) {
      return wrong("has ends of different families. Write one range for each family.");
    }
    BigInteger count = number(last).subtract(number(first)).add(BigInteger.ONE);
    return count.signum() <= 0
        ? wrong("ends before it begins. Write %s-%s.".formatted(last, first))
        : span(first, count);
  }

  private static Ranges prefix(IpPrefix prefix) {
    IpAddress first = prefix.address();
    BigInteger count = BigInteger.TWO.pow(first.family().bits() - prefix.length());
    BigInteger offset = number(first).mod(count);
    return offset.signum() == 0
        ? span(first, count)
        : wrong(
            "does not begin at the start of its prefix. For this one address write %s, and for the"
                    .formatted(first)
                + " whole prefix %s/%d.".formatted(plus(first, offset.negate()), prefix.length()));
  }

  private static Ranges span(IpAddress first, BigInteger count) {
    if (first.family() != IpAddress.Family.IPV4) {
      return wrong("is IPv6, and only IPv4 is served. Take it out.");
    }
    if (count.compareTo(BigInteger.valueOf(MOST)) > 0) {
      return wrong(tooMany(count));
    }
    List<IpAddress> all =
        IntStream.range(0, count.intValue())
            .mapToObj(i -> plus(first, BigInteger.valueOf(i)))
            .toList();
    return all.stream().map(IpAddress::inet).allMatch(Ranges::usable)
        ? new Ranges(all, Optional.empty())
        : wrong(
            "has loopback, link-local, multicast or unspecified addresses. Choose free addresses of"
                + " the nodes' subnet.");
  }

  private static boolean usable(InetAddress address) {
    return !(address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isMulticastAddress()
        || address.isAnyLocalAddress());
  }

  private static String tooMany(BigInteger count) {
    return "has %d addresses, and a pool may have %d. Make it smaller, or make several pools."
        .formatted(count, MOST);
  }

  private static Ranges wrong(String mistake) {
    return new Ranges(List.of(), Optional.of(mistake));
  }

  private static BigInteger number(IpAddress address) {
    return new BigInteger(1, address.bytes());
  }

  private static IpAddress plus(IpAddress address, BigInteger offset) {
    BigInteger sum = number(address).add(offset);
    byte[] bytes = new byte[address.bytes().length];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = sum.shiftRight(8 * (bytes.length - 1 - i)).byteValue();
    }
    return IpAddress.of(bytes);
  }
}
