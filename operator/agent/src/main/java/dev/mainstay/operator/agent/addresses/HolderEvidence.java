package dev.mainstay.operator.agent.addresses;

/**
 * The rule for removing a copy of an address: another machine must have answered a recent probe.
 *
 * <p>That machine may be a node that is about to remove its own copy. So the node with the lower
 * hardware address is the senior one, and waits for further answers.
 *
 * @param probes how many this node has sent
 * @param sent when it sent the last one
 * @param unanswered the last probes in a row without an answer
 * @param answeredSince when it sent the first probe of the current series of answered ones
 * @param senior whether this node is senior to the machine that answered last
 */
public record HolderEvidence(
    int probes, long sent, int unanswered, long answeredSince, boolean senior) {
  private static final long NEVER = Long.MIN_VALUE / 2;
  static final HolderEvidence NONE = new HolderEvidence(0, NEVER, 0, NEVER, false);

  /** A starved agent may read an answer long after it was true. */
  private static final int FRESH_MILLIS = 1000;

  /** The junior node removes its copy in this time. */
  private static final int SENIOR_MILLIS = 400;

  /** One probe may get lost, and the answer to the last one may be on its way. */
  private static final int SILENT_PROBES = 3;

  /** What the probes prove. */
  public enum Verdict {
    UNKNOWN,
    /** No other machine answers, so clients need this node. */
    VACANT,
    /** Another machine answers, so this node may remove its copy. */
    TAKEN
  }

  HolderEvidence afterProbe(long millis) {
    long since = unanswered + 1 >= SILENT_PROBES ? NEVER : answeredSince;
    return new HolderEvidence(probes + 1, millis, unanswered + 1, since, senior);
  }

  HolderEvidence afterAnswer(boolean isSenior) {
    return new HolderEvidence(probes, sent, 0, isAnswered() ? answeredSince : sent, isSenior);
  }

  boolean isAnswered() {
    return answeredSince != NEVER;
  }

  Verdict verdict(long millis) {
    if (unanswered >= SILENT_PROBES) {
      return Verdict.VACANT;
    }
    boolean fresh = unanswered == 0 && millis - sent <= FRESH_MILLIS;
    return fresh && (!senior || sent - answeredSince >= SENIOR_MILLIS)
        ? Verdict.TAKEN
        : Verdict.UNKNOWN;
  }
}
