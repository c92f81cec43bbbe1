package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Fetches the reports of the pool's other agents. It never waits, because they may be down. */
final class PeerWatch {
  private final Client client;
  private final Executor threads;
  private final Runnable onChange;
  private final Set<String> pending = ConcurrentHashMap.newKeySet();
  private Map<String, Optional<PeerReport>> reports = new ConcurrentHashMap<>();

  /** Sends one request. Returns empty if there is no answer. */
  interface Client {
    Optional<String> fetch(IpAddress source, IpAddress peer);
  }

  PeerWatch(Client client, Executor threads, Runnable onChange) {
    this.client = client;
    this.threads = threads;
    this.onChange = onChange;
  }

  /** By node that was asked, its last report; empty if it gave none. */
  Map<String, Optional<PeerReport>> reports() {
    return Map.copyOf(reports);
  }

  /** Asks each peer of these addresses once. */
  void ask(List<AssignedAddress> assignments) {
    var answers = reports;
    Set<String> asked = new HashSet<>();
    for (AssignedAddress assignment : assignments) {
      for (PoolMember peer : assignment.peers()) {
        if (asked.add(peer.node()) && !pending.contains(peer.node())) {
          threads.execute(() -> fetch(assignment.seat(), peer, answers));
        }
      }
    }
    answers.keySet().retainAll(asked);
  }

  private void fetch(PoolMember own, PoolMember peer, Map<String, Optional<PeerReport>> answers) {
    if (!pending.add(peer.node())) {
      return;
    }
    try {
      Optional<PeerReport> report =
          client.fetch(own.source(), peer.source()).flatMap(PeerReport::read);
      if (!report.equals(answers.put(peer.node(), report))) {
        onChange.run();
      }
    } finally {
      pending.remove(peer.node());
    }
  }

  /** Also forgets the answers that are still on their way. */
  void forget() {
    reports = new ConcurrentHashMap<>();
  }
}
