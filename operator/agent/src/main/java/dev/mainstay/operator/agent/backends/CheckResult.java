package dev.mainstay.operator.agent.backends;

/**
 * The agent's last health check of an API server.
 *
 * @param since from when all checks have had this result
 */
record CheckResult(Readiness readiness, long begun, long ended, long since) {
  static final CheckResult NONE =
      new CheckResult(
          Readiness.UNKNOWN, ServerEvidence.NEVER, ServerEvidence.NEVER, ServerEvidence.NEVER);

  /** A server is checked once a second while its result matters. */
  private static final int FRESH_MILLIS = 2000;

  /** A check that waited for an election proves readiness only for its end. */
  CheckResult after(Readiness found, long from, long to) {
    boolean continues = found == readiness && isFresh(from);
    return new CheckResult(
        found, from, to, continues ? since : found == Readiness.FAILING ? from : to);
  }

  boolean isFresh(long now) {
    return now - ended <= FRESH_MILLIS;
  }

  boolean is(Readiness expected, long now) {
    return readiness == expected && isFresh(now);
  }

  /** Whether the load balancers would send clients to a server with this answer. */
  boolean isGood(long now) {
    return is(Readiness.READY, now) || is(Readiness.UNAUTHORIZED, now);
  }
}
