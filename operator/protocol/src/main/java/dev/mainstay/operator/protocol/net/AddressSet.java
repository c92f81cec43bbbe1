package dev.mainstay.operator.protocol.net;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of addresses in the order in which they were added. Its cost follows the number
 * of its ranges, so it may have a whole /64. A loop over its addresses must therefore stop early.
 */
public final class AddressSet implements Iterable<IpAddress> {
  public static final AddressSet EMPTY = new AddressSet(List.of());

  /** None is empty, and no two overlap. */
  private final List<Range> ranges;

  /** {@code end}: the number after its last address. */
  private record Range(Family family, BigInteger start, BigInteger end) {
    boolean overlaps(Range other) {
      return family == other.family
          && start.compareTo(other.end) < 0
          && other.start.compareTo(end) < 0;
    }

    BigInteger size() {
      return end.subtract(start);
    }

    IpAddress address(BigInteger number) {
      byte[] bytes = new byte[family.bits() / 8];
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = number.shiftRight(8 * (bytes.length - 1 - i)).byteValue();
      }
      return IpAddress.of(bytes);
    }

    IpAddress last() {
      return address(end.subtract(BigInteger.ONE));
    }

    String text() {
      return address(start) + (size().equals(BigInteger.ONE) ? "" : "-" + last());
    }
  }

  private AddressSet(List<Range> ranges) {
    this.ranges = ranges.stream().filter(range -> range.size().signum() > 0).toList();
  }

  /** Empty if the ends are reversed. Throws IllegalArgumentException if their families differ. */
  public static AddressSet range(IpAddress first, IpAddress last) {
    if (first.family() != last.family()) {
      throw new IllegalArgumentException("not a range: %s-%s".formatted(first, last));
    }
    return new AddressSet(
        List.of(new Range(first.family(), number(first), number(last).add(BigInteger.ONE))));
  }

  /** The whole network of the prefix. */
  public static AddressSet of(IpPrefix prefix) {
    Family family = prefix.address().family();
    int hostBits = family.bits() - prefix.length();
    BigInteger start = number(prefix.address()).shiftRight(hostBits).shiftLeft(hostBits);
    return new AddressSet(
        List.of(new Range(family, start, start.add(BigInteger.TWO.pow(hostBits)))));
  }

  public static AddressSet of(Collection<IpAddress> addresses) {
    return new AddressSet(addresses.stream().distinct().map(AddressSet::single).toList());
  }

  /** Reads {@link #entries}. Throws IllegalArgumentException if one is damaged. */
  public static AddressSet read(List<String> entries) {
    return union(
        entries.stream()
            .map(entry -> entry.split("-", 2))
            .map(ends -> range(IpAddress.of(ends[0]), IpAddress.of(ends[ends.length - 1]))));
  }

  public static AddressSet union(Stream<AddressSet> sets) {
    return sets.reduce(EMPTY, AddressSet::plus);
  }

  public AddressSet plus(AddressSet other) {
    return new AddressSet(
        Stream.concat(ranges.stream(), other.minus(this).ranges.stream()).toList());
  }

  public AddressSet minus(AddressSet other) {
    if (isEmpty() || other.isEmpty()) {
      return this;
    }
    List<Range> rest = new ArrayList<>();
    for (Range range : ranges) {
      BigInteger start = range.start;
      for (Range hole :
          other.ranges.stream()
              .filter(range::overlaps)
              .sorted(Comparator.comparing(Range::start))
              .toList()) {
        rest.add(new Range(range.family, start, hole.start));
        start = hole.end;
      }
      rest.add(new Range(range.family, start, range.end));
    }
    return new AddressSet(rest);
  }

  /** Those that the other set has too, in the order of this one. */
  public AddressSet within(AddressSet other) {
    return minus(minus(other));
  }

  public AddressSet only(Family family) {
    return new AddressSet(ranges.stream().filter(range -> range.family == family).toList());
  }

  public boolean has(Family family) {
    return ranges.stream().anyMatch(range -> range.family == family);
  }

  public boolean contains(IpAddress address) {
    return ranges.stream().anyMatch(single(address)::overlaps);
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  /** At most {@link Integer#MAX_VALUE}. */
  public int size() {
    return ranges.stream()
        .map(Range::size)
        .reduce(BigInteger.ZERO, BigInteger::add)
        .min(BigInteger.valueOf(Integer.MAX_VALUE))
        .intValue();
  }

  /** The set must not be empty. */
  public IpAddress first() {
    return iterator().next();
  }

  /** The set must not be empty. */
  public IpAddress last() {
    return ranges.getLast().last();
  }

  /** Each range as {@code FIRST-LAST}, or as its only address. */
  public List<String> entries() {
    return ranges.stream().map(Range::text).toList();
  }

  public Stream<IpAddress> stream() {
    // The iterator of a stream from flatMap would make all addresses of a range at once.
    return Stream.iterate(this, rest -> !rest.isEmpty(), AddressSet::withoutFirst)
        .map(rest -> rest.ranges.getFirst())
        .map(range -> range.address(range.start));
  }

  private AddressSet withoutFirst() {
    List<Range> rest = new ArrayList<>(ranges);
    Range first = rest.getFirst();
    rest.set(0, new Range(first.family, first.start.add(BigInteger.ONE), first.end));
    return new AddressSet(rest);
  }

  @Override
  public Iterator<IpAddress> iterator() {
    return stream().iterator();
  }

  /** Whether both have the same {@link #entries}. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof AddressSet set && ranges.equals(set.ranges);
  }

  @Override
  public int hashCode() {
    return ranges.hashCode();
  }

  @Override
  public String toString() {
    return entries().toString();
  }

  private static Range single(IpAddress address) {
    BigInteger number = number(address);
    return new Range(address.family(), number, number.add(BigInteger.ONE));
  }

  private static BigInteger number(IpAddress address) {
    return new BigInteger(1, address.bytes());
  }
}
