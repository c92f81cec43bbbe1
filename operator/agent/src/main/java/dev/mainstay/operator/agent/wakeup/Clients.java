package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * An immutable set of client connections to one virtual IP. Each one takes 8 bytes with IPv4, and
 * 20 with IPv6: the client's address, its port, and the port on the virtual IP. As objects, a few
 * full lists would fill the agent's heap.
 */
final class Clients {
  /** Of either family. */
  static final Clients NONE = new Clients(Long.BYTES, new byte[0]);

  private static final int PORTS = 2 * Character.BYTES;

  /** Bytes of one connection. */
  private final int width;

  private final byte[] entries;

  private Clients(int width, byte[] entries) {
    this.width = width;
    this.entries = entries;
  }

  /** Collects connections of one family. */
  static final class Builder {
    private final ByteArrayOutputStream entries = new ByteArrayOutputStream();
    private int width = NONE.width;

    Builder add(InetSocketAddress client, int serverPort) {
      byte[] address = client.getAddress().getAddress();
      width = address.length + PORTS;
      entries.writeBytes(address);
      entries.writeBytes(
          ByteBuffer.allocate(PORTS)
              .putChar((char) client.getPort())
              .putChar((char) serverPort)
              .array());
      return this;
    }

    Clients build() {
      return new Clients(width, entries.toByteArray()).sorted();
    }
  }

  /** Reads {@link #bytes}. Empty if the last connection is incomplete. */
  static Optional<Clients> of(Family family, byte[] bytes) {
    int width = family.bits() / Byte.SIZE + PORTS;
    return bytes.length % width == 0
        ? Optional.of(new Clients(width, bytes).sorted())
        : Optional.empty();
  }

  byte[] bytes() {
    return entries.clone();
  }

  /** Of the heap. */
  int usedBytes() {
    return entries.length;
  }

  int size() {
    return entries.length / width;
  }

  InetSocketAddress client(int index) {
    int ports = (index + 1) * width - PORTS;
    return IpAddress.of(Arrays.copyOfRange(entries, index * width, ports))
        .socket(ByteBuffer.wrap(entries).getChar(ports));
  }

  int serverPort(int index) {
    return ByteBuffer.wrap(entries).getChar((index + 1) * width - Character.BYTES);
  }

  Clients slice(int from, int to) {
    return new Clients(width, Arrays.copyOfRange(entries, from * width, to * width));
  }

  Clients plus(Clients others) {
    if (size() == 0) {
      return others;
    }
    var both = ByteBuffer.allocate(entries.length + others.entries.length);
    return new Clients(width, both.put(entries).put(others.entries).array()).sorted();
  }

  Clients minus(Clients others) {
    IntStream.Builder kept = IntStream.builder();
    int other = 0;
    for (int index = 0; index < size(); index++) {
      while (other < others.size() && compare(index, others, other) > 0) {
        other++;
      }
      if (other == others.size() || compare(index, others, other) < 0) {
        kept.add(index);
      }
    }
    return select(kept.build().toArray());
  }

  /** The same connections, with one port on the virtual IP replaced by another. */
  Clients withServerPort(int from, int to) {
    return withServerPorts(port -> port == from ? to : port);
  }

  /** Each client once, whichever ports it has used on the virtual IP. */
  Clients withoutServerPorts() {
    return withServerPorts(_ -> 0);
  }

  private Clients withServerPorts(IntUnaryOperator change) {
    ByteBuffer changed = ByteBuffer.wrap(bytes());
    for (int at = width - Character.BYTES; at < entries.length; at += width) {
      changed.putChar(at, (char) change.applyAsInt(changed.getChar(at)));
    }
    return new Clients(width, changed.array()).sorted();
  }

  /** Without repetitions. Every instance that leaves this class is in this order. */
  private Clients sorted() {
    if (IntStream.range(1, size()).allMatch(i -> compare(i - 1, this, i) < 0)) {
      return this;
    }
    Integer[] order = new Integer[size()];
    Arrays.setAll(order, i -> i);
    Arrays.sort(order, (a, b) -> compare(a, this, b));
    return select(
        IntStream.range(0, order.length)
            .filter(i -> i == 0 || compare(order[i - 1], this, order[i]) != 0)
            .map(i -> order[i])
            .toArray());
  }

  private Clients select(int[] indexes) {
    ByteBuffer selected = ByteBuffer.allocate(indexes.length * width);
    for (int index : indexes) {
      selected.put(entries, index * width, width);
    }
    return new Clients(width, selected.array());
  }

  private int compare(int index, Clients others, int other) {
    return Arrays.compareUnsigned(
        entries,
        index * width,
        (index + 1) * width,
        others.entries,
        other * width,
        (other + 1) * width);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Clients clients
        && size() == clients.size()
        && Arrays.equals(entries, clients.entries);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(entries);
  }

  @Override
  public String toString() {
    return size() + " clients";
  }
}
