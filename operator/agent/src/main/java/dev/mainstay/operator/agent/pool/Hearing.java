package dev.mainstay.operator.agent.pool;

/**
 * Decides whether this node is deaf in one network. Silence alone proves nothing, because the peers
 * may be down or behind a firewall.
 *
 * @param streak observations in a row that contradict the phase
 * @param sudden whether nothing at all has arrived since a peer last answered a handshake
 * @param since when the phase began
 * @param waitMillis how long the phases RECOVERING and NEEDED last
 */
record Hearing(Phase phase, int streak, boolean sudden, long since, int waitMillis) {
  static final Hearing START = new Hearing(Phase.WELL, 0, false, 0, 0);

  /** One observation may fall between a packet's arrival and its delivery. */
  private static final int PROOF = 2;

  private static final int FIRST_WAIT_MILLIS = 30_000;
  private static final int LONGEST_WAIT_MILLIS = 960_000;

  enum Phase {
    WELL,
    /** The node leaves its addresses to the peers. */
    DEAF,
    /** It hears again, but takes only addresses that no peer serves as well. */
    RECOVERING,
    /** It is deaf, but no peer has taken over. So it holds the addresses until its next try. */
    NEEDED
  }

  /** What has come in since the last observation. The first one that applies counts. */
  enum Traffic {
    /** A peer has accepted or refused a handshake. */
    ANSWER,
    /** Another packet of a peer has passed the firewall, for example VRRP. */
    FROM_PEER,
    /** A peer has answered, so it is not deaf itself, but this node has dropped the answer. */
    DROPPED_ANSWER,
    /** The same for link-local neighbour discovery, which a deaf peer may answer too. */
    DROPPED_LINK_LOCAL,
    /** The interface has received some unicast packet, or the counters cannot be read. */
    OTHER,
    NONE
  }

  /**
   * One observation.
   *
   * @param neighbours how many peers answer ARP or neighbour discovery, but no handshake
   * @param vacant whether no peer answers for the addresses that this node has left
   */
  record Evidence(Traffic traffic, int neighbours, boolean vacant) {
    boolean heard() {
      return traffic == Traffic.ANSWER || traffic == Traffic.FROM_PEER;
    }
  }

  boolean isDeaf() {
    return phase == Phase.DEAF || phase == Phase.NEEDED;
  }

  /** {@code patience}: for how many observations a withdrawal may seem useless. */
  Hearing after(Evidence seen, int patience, long millis) {
    boolean deaf = showsDeafness(seen);
    boolean due = millis - since >= waitMillis;
    int against = (isDeaf() ? !deaf || seen.vacant() : deaf) ? streak + 1 : 0;
    Phase next =
        switch (phase) {
          case WELL -> against >= PROOF ? Phase.DEAF : phase;
          case RECOVERING -> deaf ? Phase.DEAF : due ? Phase.WELL : phase;
          case DEAF -> {
            if (seen.heard()) {
              yield Phase.RECOVERING;
            }
            yield against < patience ? phase : deaf ? Phase.NEEDED : Phase.WELL;
          }
          case NEEDED -> seen.heard() || (due && !deaf) ? Phase.WELL : due ? Phase.DEAF : phase;
        };
    boolean stillSudden =
        seen.traffic() == Traffic.ANSWER
            || (sudden && seen.traffic() == Traffic.NONE && seen.neighbours() > 0);
    return next == phase
        ? new Hearing(phase, against, stillSudden, since, waitMillis)
        : new Hearing(
            next, 0, stillSudden, millis, next == Phase.DEAF ? longerWait(millis) : waitMillis);
  }

  /** After a loss that may be too short to prove anything, the recovery begins again. */
  Hearing interrupted(long millis) {
    return phase == Phase.RECOVERING ? new Hearing(phase, 0, sudden, millis, waitMillis) : this;
  }

  /** If nothing arrives from a single neighbour, either of the two nodes may be the broken one. */
  private boolean showsDeafness(Evidence seen) {
    return seen.traffic() == Traffic.DROPPED_ANSWER
        || (seen.traffic() == Traffic.DROPPED_LINK_LOCAL && isDeaf())
        || (seen.traffic() == Traffic.NONE
            && (isDeaf() ? seen.neighbours() > 0 : sudden && seen.neighbours() > 1));
  }

  private int longerWait(long millis) {
    boolean relapse = phase != Phase.WELL || millis - since < LONGEST_WAIT_MILLIS;
    return Math.clamp(relapse ? 2L * waitMillis : 0, FIRST_WAIT_MILLIS, LONGEST_WAIT_MILLIS);
  }
}
