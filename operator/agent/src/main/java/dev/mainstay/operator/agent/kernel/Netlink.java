package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Sends requests to the kernel. A list is read one message at a time, so it costs no memory. */
final class Netlink {
  private static final short NLM_F_REQUEST_DUMP = 0x301;
  private static final short NLM_F_REQUEST_ACK = 0x5;
  private static final short NLMSG_ERROR = 2;
  private static final short NLMSG_DONE = 3;

  /** Sizes of the structs nlmsghdr and sockaddr_nl. */
  static final int HEADER = 16;

  static final int SOCKADDR = 12;

  private Netlink() {}

  interface Reader {
    /** Gets a message without its header. Returns whether it wants more. */
    boolean read(ByteBuffer message) throws IOException;
  }

  /** {@code name}: for errors. */
  record Request(String name, int protocol, short type, ByteBuffer body) {}

  /** Returns false if the reader did. */
  static boolean read(Request asked, Reader reader) throws IOException {
    return request(asked, NLM_F_REQUEST_DUMP, reader);
  }

  /** Throws if the kernel refuses. {@code flags}: the NLM_F_ bits of this kind of change. */
  static void change(Request change, int flags) throws IOException {
    var _ = request(change, (short) (NLM_F_REQUEST_ACK | flags), _ -> true);
  }

  /** Appends an attribute, see netlink(7). */
  static void attribute(ByteBuffer message, int type, byte[] value) {
    int start = message.position();
    message.putShort((short) (Integer.BYTES + value.length)).putShort((short) type).put(value);
    message.position(start + aligned(Integer.BYTES + value.length));
  }

  private static boolean request(Request asked, short flags, Reader reader) throws IOException {
    int length = HEADER + asked.body.capacity();
    byte[] request = new byte[length];
    ByteBuffer.wrap(request)
        .order(ByteOrder.nativeOrder())
        .putInt(length)
        .putShort(asked.type)
        .putShort(flags)
        .put(HEADER, asked.body, 0, asked.body.capacity());
    try (var socket = new NativeSocket(NativeSocket.AF_NETLINK, asked.protocol)) {
      socket.send(request, struct(SOCKADDR).putShort((short) NativeSocket.AF_NETLINK).array());
      while (true) {
        // The kernel writes each part before the call for the previous one returns.
        ByteBuffer part = socket.receive();
        for (int at = 0; at < part.limit(); at += Math.max(HEADER, aligned(part.getInt(at)))) {
          short type = part.getShort(at + 4);
          if (type == NLMSG_DONE || type == NLMSG_ERROR) {
            int errno = -part.getInt(at + HEADER);
            if (errno != 0) {
              throw NativeSocket.failure(asked.name, errno);
            }
            return true;
          }
          if (!reader.read(slice(part, at + HEADER, part.getInt(at) - HEADER))) {
            return false;
          }
        }
      }
    }
  }

  static int aligned(int length) {
    return (length + 3) & ~3;
  }

  static ByteBuffer slice(ByteBuffer buffer, int at, int length) {
    return buffer.slice(at, length).order(ByteOrder.nativeOrder());
  }

  static ByteBuffer struct(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
  }
}
