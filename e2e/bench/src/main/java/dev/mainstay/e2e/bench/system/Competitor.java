package dev.mainstay.e2e.bench.system;

import java.time.Duration;

/** How both competitors are measured. They have no status to read. */
interface Competitor extends Installation {
  /** {@link #awaitWhole} asks the nodes themselves. */
  @Override
  default Duration statusAge() {
    return Duration.ZERO;
  }

  /**
   * Longer than every timer of the competitors. For example, a lease of 15 s may end after the API
   * server is back.
   */
  @Override
  default Duration quiet() {
    return Duration.ofSeconds(20);
  }
}
