package dev.mainstay.operator.protocol.report;

import dev.mainstay.operator.protocol.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * A node has so many client connections that one HAProxy could hardly carry them alone. Their
 * number is left out, because each change of a report starts a reconcile.
 *
 * @param limit of one HAProxy
 * @param full whether all that run have reached their limit
 * @param busiest null unless one address has a large share of the connections
 */
public record ConnectionLoad(int limit, boolean full, @Nullable Share busiest) {
  /** {@code percent}: of the node's client connections, rounded to tens. */
  public record Share(IpAddress address, int percent) {}

  /**
   * How long a HAProxy that stops may keep its clients, which it no longer reports. Longer than the
   * 50 s of hard-stop-after and the 55 s of lb-stop.sh.
   */
  public static final long STOP_SECONDS = 60;

  public ConnectionLoad(int limit, boolean full) {
    this(limit, full, null);
  }
}
