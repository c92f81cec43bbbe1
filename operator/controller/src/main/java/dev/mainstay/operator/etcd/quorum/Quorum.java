package dev.mainstay.operator.etcd.quorum;

/**
 * The majority arithmetic of one etcd cluster. All numbers count voters. Learners never count. A
 * voter that was added but has not started counts as a voter that does not participate.
 *
 * @param voters number of members with {@code isLearner=false}, started or not; at least 1
 * @param participating number of voters that are proven to participate; 0 to {@code voters}
 * @see <a href="https://etcd.io/docs/v3.6/faq/">etcd FAQ, "What is failure tolerance?"</a>
 */
public record Quorum(int voters, int participating) {
  /**
   * Throws IllegalArgumentException for a number out of range, because that is a bug in the caller.
   */
  public Quorum {
    if (voters < 1 || participating < 0 || participating > voters) {
      throw new IllegalArgumentException("voters=" + voters + " participating=" + participating);
    }
  }

  /** Voters that must agree: 2 of 3, 3 of 4, 3 of 5. */
  public int required() {
    return voters / 2 + 1;
  }

  /** Failures survived when every voter takes part: 1 of 3, 1 of 4, 2 of 5. */
  public int nominal() {
    return voters - required();
  }

  /** How many participating voters may still fail. A negative number says how many are missing. */
  public int margin() {
    return participating - required();
  }

  /** How many voters must be out to make a quorum impossible. */
  public int blocking() {
    return voters - required() + 1;
  }

  /**
   * Whether the other voters are certain to have a quorum after one voter is removed.
   *
   * @param participates whether the removed voter participates
   * @param out whether it is proven not to participate; both are false if neither is known
   * @param leastMargin the margin that must be left, 0 to 3; it does not apply if the voter is out
   */
  public boolean safeToRemove(boolean participates, boolean out, int leastMargin) {
    if (voters == 1) {
      return false;
    }
    int margin = afterRemove(participates).margin();
    return margin >= (out ? 0 : leastMargin);
  }

  /**
   * The quorum after one voter is removed. Removing a voter that does not participate never lowers
   * the margin.
   */
  public Quorum afterRemove(boolean participates) {
    return new Quorum(voters - 1, participates ? participating - 1 : participating);
  }
}
