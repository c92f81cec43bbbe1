package dev.mainstay.operator.agent.kernel;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A TCP header without options and data, whose sequence and acknowledgment numbers are 0. A
 * timestamp option would have to fit the connection, or the client would drop the segment.
 */
public enum TcpSegment {
  /**
   * Linux answers it on an open connection with an ACK that has the right numbers (RFC 5961).
   * Connection tracking lets it pass without comparing its numbers with the window, so it also
   * reaches masqueraded pods and hosts that drop INVALID packets.
   */
  SYN_ACK(0x12),

  /** For clients without RFC 5961, and for firewalls that drop a SYN on an open connection. */
  ACK(0x10);

  private static final int LENGTH = 20;
  private static final int WINDOW = 1024;
  private static final int CHECKSUM_OFFSET = 16;

  private final int flags;

  TcpSegment(int flags) {
    this.flags = flags;
  }

  /** The header with its checksum. Both addresses are IPv4, or both are IPv6. */
  byte[] bytes(InetSocketAddress from, InetSocketAddress to) {
    ByteBuffer header =
        ByteBuffer.allocate(LENGTH)
            .putShort((short) from.getPort())
            .putShort((short) to.getPort())
            .putInt(0)
            .putInt(0)
            .put((byte) ((LENGTH / 4) << 4))
            .put((byte) flags)
            .putShort((short) WINDOW);
    // The pseudo headers of both families add up to the same terms.
    int sum =
        words(from.getAddress().getAddress())
            + words(to.getAddress().getAddress())
            + NativeSocket.IPPROTO_TCP
            + LENGTH
            + words(header.array());
    while (sum > 0xffff) {
      sum = (sum & 0xffff) + (sum >>> 16);
    }
    return header.putShort(CHECKSUM_OFFSET, (short) ~sum).array();
  }

  private static int words(byte[] bytes) {
    int sum = 0;
    for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
      sum += rest.getChar();
    }
    return sum;
  }
}
