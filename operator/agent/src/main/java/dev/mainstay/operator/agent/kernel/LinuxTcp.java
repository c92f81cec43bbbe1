package dev.mainstay.operator.agent.kernel;

import static dev.mainstay.operator.agent.kernel.NativeSocket.AF_INET;
import static dev.mainstay.operator.agent.kernel.NativeSocket.AF_INET6;
import static dev.mainstay.operator.agent.kernel.NativeSocket.IPPROTO_TCP;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.Predicate;

/** The TCP of the node on which this process runs. */
public final class LinuxTcp implements Tcp {
  @Override
  public void established(List<Integer> ports, Predicate<Connection> more) throws IOException {
    SocketDiag.established(ports, more);
  }

  @Override
  public Sender sender(IpAddress source) throws IOException {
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
  private record RawSender(NativeSocket socket, IpAddress source) implements Sender {
    @Override
    public void send(TcpSegment segment, int sourcePort, InetSocketAddress to) throws IOException {
      socket.send(
          segment.bytes(source.socket(sourcePort), to),
          sockaddr(IpAddress.of(to.getAddress().getAddress())));
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private static int family(IpAddress address) {
    return address.family() == Family.IPV4 ? AF_INET : AF_INET6;
  }

  /** A struct sockaddr_in or sockaddr_in6. A raw socket has no port. */
  private static byte[] sockaddr(IpAddress address) {
    boolean ipv4 = address.family() == Family.IPV4;
    return ByteBuffer.allocate(ipv4 ? 16 : 28)
        .order(ByteOrder.nativeOrder())
        .putShort((short) family(address))
        .put(ipv4 ? 4 : 8, address.bytes())
        .array();
  }
}
