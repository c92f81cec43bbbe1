package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.pool.PoolReport.Address;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.Optional;

/**
 * All that decides whether keepalived may take an address on this node, except the port filter.
 *
 * @param released whether it may now
 * @param link the seat's interface, if it has the source address
 * @param fitness see {@link Fitness#of}
 */
record Eligibility(
    AssignedAddress duty,
    boolean released,
    Optional<Link> link,
    boolean ipvs,
    State fitness,
    Ownership ownership,
    long millis) {
  /** The preferred node gets a head start, which spreads the addresses over the nodes. */
  private static final int RANK_MILLIS = 250;

  /** Whether the address is to be released, or to stay so. */
  boolean releases() {
    return released ? isAble() : isCandidate() && !waitsForTurn() && ownership.isFree(millis);
  }

  private boolean isAble() {
    return duty.isOffered() && link.isPresent() && fitness == State.BACKUP;
  }

  /** Whether only its turn and the ARP check are missing. */
  boolean isCandidate() {
    return !released && isAble() && !ipvs;
  }

  boolean waitsForTurn() {
    return isCandidate() && millis - duty.since() < (long) duty.rank() * RANK_MILLIS;
  }

  boolean needsArpCheck() {
    return !released && isUp() && !releases() && ownership.isDue(isCandidate(), millis);
  }

  /** The lowest is checked first, so that the preferred node keeps its head start. */
  int urgency() {
    return isCandidate() ? duty.rank() : Integer.MAX_VALUE;
  }

  private boolean isUp() {
    return link.isPresent() && link.get().up();
  }

  /**
   * The entry of an address that the kernel does not have; none for an unused one that is free.
   *
   * @param ready whether the address is released now, and keepalived works
   */
  Optional<Address> entry(boolean ready) {
    if (ownership.isForeign()) {
      return Optional.of(new Address(duty.address(), State.FOREIGN, ownership.foreign()));
    }
    State state = fitness == State.BACKUP && !(ready && isUp()) ? State.WAITING : fitness;
    return duty.use().map(_ -> new Address(duty.address(), state, ""));
  }
}
