package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.util.Optional;

/**
 * What ARP has told about an address.
 *
 * @param foreign hardware address of a machine that has it and is no node of the pool; or empty
 * @param holder the peer that has it
 * @param millis when that was last confirmed
 * @param doubts how many checks in a row have said otherwise since then
 */
record Ownership(String foreign, Optional<PoolMember> holder, long millis, int doubts) {
  private static final long NEVER = Long.MIN_VALUE / 2;
  static final Ownership UNKNOWN = new Ownership("", Optional.empty(), NEVER, 0);

  /** One lost reply must neither make a peer look foreign nor an address in use look free. */
  private static final int PROOF = 3;

  private static final int FRESH_MILLIS = 1000;
  private static final int FOREIGN_MILLIS = 10_000;
  private static final int IDLE_MILLIS = 60_000;

  /** {@code stranger}: who has answered and is not known as a peer; empty text for nobody. */
  Ownership after(String stranger, Optional<PoolMember> peer, long now) {
    boolean vanished = holder.isPresent() && peer.isEmpty() && now - millis < FOREIGN_MILLIS;
    return (stranger.isEmpty() == foreign.isEmpty() && !vanished) || doubts + 1 >= PROOF
        ? new Ownership(stranger, peer, now, 0)
        : new Ownership(foreign, holder, millis, doubts + 1);
  }

  /** The same, but it has to be confirmed at once. */
  Ownership outdated() {
    return new Ownership(foreign, holder, NEVER, 0);
  }

  boolean isConfirmed() {
    return millis != NEVER;
  }

  boolean isForeign() {
    return !foreign.isEmpty();
  }

  boolean isFresh(long now) {
    return doubts == 0 && now - millis < FRESH_MILLIS;
  }

  /** {@code wanted}: whether the node would like to take the address. */
  boolean isDue(boolean wanted, long now) {
    int every = wanted ? FRESH_MILLIS : isForeign() ? FOREIGN_MILLIS : IDLE_MILLIS;
    return doubts > 0 || now - millis >= every;
  }
}
