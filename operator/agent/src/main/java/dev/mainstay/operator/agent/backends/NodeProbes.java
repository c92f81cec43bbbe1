package dev.mainstay.operator.agent.backends;

/**
 * The TCP handshakes with the node of an API server. Silence is counted and not timed, because the
 * agent itself may have been paused.
 *
 * @param unanswered the last handshakes in a row without an answer
 * @param probedAt when the last one was answered or given up
 * @param answersSince when the current series of answers began
 */
record NodeProbes(int unanswered, long probedAt, long answersSince) {
  static final NodeProbes NONE = new NodeProbes(0, ServerEvidence.NEVER, ServerEvidence.NEVER);

  /** A node is probed twice a second. */
  private static final int FRESH_MILLIS = 1000;

  NodeProbes after(boolean answered, long now) {
    return answered
        ? new NodeProbes(0, now, answers(now) ? answersSince : now)
        : new NodeProbes(isSilent(now) ? unanswered + 1 : 1, now, answersSince);
  }

  boolean answers(long now) {
    return unanswered == 0 && now - probedAt <= FRESH_MILLIS;
  }

  /** Counts for longer than an answer, so that a busy agent does not begin to count again. */
  boolean isSilent(long now) {
    return unanswered > 0 && now - probedAt <= 3 * FRESH_MILLIS;
  }
}
