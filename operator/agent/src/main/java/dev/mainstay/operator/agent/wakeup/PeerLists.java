package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The last client lists of the other nodes, by their address. Pure; for one thread at a time. */
final class PeerLists {
  /** Longer than the slowest takeover. By then, client-go has noticed a dead connection itself. */
  static final int MAX_AGE_MILLIS = 60_000;

  /** Rounds begin once a second, some milliseconds earlier or later. */
  private static final int OFTEN_MILLIS = 800;

  /** Shorter than the time after which an unused connection is closed. */
  private static final int RARELY_MILLIS = 3800;

  private record Key(IpAddress peer, IpAddress address) {}

  private record Received(ClientList list, long millis) {}

  private final Map<Key, Received> received = new HashMap<>();
  private final Map<IpAddress, Long> askedAt = new HashMap<>();

  /**
   * Whether it is time to ask a node for its lists. A node without clients is asked rarely, as long
   * as it is known who has the addresses. Yes counts as a request.
   *
   * @param addresses that both nodes may hold
   * @param held those that this node has
   */
  boolean ask(IpAddress peer, List<IpAddress> addresses, Set<IpAddress> held, long millis) {
    Long last = askedAt.get(peer);
    boolean quiet =
        addresses.stream()
            .allMatch(a -> isIdle(peer, a) && (held.contains(a) || hasHolder(a, millis)));
    if (last != null && millis - last < (quiet ? RARELY_MILLIS : OFTEN_MILLIS)) {
      return false;
    }
    askedAt.put(peer, millis);
    return true;
  }

  private boolean isIdle(IpAddress peer, IpAddress address) {
    Received last = received.get(new Key(peer, address));
    return last != null
        && last.millis >= askedAt.getOrDefault(peer, Long.MAX_VALUE)
        && !last.list.held()
        && last.list.clients().size() == 0;
  }

  /** Whether another node has just said that it has the address. */
  boolean hasHolder(IpAddress address, long millis) {
    return received.values().stream()
        .anyMatch(
            r ->
                r.list.address().equals(address)
                    && r.list.held()
                    && millis - r.millis < 2 * OFTEN_MILLIS);
  }

  /**
   * Keeps a node's list. Returns the clients that it has left behind since its list before: none
   * while it has the address, because then its connections may still work.
   */
  Clients put(IpAddress peer, ClientList list, long millis) {
    Received before = received.put(new Key(peer, list.address()), new Received(list, millis));
    if (list.held()) {
      return Clients.NONE;
    }
    return before == null || before.list.held()
        ? list.clients()
        : list.clients().minus(before.list.clients());
  }

  /** The clients that any other node had on the address when it answered last. */
  Clients of(IpAddress address, long millis) {
    return received.values().stream()
        .filter(r -> r.list.address().equals(address) && millis - r.millis <= MAX_AGE_MILLIS)
        .map(r -> r.list.clients())
        .reduce(Clients.NONE, Clients::plus);
  }

  /** Frees the memory of old lists and of nodes that have left. */
  void retain(Set<IpAddress> peers, long millis) {
    askedAt.keySet().retainAll(peers);
    received.values().removeIf(r -> millis - r.millis > MAX_AGE_MILLIS);
  }
}
