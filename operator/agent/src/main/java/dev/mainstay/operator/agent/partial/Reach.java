package dev.mainstay.operator.agent.partial;

import java.util.List;

/** How one node has reached the clients' port of another one in its last rounds. */
enum Reach {
  ACCEPTS,
  /** By a firewall, or because nothing listens. */
  REFUSES,
  /** Something was lost, but too little or too briefly to prove a fault. */
  UNSURE,
  LOSSY,
  /** Small requests are answered, and large ones are not. */
  SMALL_ONLY,
  /** No handshake is answered, but packets of that node arrive. */
  ONE_WAY,
  /** Nothing arrives, as from a dead node. */
  SILENT;

  /** A fault must show in each of these rounds, so a node that dies or returns is never lossy. */
  static final int ROUNDS = 4;

  /** In a round after a loss. */
  static final int HANDSHAKES = 10;

  /**
   * A quarter. With less, the same loss everywhere would sometimes look like the fault of one node.
   */
  private static final int LOSSY_FROM = ROUNDS * HANDSHAKES / 4;

  /** The handshakes of one round. */
  record Tally(int accepted, int refused, int lost) {
    static final Tally NONE = new Tally(0, 0, 0);

    boolean isSilent() {
      return lost > 0 && accepted + refused == 0;
    }
  }

  /**
   * One round.
   *
   * @param heard whether packets of that node have passed this node's firewall; only known while no
   *     handshake is answered
   */
  record Sample(Tally handshakes, boolean smallOnly, boolean heard) {}

  /** {@code last}: at most {@link #ROUNDS}, the oldest first. */
  static Reach of(List<Sample> last) {
    List<Tally> tallies = last.stream().map(Sample::handshakes).toList();
    int lost = tallies.stream().mapToInt(Tally::lost).sum();
    if (last.size() < ROUNDS || tallies.contains(Tally.NONE)) {
      return UNSURE;
    }
    if (tallies.stream().allMatch(Tally::isSilent)) {
      return last.getLast().heard() ? ONE_WAY : SILENT;
    }
    if (lost >= LOSSY_FROM && tallies.stream().allMatch(tally -> tally.lost() > 0)) {
      return LOSSY;
    }
    if (last.stream().allMatch(Sample::smallOnly)) {
      return SMALL_ONLY;
    }
    if (lost > 1 || last.stream().anyMatch(Sample::smallOnly)) {
      return UNSURE;
    }
    return tallies.stream().allMatch(tally -> tally.accepted() == 0) ? REFUSES : ACCEPTS;
  }

  /** Whether packets pass in both directions. */
  boolean works() {
    return this == ACCEPTS || this == REFUSES;
  }

  boolean isUnanswered() {
    return this == ONE_WAY || this == SILENT;
  }
}
