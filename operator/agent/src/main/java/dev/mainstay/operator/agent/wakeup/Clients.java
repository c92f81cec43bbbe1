package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * An immutable set of client connections to one IPv4 virtual IP. Each one takes eight bytes: the
 * client's address, its port, and the port on the virtual IP. As objects, a few full lists would
 * fill the agent's heap.
 */
final class Clients {
  static final Clients NONE = new Clients(new long[0]);

  private static final long PORT_MASK = 0xffff;

  private final long[] sorted;

  private Clients(long[] sorted) {
    this.sorted = sorted;
  }

  /** One connection, for {@link #of}. */
  static long entry(InetSocketAddress client, int serverPort) {
    long address = ByteBuffer.wrap(client.getAddress().getAddress()).getInt();
    return (address << 32) | ((long) client.getPort() << 16) | serverPort;
  }

  static Clients of(LongStream entries) {
    long[] all = entries.toArray();
    Arrays.sort(all);
    int size = 0;
    for (long entry : all) {
      if (size == 0 || all[size - 1] != entry) {
        all[size++] = entry;
      }
    }
    return new Clients(Arrays.copyOf(all, size));
  }

  /** Reads {@link #bytes}. */
  static Clients of(byte[] bytes) {
    long[] all = new long[bytes.length / Long.BYTES];
    ByteBuffer.wrap(bytes).asLongBuffer().get(all);
    return of(Arrays.stream(all));
  }

  byte[] bytes() {
    ByteBuffer bytes = ByteBuffer.allocate(sorted.length * Long.BYTES);
    bytes.asLongBuffer().put(sorted);
    return bytes.array();
  }

  int size() {
    return sorted.length;
  }

  InetSocketAddress client(int index) {
    byte[] address = ByteBuffer.allocate(4).putInt((int) (sorted[index] >> 32)).array();
    return IpAddress.of(address).socket((int) ((sorted[index] >> 16) & PORT_MASK));
  }

  int serverPort(int index) {
    return (int) (sorted[index] & PORT_MASK);
  }

  Clients slice(int from, int to) {
    return new Clients(Arrays.copyOfRange(sorted, from, to));
  }

  Clients plus(Clients others) {
    return of(LongStream.concat(Arrays.stream(sorted), Arrays.stream(others.sorted)));
  }

  Clients minus(Clients others) {
    return new Clients(
        Arrays.stream(sorted).filter(e -> Arrays.binarySearch(others.sorted, e) < 0).toArray());
  }

  /** The same connections, with one port on the virtual IP replaced by another. */
  Clients withServerPort(int from, int to) {
    return of(Arrays.stream(sorted).map(e -> (e & PORT_MASK) == from ? e - from + to : e));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Clients clients && Arrays.equals(sorted, clients.sorted);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(sorted);
  }

  @Override
  public String toString() {
    return size() + " clients";
  }
}
