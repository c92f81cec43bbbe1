package dev.mainstay.e2e.clients;

import java.util.List;

/** How a watch ended. */
public enum Ending {
  /** It is still open. */
  NONE,
  /** The connection was reset while client-go only waited. */
  RESET,
  /**
   * client-go sent its own ping after 30 s of silence. The answer was a reset, or there was none
   * ("http2: client connection lost").
   */
  PING,
  /** The other side closed the watch or the connection. */
  CLOSED;

  private static final String PING_SENT = "Transport sending health check";
  private static final String PING_ANSWERED = "Transport health check success";
  private static final String FAILED = "read error during body copy";

  /** Matches the lines that {@link #of} needs. An extended regular expression. */
  static final String LINES = String.join("|", PING_SENT, PING_ANSWERED, FAILED);

  /**
   * Reads how the first watch of a client ended. The error alone does not say it, because a new
   * holder of the address also answers a ping with a reset.
   *
   * @param log of {@code kubectl proxy} with {@code GODEBUG=http2debug=1}, after a watch has ended
   */
  static Ending of(List<String> log) {
    boolean pinging = false;
    for (String line : log) {
      if (line.contains(FAILED)) {
        if (pinging || line.contains("client connection lost")) {
          return PING;
        }
        return line.contains("connection reset by peer") ? RESET : CLOSED;
      }
      pinging = line.contains(PING_SENT) || (pinging && !line.contains(PING_ANSWERED));
    }
    return CLOSED;
  }
}
