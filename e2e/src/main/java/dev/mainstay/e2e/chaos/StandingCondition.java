package dev.mainstay.e2e.chaos;

/**
 * A setting with which clients are served, and which must not turn a passing fault into a lasting
 * one.
 */
enum StandingCondition {
  RELAXED_PROFILE,
  /** The nodes reach the clients' port only on the virtual IP, and on their own address. */
  BLOCKED_HANDSHAKES,
  BLOCKED_STATUS_PORT
}
