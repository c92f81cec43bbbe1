package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;

/**
 * Asks the kernel for its TCP connections, as {@code ss} does; see sock_diag(7). Reading {@code
 * /proc/net/tcp} and {@code tcp6} takes 9 ms on an idle node with 24 GiB, and this takes 0.5 ms.
 */
final class SocketDiag {
  private static final int NETLINK_SOCK_DIAG = 4;

  /** The newer request would search the kernel's whole table once for each address family. */
  private static final short TCPDIAG_GETSOCK = 18;

  private static final int TCP_ESTABLISHED = 1;

  /** Size of struct inet_diag_req, and the offset of its states. */
  private static final int REQUEST = 60;

  private static final int STATES = 52;

  private static final short INET_DIAG_REQ_BYTECODE = 1;
  private static final byte JUMP = 1;
  private static final byte LOCAL_PORT_EQUALS = 11;

  /** Size of an instruction, and of the header of an attribute. */
  private static final int WORD = 4;

  /** Offsets in struct inet_diag_msg. */
  private static final int LOCAL_PORT = 4;

  private static final int REMOTE_PORT = 6;
  private static final int LOCAL_ADDRESS = 8;
  private static final int REMOTE_ADDRESS = 24;

  private SocketDiag() {}

  /** The kernel applies the filter, so other programs' sockets cost little. */
  static void established(List<Integer> ports, Predicate<Tcp.Connection> more) throws IOException {
    int filter = 3 * WORD * ports.size() + WORD;
    ByteBuffer request =
        Netlink.struct(REQUEST + WORD + filter).putInt(STATES, 1 << TCP_ESTABLISHED);
    request.position(REQUEST).putShort((short) (WORD + filter)).putShort(INET_DIAG_REQ_BYTECODE);
    // An instruction says how far to go on if it is true and if not. The filter's end accepts, and
    // a word beyond refuses.
    for (int port : ports) {
      instruction(request, LOCAL_PORT_EQUALS, 2 * WORD, 3 * WORD);
      instruction(request, (byte) 0, 0, port);
      instruction(request, JUMP, WORD, request.remaining());
    }
    instruction(request, JUMP, WORD, 2 * WORD);
    var _ =
        Netlink.read(
            new Netlink.Request("sock_diag", NETLINK_SOCK_DIAG, TCPDIAG_GETSOCK, request),
            socket -> more.test(connection(socket, socket.get(0))));
  }

  private static void instruction(ByteBuffer filter, byte code, int yes, int no) {
    filter.put(code).put((byte) yes).putShort((short) no);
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
