package dev.mainstay.operator.protocol.http;

import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * An HTTP request without its body. No page needs one.
 *
 * @param target the path with its query
 * @param authorization value of that header; empty text without it
 * @param accept the values of that header, joined by commas
 * @param last whether the connection ends after the answer
 */
public record Request(
    String method, String target, String authorization, String accept, boolean last) {
  /** A request that accepts every type. */
  public Request(String method, String target, String authorization, boolean last) {
    this(method, target, authorization, "", last);
  }

  public String path() {
    return target.split("\\?", 2)[0];
  }

  /** Empty text if there is none. */
  public String query() {
    return target.substring(Math.min(path().length() + 1, target.length()));
  }

  /**
   * Reads the head of a request. Returns empty if it is not HTTP.
   *
   * @param head all lines before the empty one
   */
  public static Optional<Request> parse(String head) {
    String[] lines = head.split("\n", -1);
    String[] first = lines[0].stripTrailing().split(" ", -1);
    if (first.length != 3 || !first[2].startsWith("HTTP/1.") || !first[1].startsWith("/")) {
      return Optional.empty();
    }
    String authorization = "";
    var accept = new StringJoiner(",");
    boolean last = first[2].equals("HTTP/1.0");
    for (int i = 1; i < lines.length; i++) {
      int colon = lines[i].indexOf(':');
      String value = lines[i].substring(colon + 1).strip();
      switch (lines[i].substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT)) {
        case "authorization" -> authorization = value;
        case "accept" -> accept.add(value);
        case "connection" -> last |= value.equalsIgnoreCase("close");
        // Nobody reads the body, so the next request cannot be found.
        case "content-length" -> last |= !value.equals("0");
        case "transfer-encoding" -> last = true;
        default -> {}
      }
    }
    return Optional.of(new Request(first[0], first[1], authorization, accept.toString(), last));
  }
}
