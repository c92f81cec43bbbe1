package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.math.BigInteger;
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
      String examples =
          AddressMistakes.looksLikeIpv6(text)
              ? "like 2001:db8::200, 2001:db8::200-2001:db8::21f or 2001:db8::200/123."
              : "without leading zeros, like 192.0.2.200, 192.0.2.200-192.0.2.231 or 192.0.2.224/28.";
      return wrong(
          AddressMistakes.ofSpelling(text)
              .orElse("is no address, range or prefix. Write one in each entry, " + examples));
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
    if (isSubnet(first, count)) {
      return span(plus(first, offset.negate()), count);
    }
    return offset.signum() == 0
        ? span(first, count)
        : wrong(
            "does not begin at the start of its prefix. For this one address write %s, and for the"
                    .formatted(first)
                + " whole prefix %s/%d.".formatted(plus(first, offset.negate()), prefix.length()));
  }

  private static Ranges span(IpAddress first, BigInteger count) {
    if (isSubnet(first, count)) {
      // The first addresses of a subnet are usually those of routers and servers.
      IpAddress part = plus(first, count.shiftRight(1).min(BigInteger.valueOf(0x10000)));
      return wrong(
          AddressMistakes.ofKind(first)
              .orElse(
                  "has more than the %d addresses that a pool may have, because each has a VRRP instance. Name a free part of it, like %s-%s."
                      .formatted(MOST, part, plus(part, BigInteger.valueOf(MOST / 2 - 1)))));
    }
    if (count.compareTo(BigInteger.valueOf(MOST)) > 0) {
      return wrong(tooMany(count));
    }
    List<IpAddress> all =
        IntStream.range(0, count.intValue())
            .mapToObj(i -> plus(first, BigInteger.valueOf(i)))
            .toList();
    return all.stream()
        .flatMap(address -> AddressMistakes.ofKind(address).stream())
        .findFirst()
        .map(Ranges::wrong)
        .orElse(new Ranges(all, Optional.empty()));
  }

  /** Other load balancers take a whole /64, and its number of addresses would help nobody. */
  private static boolean isSubnet(IpAddress first, BigInteger count) {
    return first.family() == Family.IPV6 && count.compareTo(BigInteger.valueOf(MOST)) > 0;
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
