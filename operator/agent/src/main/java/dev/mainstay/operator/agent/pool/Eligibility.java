package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.pool.Impairment;
import dev.mainstay.operator.protocol.pool.PeerReport.Candidate;
import dev.mainstay.operator.protocol.pool.PeerReport.Role;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolReport.Address;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.Optional;
import java.util.Set;

/**
 * The facts that decide whether keepalived may take an address on this node, except the port
 * filter.
 *
 * @param enabled whether it may now
 * @param claimed whether it was enabled once, and has since been disabled only to give way to a
 *     peer. A stranger that began to answer later must not keep all nodes from taking the address
 *     back
 * @param link the seat's interface, if it has the source address
 * @param heard whether the VRRP of the peer that has the address arrives
 */
record Eligibility(
    AssignedAddress assignment,
    boolean enabled,
    boolean claimed,
    Optional<Link> link,
    boolean ipvs,
    Assessment assessment,
    Ownership ownership,
    boolean heard,
    long millis) {
  /** The preferred node gets a head start, which spreads the addresses over the nodes. */
  private static final int RANK_MILLIS = 250;

  /** A node with a fault comes after all ranks, because it would have to hand over at once. */
  private static final int FAULT_MILLIS = 2500;

  /** Whether the instance is to be enabled, or to stay so. */
  boolean isEligible() {
    if (enabled) {
      return isAble();
    }
    return isCandidate()
        && !waitsForTurn()
        && ownership.isFresh(millis)
        && (claimed || !ownership.isForeign())
        && (ownership.holder().isEmpty() || (heard && assessment.joinsHolder()));
  }

  boolean keepsClaim() {
    return (enabled || claimed) && assessment.able();
  }

  private boolean isAble() {
    return link.isPresent() && assessment.able() && !assessment.givesWay();
  }

  /** Whether only its turn and the checks of the network are missing. */
  private boolean isCandidate() {
    return !enabled && isAble() && !ipvs;
  }

  boolean waitsForTurn() {
    int turn = assignment.rank() * RANK_MILLIS + (assessment.faults().isEmpty() ? 0 : FAULT_MILLIS);
    return isCandidate() && millis - assignment.since() < turn;
  }

  boolean needsArpCheck() {
    return !enabled
        && isUp()
        && !isEligible()
        && ownership.isDue(isCandidate() && (claimed || !ownership.isForeign()), millis);
  }

  /** The holder whose VRRP has to arrive first. */
  Optional<PoolMember> awaitedHolder() {
    return ownership.holder().filter(_ -> isCandidate() && isUp() && assessment.joinsHolder());
  }

  /** The lowest is checked first, so that the preferred node keeps its head start. */
  int urgency() {
    return isCandidate() ? assignment.rank() : Integer.MAX_VALUE;
  }

  private boolean isUp() {
    return link.isPresent() && link.get().up();
  }

  /**
   * The entry of an address that the kernel does not have; none for an unused one that is free.
   *
   * @param ready whether the instance is enabled now, and keepalived works
   */
  Optional<Address> entry(boolean ready) {
    if (ownership.isForeign() && !enabled) {
      return Optional.of(new Address(assignment.address(), State.FOREIGN, ownership.foreign()));
    }
    return assignment.use().map(_ -> new Address(assignment.address(), state(ready), ""));
  }

  private State state(boolean ready) {
    Set<Impairment> own = assessment.impairments();
    if (assignment.isOffered() && (!assessment.able() || own.contains(Impairment.NO_READY_POD))) {
      return State.NO_POD;
    }
    if (own.contains(Impairment.PROXY_UNHEALTHY) || own.contains(Impairment.NO_RULES)) {
      return State.PROXY_UNHEALTHY;
    }
    return ready && isUp() && own.stream().noneMatch(Impairment::losesTraffic)
        ? State.BACKUP
        : State.WAITING;
  }

  /** The entry for the peers. {@code ready}: as for {@link #entry}. */
  Candidate candidate(boolean ready, boolean holds) {
    Role active = holds ? Role.HOLDER : Role.STANDBY;
    return new Candidate(
        ready && isUp() ? active : Role.PASSIVE, assessment.impairments(), assessment.ports());
  }
}
