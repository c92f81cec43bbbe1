package dev.mainstay.operator.protocol.report;

/**
 * A node has so many client connections that one HAProxy could hardly carry them alone. Their
 * number is left out, because each change of a report starts a reconcile.
 *
 * @param limit of one HAProxy
 * @param full whether all that run have reached their limit
 */
public record ConnectionLoad(int limit, boolean full) {
  /**
   * How long a HAProxy that stops may keep its clients, which it no longer reports. Longer than the
   * 50 s of hard-stop-after and the 55 s of lb-stop.sh.
   */
  public static final long STOP_SECONDS = 60;
}
