package dev.mainstay.operator.status;

/** What the health checks of one component on one node have shown. Replicas exchange the names. */
public enum ComponentState {
  UP,
  /** It has missed only a few checks. A component restarts when it loses its Lease. */
  RESTARTING,
  DOWN,
  /** It has missed the first few checks of this replica. */
  AWAITED,
  /** It has missed all checks of this replica. It is broken, or has another port. */
  NEVER_ANSWERED,
  /** The node's replica is silent or older. */
  UNKNOWN;

  private static final int MISSES_UNTIL_DOWN = 3;

  /** A program in a crash loop may answer once. */
  private static final int ANSWERS_UNTIL_UP = 2;

  /** The state after a check. {@code inARow}: checks with this result, including this one. */
  public ComponentState after(boolean answered, long inARow) {
    if (answered) {
      return failed() && inARow < ANSWERS_UNTIL_UP ? DOWN : UP;
    }
    return switch (this) {
      case UP, RESTARTING -> inARow < MISSES_UNTIL_DOWN ? RESTARTING : DOWN;
      case UNKNOWN, AWAITED -> inARow < MISSES_UNTIL_DOWN ? AWAITED : NEVER_ANSWERED;
      case DOWN, NEVER_ANSWERED -> this;
    };
  }

  boolean runs() {
    return this == UP || this == RESTARTING;
  }

  boolean failed() {
    return this == DOWN || this == NEVER_ANSWERED;
  }
}
