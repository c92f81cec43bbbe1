package dev.mainstay.operator.agent.kernel;

import static dev.mainstay.operator.agent.kernel.NativeSocket.AF_INET;
import static dev.mainstay.operator.agent.kernel.NativeSocket.AF_INET6;
import static dev.mainstay.operator.agent.kernel.NativeSocket.IPPROTO_TCP;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** The TCP of the node on which this process runs. */
public final class LinuxTcp implements Tcp {
  @Override
  public void established(IntPredicate ports, Predicate<Connection> more) throws IOException {
    // An API server has one socket for both families, so its IPv4 clients are in the second table.
    if (SocketDiag.established(AF_INET, ports, more)) {
      var _ = SocketDiag.established(AF_INET6, ports, more);
    }
  }

  @Override
  public Sender sender(InetAddress source) throws IOException {
    var socket = new NativeSocket(family(source), IPPROTO_TCP);
    try {
      socket.bind(sockaddr(source));
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    return new RawSender(socket, source);
  }

  /** The kernel adds the IP header. */
  private record RawSender(NativeSocket socket, InetAddress source) implements Sender {
    @Override
    public void send(TcpSegment segment, int sourcePort, InetSocketAddress to) throws IOException {
      socket.send(
          segment.bytes(new InetSocketAddress(source, sourcePort), to), sockaddr(to.getAddress()));
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private static int family(InetAddress address) {
    return address instanceof Inet4Address ? AF_INET : AF_INET6;
  }

  /** A struct sockaddr_in or sockaddr_in6. A raw socket has no port. */
  private static byte[] sockaddr(InetAddress address) {
    boolean ipv4 = address instanceof Inet4Address;
    return ByteBuffer.allocate(ipv4 ? 16 : 28)
        .order(ByteOrder.nativeOrder())
        .putShort((short) family(address))
        .put(ipv4 ? 4 : 8, address.getAddress())
        .array();
  }
}
