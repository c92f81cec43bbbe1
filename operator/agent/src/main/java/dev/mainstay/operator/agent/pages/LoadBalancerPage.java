package dev.mainstay.operator.agent.pages;

import dev.mainstay.operator.protocol.http.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Metrics of a load balancer. It serves them on the loopback address only, so the agent passes them
 * on to other hosts.
 *
 * @param millis a clock that never jumps
 */
public record LoadBalancerPage(int port, LongSupplier millis) implements Supplier<Page> {
  private static final int CONNECT_MILLIS = 500;
  private static final int ANSWER_MILLIS = 5000;

  /** The agent's heap must have room for several copies. */
  private static final int LARGEST = 1 << 20;

  @Override
  public Page get() {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.setSoTimeout(ANSWER_MILLIS);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
      socket
          .getOutputStream()
          .write("GET /metrics HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return page(answer(socket.getInputStream()));
    } catch (IOException e) {
      return Page.text(503, "this load balancer does not answer: " + e.getMessage() + "\n");
    }
  }

  /** One character for each byte. The socket's timeout would not end an answer that trickles. */
  String answer(InputStream in) throws IOException {
    long end = millis.getAsLong() + ANSWER_MILLIS;
    var answer = new ByteArrayOutputStream();
    byte[] piece = new byte[8192];
    for (int got = in.read(piece); got >= 0; got = in.read(piece)) {
      if (answer.size() + got > LARGEST || millis.getAsLong() > end) {
        throw new IOException("its metrics are larger than 1 MiB, or take too long");
      }
      answer.write(piece, 0, got);
    }
    return answer.toString(StandardCharsets.ISO_8859_1);
  }

  static Page page(String text) {
    int body = text.indexOf("\r\n\r\n");
    if (body < 0 || !text.startsWith("HTTP/1.") || !text.startsWith(" 200", 8)) {
      return Page.text(503, "this load balancer has no metrics\n");
    }
    boolean chunked =
        text.substring(0, body).toLowerCase(Locale.ROOT).contains("transfer-encoding: chunked");
    String content = text.substring(body + 4);
    return Page.text(200, chunked ? joined(content) : content);
  }

  /** HAProxy sends its metrics in chunks, also to a client that speaks only HTTP/1.0. */
  static String joined(String chunks) {
    var content = new StringBuilder(chunks.length());
    int at = 0;
    while (true) {
      int end = chunks.indexOf("\r\n", at);
      int size = end < 0 ? 0 : size(chunks.substring(at, end));
      if (size <= 0) {
        return content.toString();
      }
      int from = end + 2;
      int to = from + Math.min(size, chunks.length() - from);
      content.append(chunks, from, to);
      at = Math.min(to + 2, chunks.length());
    }
  }

  private static int size(String hexadecimal) {
    try {
      return Integer.parseInt(hexadecimal, 16);
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
