package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.agent.wakeup.WakeUpSchedule.Burst;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whom this node wakes. A node that gets an address wakes every client that another node
 * had there. While it has the address, it also wakes those that another node lists after giving the
 * address up, as at the end of a split. Pure; safe for concurrent use.
 */
final class WakeUpPlan {
  /** Clients that are woken later than this after a move do not count for that move. */
  private static final int MOVE_MILLIS = 15_000;

  private record Move(long millis, Clients woken) {}

  private final int redirectTarget;
  private final PeerLists lists = new PeerLists();
  private final WakeUpSchedule schedule = new WakeUpSchedule();
  private final Map<IpAddress, Move> moves = new HashMap<>();

  /** Addresses that this node has lost, and that no other node is known to have yet. */
  private final Set<IpAddress> given = new HashSet<>();

  private Set<IpAddress> held = Set.of();

  /** {@code redirectTarget}: the load balancers' port, which the clients know as another one. */
  WakeUpPlan(int redirectTarget) {
    this.redirectTarget = redirectTarget;
  }

  /**
   * Tells which addresses this node has now, and returns those that it has lost.
   *
   * @param port that the clients use
   */
  synchronized List<IpAddress> hold(Set<IpAddress> now, int port, long millis) {
    for (IpAddress address : now) {
      if (!held.contains(address)) {
        moves.put(address, new Move(millis, Clients.NONE));
        schedule.add(
            address, lists.of(address, millis).withServerPort(redirectTarget, port), millis);
      }
    }
    List<IpAddress> lost = held.stream().filter(address -> !now.contains(address)).toList();
    lost.forEach(schedule::cancel);
    given.addAll(lost);
    given.removeAll(now);
    held = Set.copyOf(now);
    return lost;
  }

  /**
   * Returns each lost address once, when another node has it. Until then it may come back, and its
   * connections would go on working.
   */
  synchronized List<IpAddress> takenOver(long millis) {
    List<IpAddress> taken = given.stream().filter(a -> lists.hasHolder(a, millis)).toList();
    taken.forEach(given::remove);
    return taken;
  }

  /** See {@link PeerLists#ask}. */
  synchronized boolean ask(IpAddress peer, List<IpAddress> addresses, long millis) {
    return lists.ask(peer, addresses, held, millis);
  }

  /** Returns whether the list has added work. */
  synchronized boolean received(IpAddress peer, ClientList list, int port, long millis) {
    Clients left = lists.put(peer, list, millis);
    if (left.size() == 0 || !held.contains(list.address())) {
      return list.held() && given.contains(list.address());
    }
    // Clients may use the load balancers' own port. And a node with an earlier release translates
    // the port for its pods by NAT, so a segment reaches them only from that port.
    schedule.add(list.address(), left.withServerPort(redirectTarget, port).plus(left), millis);
    return true;
  }

  synchronized void retain(Set<IpAddress> peers, long millis) {
    lists.retain(peers, millis);
  }

  synchronized Optional<Burst> next(long millis) {
    return schedule.next(millis);
  }

  synchronized OptionalLong due() {
    return schedule.due();
  }

  /** Counts the clients whose segment the kernel has accepted, each one once. */
  synchronized void sent(IpAddress address, Clients clients, long millis) {
    Move move = moves.get(address);
    if (move != null && millis - move.millis <= MOVE_MILLIS) {
      moves.put(address, new Move(move.millis, move.woken.plus(clients.withoutServerPorts())));
    }
  }

  /** By virtual IP, how many clients this node woke when it got the address the last time. */
  synchronized Map<IpAddress, Integer> woken() {
    Map<IpAddress, Integer> counts = new TreeMap<>();
    moves.forEach((address, move) -> counts.put(address, move.woken.size()));
    return counts;
  }
}
