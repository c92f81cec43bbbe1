package dev.mainstay.operator.agent.backends;

import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * TCP handshakes that run side by side. The other machine's kernel answers them, however busy its
 * programs are. Tests have a fake.
 */
public interface Handshakes extends AutoCloseable {
  /** The best result of the handshakes so far. */
  enum Result {
    SILENT,
    REFUSED,
    ACCEPTED
  }

  /** Starts one more. Throws if this node cannot, which says nothing about the other one. */
  void start(InetSocketAddress to) throws IOException;

  /** Waits until any of them is answered, but at most this long. */
  Result await(long millis) throws IOException;

  @Override
  void close() throws IOException;
}
