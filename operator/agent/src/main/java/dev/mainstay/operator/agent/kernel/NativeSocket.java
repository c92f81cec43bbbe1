package dev.mainstay.operator.agent.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** A raw socket of 64-bit Linux. Only {@link #awaitMessages} blocks. For one thread at a time. */
final class NativeSocket implements AutoCloseable {
  static final int AF_INET = 2;
  static final int AF_INET6 = 10;
  static final int AF_NETLINK = 16;
  static final int IPPROTO_TCP = 6;

  private static final int EINTR = 4;
  private static final int EAGAIN = 11;
  private static final int ENOBUFS = 105;
  private static final int SOCK_RAW = 3;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int SOCK_CLOEXEC = 0x80000;

  /** The kernel fills at most this much with one part of a netlink answer. */
  private static final int BUFFER_BYTES = 32 << 10;

  private static final int ADDRESS_BYTES = 128;
  private static final long ERRNO =
      Linker.Option.captureStateLayout().byteOffset(PathElement.groupElement("errno"));

  private static final MethodHandle SOCKET =
      function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
  private static final MethodHandle BIND =
      function("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle SETSOCKOPT =
      function(
          "setsockopt",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle SENDTO =
      function(
          "sendto",
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle RECV =
      function("recv", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
  private static final MethodHandle CLOSE =
      function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

  private final Arena memory;
  private final MemorySegment state;
  private final MemorySegment buffer;
  private final MemorySegment address;
  private final int descriptor;

  /** For the thread that opens it. */
  @SuppressWarnings("MustBeClosedChecker") // close() closes the arena
  NativeSocket(int family, int protocol) throws IOException {
    this(family, protocol, Arena.ofConfined());
  }

  NativeSocket(int family, int protocol, Arena memory) throws IOException {
    this.memory = memory;
    state = memory.allocate(Linker.Option.captureStateLayout());
    buffer = memory.allocate(BUFFER_BYTES, Integer.BYTES);
    address = memory.allocate(ADDRESS_BYTES);
    int type = SOCK_RAW | SOCK_CLOEXEC;
    try {
      descriptor =
          (int) call("socket", () -> (int) SOCKET.invokeExact(state, family, type, protocol));
    } catch (IOException e) {
      memory.close();
      throw e;
    }
  }

  /** {@code local}: a struct sockaddr. */
  void bind(byte[] local) throws IOException {
    copy(local, address);
    call("bind", () -> (int) BIND.invokeExact(state, descriptor, address, local.length));
  }

  /** Sets an option whose value consists of integers. */
  void option(int level, int name, int... value) throws IOException {
    MemorySegment.copy(value, 0, buffer, JAVA_INT, 0, value.length);
    int length = value.length * Integer.BYTES;
    call(
        "setsockopt",
        () -> (int) SETSOCKOPT.invokeExact(state, descriptor, level, name, buffer, length));
  }

  /** {@code to}: a struct sockaddr. */
  void send(byte[] message, byte[] to) throws IOException {
    copy(message, buffer);
    copy(to, address);
    long length = message.length;
    call(
        "sendto",
        () ->
            (long)
                SENDTO.invokeExact(
                    state, descriptor, buffer, length, MSG_DONTWAIT, address, to.length));
  }

  /** The next message, in the machine's byte order. Throws if none is waiting. */
  ByteBuffer receive() throws IOException {
    return ByteBuffer.wrap(buffer.asSlice(0, recv(MSG_DONTWAIT)).toArray(JAVA_BYTE))
        .order(ByteOrder.nativeOrder());
  }

  /** Waits until messages arrive or are lost, and discards at most this many. */
  void awaitMessages(int most) throws IOException {
    try {
      for (int i = 0; i < most; i++) {
        var _ = recv(i == 0 ? 0 : MSG_DONTWAIT);
      }
    } catch (IOException e) {
      int errno = state.get(JAVA_INT, ERRNO);
      if (errno != EAGAIN && errno != ENOBUFS && errno != EINTR) {
        throw e;
      }
    }
  }

  private long recv(int flags) throws IOException {
    return call(
        "recv", () -> (long) RECV.invokeExact(state, descriptor, buffer, buffer.byteSize(), flags));
  }

  /** The same, but empty if none is waiting. */
  Optional<ByteBuffer> poll() throws IOException {
    try {
      return Optional.of(receive());
    } catch (IOException e) {
      if (state.get(JAVA_INT, ERRNO) == EAGAIN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (memory) {
      call("close", () -> (int) CLOSE.invokeExact(state, descriptor));
    }
  }

  private static void copy(byte[] bytes, MemorySegment to) {
    MemorySegment.copy(bytes, 0, to, JAVA_BYTE, 0, bytes.length);
  }

  private interface Call {
    long run() throws Throwable;
  }

  private long call(String name, Call call) throws IOException {
    long result;
    try {
      result = call.run();
    } catch (Throwable e) {
      throw new IOException(name + " cannot be called: " + e, e);
    }
    if (result < 0) {
      throw failure(name, state.get(JAVA_INT, ERRNO));
    }
    return result;
  }

  static IOException failure(String call, int errno) {
    String meaning =
        switch (errno) {
          case 1 -> "not permitted";
          case 2, 93, 97 -> "the kernel does not support it";
          case 11, 105 -> "the kernel's buffers are full";
          case 17 -> "it exists already";
          case 99 -> "this node does not have the address";
          case 101, 113 -> "no route";
          default -> "failed";
        };
    return new IOException("%s: %s (errno %d)".formatted(call, meaning, errno));
  }

  @SuppressWarnings("restricted") // the image starts the agent with --enable-native-access
  private static MethodHandle function(String name, FunctionDescriptor signature) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name),
        signature,
        Linker.Option.captureCallState("errno"));
  }
}
