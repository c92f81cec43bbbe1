package dev.mainstay.operator.agent.pool;

/** Tells whether a condition has been true for some time without a break. */
final class HoldTimer {
  private boolean running;
  private long since;

  /** Call it whenever the condition is looked at. */
  boolean lasts(boolean condition, int forMillis, long millis) {
    if (!running) {
      since = millis;
    }
    running = condition;
    return condition && millis - since >= forMillis;
  }
}
