package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Asks the kernel for its TCP connections, as {@code ss} does; see sock_diag(7). Reading {@code
 * /proc/net/tcp} and {@code tcp6} takes 9 ms on an idle node with 24 GiB, and this takes 0.5 ms.
 */
final class SocketDiag {
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final short NLM_F_REQUEST_DUMP = 0x301;
  private static final short NLMSG_ERROR = 2;
  private static final short NLMSG_DONE = 3;
  private static final int TCP_ESTABLISHED = 1;

  /** Sizes of the structs nlmsghdr, inet_diag_req_v2 and sockaddr_nl. */
  private static final int HEADER = 16;

  private static final int REQUEST = 56;
  private static final int SOCKADDR = 12;

  /** Offsets in struct inet_diag_msg. */
  private static final int LOCAL_PORT = 4;

  private static final int REMOTE_PORT = 6;
  private static final int LOCAL_ADDRESS = 8;
  private static final int REMOTE_ADDRESS = 24;

  private SocketDiag() {}

  /** Returns false if {@code more} did. */
  static boolean established(int family, IntPredicate ports, Predicate<Tcp.Connection> more)
      throws IOException {
    try (var socket = new NativeSocket(NativeSocket.AF_NETLINK, NETLINK_SOCK_DIAG)) {
      socket.send(
          request(family), struct(SOCKADDR).putShort((short) NativeSocket.AF_NETLINK).array());
      while (true) {
        // The kernel writes each part before the call for the previous one returns.
        ByteBuffer part = socket.receive();
        for (int at = 0; at < part.limit(); at += aligned(part.getInt(at))) {
          short type = part.getShort(at + 4);
          if (type == NLMSG_DONE || type == NLMSG_ERROR) {
            int errno = -part.getInt(at + HEADER);
            if (errno != 0) {
              throw NativeSocket.failure("sock_diag", errno);
            }
            return true;
          }
          if (ports.test(port(part, at + HEADER + LOCAL_PORT))
              && !more.test(connection(part, at + HEADER, family))) {
            return false;
          }
        }
      }
    }
  }

  private static int aligned(int length) {
    return Math.max(HEADER, (length + 3) & ~3);
  }

  private static byte[] request(int family) {
    return struct(HEADER + REQUEST)
        .putInt(HEADER + REQUEST)
        .putShort(SOCK_DIAG_BY_FAMILY)
        .putShort(NLM_F_REQUEST_DUMP)
        .put(HEADER, (byte) family)
        .put(HEADER + 1, (byte) NativeSocket.IPPROTO_TCP)
        .putInt(HEADER + 4, 1 << TCP_ESTABLISHED)
        .array();
  }

  private static ByteBuffer struct(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
  }

  private static Tcp.Connection connection(ByteBuffer part, int at, int family) throws IOException {
    return new Tcp.Connection(
        end(part, at + LOCAL_ADDRESS, at + LOCAL_PORT, family),
        end(part, at + REMOTE_ADDRESS, at + REMOTE_PORT, family));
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
