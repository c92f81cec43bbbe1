package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.status.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The addresses of {@code spec.addresses} in their order, or what is wrong with an entry. */
public record Ranges(AddressSet addresses, Optional<String> mistake) {
  public static Ranges of(List<String> entries) {
    AddressSet all = AddressSet.EMPTY;
    for (int i = 0; i < entries.size(); i++) {
      Ranges entry = entry(entries.get(i).strip());
      if (entry.mistake.isPresent()) {
        return wrong(
            "spec.addresses[%d] %s %s"
                .formatted(i, Excerpt.quoted(entries.get(i)), entry.mistake.get()));
      }
      all = all.plus(entry.addresses);
    }
    return new Ranges(all, Optional.empty());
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
              .orElse("is not an address, range or prefix. Write one in each entry, " + examples));
    }
    IpAddress first = parsed.getFirst();
    IpAddress last = parsed.getLast();
    if (first.family() != last.family()) {
      return wrong("has ends of different families. Write one range for each family.");
    }
    AddressSet range = AddressSet.range(first, last);
    return range.isEmpty()
        ? wrong("ends before it begins. Write %s-%s.".formatted(last, first))
        : checked(range);
  }

  private static Ranges prefix(IpPrefix prefix) {
    AddressSet network = AddressSet.of(prefix);
    return network.first().equals(prefix.address())
        ? checked(network)
        : wrong(
            "does not begin at the start of its prefix. For this one address write %s, and for the"
                    .formatted(prefix.address())
                + " whole prefix %s/%d.".formatted(network.first(), prefix.length()));
  }

  private static Ranges checked(AddressSet range) {
    return AddressMistakes.ofKind(range)
        .map(Ranges::wrong)
        .orElse(new Ranges(range, Optional.empty()));
  }

  private static Ranges wrong(String mistake) {
    return new Ranges(AddressSet.EMPTY, Optional.of(mistake));
  }
}
