package dev.mainstay.operator.agent.pages;

import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.SimpleHttpClient;
import dev.mainstay.operator.protocol.http.Page;
import java.io.IOException;
import java.time.Duration;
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
  private static final int ANSWER_MILLIS = 5000;

  /** The agent's heap must have room for several copies. */
  private static final int LARGEST = 1 << 20;

  @Override
  public Page get() {
    try {
      SimpleHttpClient.Answer answer =
          new SimpleHttpClient(millis, LARGEST, ANSWER_MILLIS)
              .get(HostSystem.LOOPBACK.socket(port), "/metrics", Duration.ofMillis(ANSWER_MILLIS));
      if (!answer.whole()) {
        throw new IOException("its metrics are larger than 1 MiB, or take too long");
      }
      return page(answer.text());
    } catch (IOException e) {
      return Page.text(503, "this load balancer does not answer: " + e.getMessage() + "\n");
    }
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
