package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.backends.Network;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.pool.Hearing.Evidence;
import dev.mainstay.operator.agent.pool.Hearing.Phase;
import dev.mainstay.operator.agent.pool.Hearing.Traffic;
import dev.mainstay.operator.agent.pool.TrafficCounters.Reading;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Gathers the evidence for {@link Hearing} in one network. A step takes about a second. */
final class HearingCheck {
  /** For peers, and as many for addresses. Switches with ARP inspection allow about 15 a second. */
  private static final int PROBES = 2;

  /** After so many steps without a change, only each fourth one probes and reads the counters. */
  private static final int EAGER_STEPS = 10;

  private static final int RELAXED_STEPS = 4;
  private static final int REPORTED_MISSES = 5;

  private final PoolMember own;
  private final Arp arp;
  private final PeerHandshakes handshakes;
  private final TrafficCounters counters;
  private final Set<IpAddress> neighbours = new HashSet<>();
  private Hearing hearing = Hearing.START;
  private Reading reading = Reading.UNKNOWN;
  private List<IpAddress> silent = List.of();
  private List<IpAddress> askedPeers = List.of();
  private List<IpAddress> askedAddresses = List.of();
  private List<String> unreachable = List.of();
  private int calmSteps;
  private int turn;

  HearingCheck(PoolHost host, PoolMember own, Network network, Arp arp) {
    this.own = own;
    this.arp = arp;
    this.handshakes = new PeerHandshakes(network, host.slot().statusPort());
    this.counters = new TrafficCounters(host, own);
  }

  Hearing hearing() {
    return hearing;
  }

  /** The peers that are on the network, but answer no handshake. */
  List<String> unreachable() {
    return unreachable;
  }

  /** {@code replies}: the addresses for which ARP has been answered since the last step. */
  void step(List<AssignedAddress> assignments, String mac, Set<IpAddress> replies, long millis) {
    List<PoolMember> seats =
        assignments.stream().flatMap(one -> one.peers().stream()).distinct().toList();
    List<IpAddress> peers = seats.stream().map(PoolMember::source).distinct().toList();
    boolean answered = handshakes.finish();
    List<IpAddress> nowSilent = peers.stream().filter(peer -> handshakes.misses(peer) > 0).toList();
    boolean calm = nowSilent.equals(silent);
    silent = nowSilent;
    if (answered || !askedPeers.isEmpty()) {
      hearing =
          hearing.after(evidence(answered, replies), patience(assignments.getFirst()), millis);
    } else if (!calm) {
      hearing = hearing.interrupted(millis);
    }
    calmSteps = calm && hearing.streak() == 0 ? calmSteps + 1 : 0;
    unreachable =
        seats.stream()
            .filter(
                peer ->
                    (answered || reading.traffic() == Traffic.FROM_PEER)
                        && isUnreachable(peer.source()))
            .map(PoolMember::node)
            .toList();
    if (silent.isEmpty()) {
      counters.stop();
    } else if (!counters.counts(peers)) {
      counters.start(peers);
    }
    probe(assignments, answered ? silent : peers, mac);
    handshakes.start(peers);
  }

  private Evidence evidence(boolean answered, Set<IpAddress> replies) {
    if (!askedPeers.isEmpty()) {
      reading = counters.read();
    }
    askedPeers.forEach(neighbours::remove);
    askedPeers.stream().filter(replies::contains).forEach(neighbours::add);
    neighbours.retainAll(silent);
    // A node that drops neighbour discovery cannot see who has an address.
    boolean vacant =
        !neighbours.isEmpty()
            && !askedAddresses.isEmpty()
            && askedAddresses.stream().noneMatch(replies::contains);
    return new Evidence(answered ? Traffic.ANSWER : reading.traffic(), neighbours.size(), vacant);
  }

  /** Longer than a failover among the peers, and different on each node. */
  private static int patience(AssignedAddress first) {
    return 3 + first.rank() + Handover.TAKEOVER_INTERVALS * first.config().intervalMillis() / 1000;
  }

  private boolean isUnreachable(IpAddress peer) {
    return handshakes.misses(peer) >= REPORTED_MISSES
        && (neighbours.contains(peer) || reading.hasPacketOf(peer));
  }

  private void probe(List<AssignedAddress> assignments, List<IpAddress> peers, String mac) {
    askedPeers = List.of();
    askedAddresses = List.of();
    if (silent.isEmpty() || (calmSteps > EAGER_STEPS && calmSteps % RELAXED_STEPS != 0)) {
      return;
    }
    turn += PROBES;
    askedPeers = ask(peers, mac);
    if (hearing.phase() == Phase.DEAF) {
      askedAddresses =
          ask(
              assignments.stream()
                  .filter(AssignedAddress::hasSuccessor)
                  .map(AssignedAddress::address)
                  .toList(),
              mac);
    }
  }

  private List<IpAddress> ask(List<IpAddress> all, String mac) {
    List<IpAddress> some =
        IntStream.range(0, Math.min(PROBES, all.size()))
            .mapToObj(i -> all.get(Math.floorMod(turn + i, all.size())))
            .toList();
    try {
      for (IpAddress address : some) {
        arp.probe(own.nic(), mac, address);
      }
    } catch (IOException e) {
      // They count as unanswered, which starts no withdrawal.
    }
    return some;
  }

  void close() {
    var _ = handshakes.finish();
    counters.stop();
  }
}
