package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.backends.Handshakes;
import dev.mainstay.operator.agent.backends.Network;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the peers that neither accept nor refuse a TCP handshake. Their kernels answer, so an agent
 * that is busy, older or dead makes no difference.
 */
final class PeerHandshakes {
  private final Network network;
  private final int port;
  private final Map<IpAddress, Handshakes> pending = new HashMap<>();

  /** By peer, the handshakes in a row that it has not answered. */
  private final Map<IpAddress, Integer> misses = new HashMap<>();

  private int turn;

  PeerHandshakes(Network network, int port) {
    this.network = network;
    this.port = port;
  }

  int misses(IpAddress peer) {
    return misses.getOrDefault(peer, 0);
  }

  /** While all is well, the peers are asked in turn. */
  void start(List<IpAddress> peers) {
    misses.keySet().retainAll(peers);
    turn = (turn + 1) % peers.size();
    for (IpAddress peer : misses.isEmpty() ? List.of(peers.get(turn)) : peers) {
      try {
        Handshakes one = network.handshakes();
        pending.put(peer, one);
        one.start(peer.socket(port));
      } catch (IOException e) {
        // Like silence, this is no proof of deafness without the counters.
      }
    }
  }

  /** Ends the handshakes, and returns whether one was answered. */
  boolean finish() {
    boolean answered = false;
    for (var entry : pending.entrySet()) {
      if (isAnswered(entry.getValue())) {
        answered = true;
        misses.remove(entry.getKey());
      } else {
        misses.merge(entry.getKey(), 1, Integer::sum);
      }
    }
    pending.clear();
    return answered;
  }

  private static boolean isAnswered(Handshakes one) {
    try (one) {
      return one.await(1) != Handshakes.Result.SILENT;
    } catch (IOException e) {
      return false;
    }
  }
}
