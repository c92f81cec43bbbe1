package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Predicate;

/** The node's TCP, below what the JDK offers. Tests have a fake. */
public interface Tcp {
  /** One end of a connection is on this node. IPv4 on a socket for both families is IPv4 here. */
  record Connection(InetSocketAddress local, InetSocketAddress remote) {}

  /**
   * Shows the established connections on these local ports to {@code more}, until it returns false.
   */
  void established(List<Integer> ports, Predicate<Connection> more) throws IOException;

  /** Opens a raw socket. Throws if the node does not have the address. Needs NET_RAW. */
  Sender sender(IpAddress source) throws IOException;

  /** Sends segments that belong to no socket of this node. For the thread that opened it. */
  interface Sender extends AutoCloseable {
    void send(TcpSegment segment, int sourcePort, InetSocketAddress to) throws IOException;

    @Override
    void close() throws IOException;
  }
}
