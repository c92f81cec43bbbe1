package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads a list from the kernel one message at a time, so its length costs no memory. */
final class Netlink {
  private static final short NLM_F_REQUEST_DUMP = 0x301;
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

  /** The request for a list. {@code name}: for errors. */
  record Dump(String name, int protocol, short type, ByteBuffer body) {}

  /** Returns false if the reader did. */
  static boolean read(Dump dump, Reader reader) throws IOException {
    int length = HEADER + dump.body.capacity();
    byte[] request = new byte[length];
    ByteBuffer.wrap(request)
        .order(ByteOrder.nativeOrder())
        .putInt(length)
        .putShort(dump.type)
        .putShort(NLM_F_REQUEST_DUMP)
        .put(HEADER, dump.body, 0, dump.body.capacity());
    try (var socket = new NativeSocket(NativeSocket.AF_NETLINK, dump.protocol)) {
      socket.send(request, struct(SOCKADDR).putShort((short) NativeSocket.AF_NETLINK).array());
      while (true) {
        // The kernel writes each part before the call for the previous one returns.
        ByteBuffer part = socket.receive();
        for (int at = 0; at < part.limit(); at += Math.max(HEADER, aligned(part.getInt(at)))) {
          short type = part.getShort(at + 4);
          if (type == NLMSG_DONE || type == NLMSG_ERROR) {
            int errno = -part.getInt(at + HEADER);
            if (errno != 0) {
              throw NativeSocket.failure(dump.name, errno);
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
