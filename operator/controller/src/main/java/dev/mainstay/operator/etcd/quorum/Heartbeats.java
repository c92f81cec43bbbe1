package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Whether a follower gets the heartbeats of all its peers.
 *
 * <p>If packets are dropped, etcd 3.5 to 3.7 calls a peer active until TCP gives up, after about
 * two and a half minutes. But all members send each other a heartbeat every 1.7 s, and a follower
 * sends nothing else to another follower. So in any period it must receive from each peer as many
 * bytes of heartbeats as it sent to one follower. This comparison needs neither their size, which
 * differs between versions, nor an exact clock.
 *
 * @param readings recent pages of the member, oldest first
 * @param missing whether the heartbeats of at least one peer do not arrive
 */
record Heartbeats(List<Reading> readings, boolean missing) {
  static final Heartbeats NONE = new Heartbeats(List.of(), false);

  /**
   * In a period each peer may send one heartbeat more or less than another. With this much time for
   * each peer, all those differences together are less than half of what one peer sends.
   */
  private static final Duration PERIOD_PER_PEER = Duration.ofSeconds(3);

  /** Leaves room for a busy machine, which delays heartbeats. */
  private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(11);

  Heartbeats {
    readings = List.copyOf(readings);
  }

  /** Forgets the pages. The result stays until there are enough new ones. */
  Heartbeats restarted() {
    return new Heartbeats(List.of(), missing);
  }

  /** {@code peers}: the other members that work, including the {@code leader}. */
  Heartbeats next(Reading now, Set<Long> peers, long leader) {
    if (!readings.isEmpty() && !now.at().isAfter(readings.getLast().at())) {
      return this;
    }
    List<Reading> all = new ArrayList<>(continuedBy(now) ? readings : List.of());
    all.add(now);
    Duration forPeers = PERIOD_PER_PEER.multipliedBy(peers.size());
    Duration period = forPeers.compareTo(SHORTEST_PERIOD) > 0 ? forPeers : SHORTEST_PERIOD;
    while (all.size() > 1 && MemberTrack.heldFor(all.get(1).at(), now.at(), period)) {
      all.removeFirst();
    }
    boolean enough = MemberTrack.heldFor(all.getFirst().at(), now.at(), period);
    return new Heartbeats(all, enough ? missing(all, peers, leader) : missing);
  }

  /** The counters begin again when the member restarts. */
  private boolean continuedBy(Reading now) {
    return readings.isEmpty()
        || readings.getLast().page().traffic().heartbeats() <= now.page().traffic().heartbeats();
  }

  private static boolean missing(List<Reading> period, Set<Long> peers, long leader) {
    List<MemberMetrics> pages = period.stream().map(Reading::page).toList();
    List<Long> connected =
        peers.stream()
            .filter(peer -> pages.stream().allMatch(page -> page.activePeers().contains(peer)))
            .toList();
    long fromEach =
        connected.stream()
            .filter(peer -> peer != leader)
            .mapToLong(peer -> sentSteadily(pages, peer))
            .min()
            .orElse(0);
    long received =
        pages.getLast().traffic().heartbeats() - pages.getFirst().traffic().heartbeats();
    return fromEach > 0 && received < (connected.size() - 0.5) * fromEach;
  }

  /** 0 if heartbeats are too rare to count, as with a long {@code --raft-read-timeout}. */
  private static long sentSteadily(List<MemberMetrics> pages, long peer) {
    List<Long> sent = pages.stream().map(p -> p.traffic().sent().getOrDefault(peer, 0L)).toList();
    return Set.copyOf(sent).size() < sent.size() ? 0 : sent.getLast() - sent.getFirst();
  }
}
