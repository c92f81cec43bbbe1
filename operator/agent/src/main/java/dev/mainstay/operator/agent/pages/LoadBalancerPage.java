package dev.mainstay.operator.agent.pages;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Metrics of a load balancer. It serves them on the loopback address only, so the agent passes them
 * on to other hosts.
 */
public record LoadBalancerPage(int port) implements Supplier<Page> {
  private static final int CONNECT_MILLIS = 500;
  private static final int ANSWER_MILLIS = 5000;
  private static final int LARGEST = 2 << 20;

  @Override
  public Page get() {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.setSoTimeout(ANSWER_MILLIS);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
      socket
          .getOutputStream()
          .write("GET /metrics HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return page(socket.getInputStream().readNBytes(LARGEST));
    } catch (IOException e) {
      return Page.text(503, "this load balancer does not answer\n");
    }
  }

  private static Page page(byte[] answer) {
    String text = new String(answer, StandardCharsets.ISO_8859_1); // one character for each byte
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
    var content = new StringBuilder();
    int at = 0;
    while (true) {
      int end = chunks.indexOf("\r\n", at);
      int size = end < 0 ? 0 : size(chunks.substring(at, end));
      if (size == 0) {
        return content.toString();
      }
      int from = end + 2;
      int to = Math.min(from + size, chunks.length());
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
