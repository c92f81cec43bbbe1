package dev.mainstay.operator.protocol.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An answer. {@code headers}: further lines, each with its end. */
public record Page(int code, String type, String headers, String body) {
  public static Page text(int code, String text) {
    return new Page(code, "text/plain", "", text);
  }

  /**
   * The answer as it is sent.
   *
   * @param last whether the connection ends after it
   * @param head whether the client wants no body
   */
  public byte[] bytes(boolean last, boolean head) {
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    byte[] lines =
        "HTTP/1.1 %d %s\r\nContent-Type: %s\r\nContent-Length: %d\r\n%s%s\r\n"
            .formatted(
                code, reason(), type, content.length, headers, last ? "Connection: close\r\n" : "")
            .getBytes(StandardCharsets.US_ASCII);
    if (head) {
      return lines;
    }
    byte[] all = Arrays.copyOf(lines, lines.length + content.length);
    System.arraycopy(content, 0, all, lines.length, content.length);
    return all;
  }

  private String reason() {
    return switch (code) {
      case 200 -> "OK";
      case 401 -> "Unauthorized";
      case 403 -> "Forbidden";
      case 404 -> "Not Found";
      case 405 -> "Method Not Allowed";
      case 500 -> "Internal Server Error";
      default -> "Service Unavailable";
    };
  }
}
