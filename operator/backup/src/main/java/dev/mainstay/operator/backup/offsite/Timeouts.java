package dev.mainstay.operator.backup.offsite;

import java.time.Duration;

/**
 * How long the sender waits for the store.
 *
 * @param silence for a connection, or for the next byte of an answer
 * @param request for one attempt of a request that carries up to 16 MiB
 */
record Timeouts(Duration silence, Duration request) {
  /** A line with 0.8 Mbit/s is just fast enough. */
  static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(45), Duration.ofMinutes(3));
}
