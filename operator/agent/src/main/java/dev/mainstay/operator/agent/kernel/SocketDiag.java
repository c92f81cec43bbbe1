package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Asks the kernel for its TCP connections, as {@code ss} does; see sock_diag(7). Reading {@code
 * /proc/net/tcp} and {@code tcp6} takes 9 ms on an idle node with 24 GiB, and this takes 0.5 ms.
 */
final class SocketDiag {
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final int TCP_ESTABLISHED = 1;

  /** Size of struct inet_diag_req_v2. */
  private static final int REQUEST = 56;

  /** Offsets in struct inet_diag_msg. */
  private static final int LOCAL_PORT = 4;

  private static final int REMOTE_PORT = 6;
  private static final int LOCAL_ADDRESS = 8;
  private static final int REMOTE_ADDRESS = 24;

  private SocketDiag() {}

  /** Returns false if {@code more} did. */
  static boolean established(int family, IntPredicate ports, Predicate<Tcp.Connection> more)
      throws IOException {
    ByteBuffer request =
        Netlink.struct(REQUEST)
            .put(0, (byte) family)
            .put(1, (byte) NativeSocket.IPPROTO_TCP)
            .putInt(4, 1 << TCP_ESTABLISHED);
    return Netlink.read(
        new Netlink.Dump("sock_diag", NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, request),
        socket -> !ports.test(port(socket, LOCAL_PORT)) || more.test(connection(socket, family)));
  }

  private static Tcp.Connection connection(ByteBuffer socket, int family) throws IOException {
    return new Tcp.Connection(
        end(socket, LOCAL_ADDRESS, LOCAL_PORT, family),
        end(socket, REMOTE_ADDRESS, REMOTE_PORT, family));
  }

  /** Address and port are in the network's byte order. */
  private static InetSocketAddress end(ByteBuffer part, int address, int port, int family)
      throws IOException {
    byte[] bytes = new byte[family == NativeSocket.AF_INET ? 4 : 16];
    part.get(address, bytes);
    return new InetSocketAddress(InetAddress.getByAddress(bytes), port(part, port));
  }

  private static int port(ByteBuffer part, int at) {
    return (Byte.toUnsignedInt(part.get(at)) << 8) | Byte.toUnsignedInt(part.get(at + 1));
  }
}
