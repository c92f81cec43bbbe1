package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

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
 * @param complete whether those of every connection have arrived lately, or cannot be counted
 */
record Heartbeats(List<Reading> readings, boolean missing, boolean complete) {
  static final Heartbeats NONE = new Heartbeats(List.of(), false, false);

  /**
   * In a period each peer may send one heartbeat more or less than another. With this much time for
   * each peer, all those differences together are less than half of what one peer sends.
   */
  private static final Duration PERIOD_PER_SENDER = Duration.ofSeconds(3);

  /** Leaves room for a busy machine, which delays heartbeats. */
  private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(11);

  Heartbeats {
    readings = List.copyOf(readings);
  }

  /** Forgets the pages. The result stays until there are enough new ones. */
  Heartbeats restarted() {
    return new Heartbeats(List.of(), missing, false);
  }

  /** {@code peers}: the other members that work, including the {@code leader}. */
  Heartbeats next(Reading now, Set<Long> peers, long leader) {
    if (!readings.isEmpty() && !now.at().isAfter(readings.getLast().at())) {
      return this;
    }
    List<Reading> all = new ArrayList<>(continuedBy(now) ? readings : List.of());
    all.add(now);
    List<Reading> period = last(all, peers.size());
    // A member has two connections with each peer. To miss one of them takes twice the time.
    List<Reading> longer = last(all, 2 * peers.size());
    return new Heartbeats(
        longer.isEmpty() ? all : longer,
        period.isEmpty() ? missing : Count.of(period, peers, leader).lacksPeer(),
        !longer.isEmpty() && isComplete(longer, peers, leader));
  }

  /** The last pages that cover the period for this many senders; none if there are too few. */
  private static List<Reading> last(List<Reading> all, int senders) {
    Duration needed = PERIOD_PER_SENDER.multipliedBy(senders);
    Duration period = needed.compareTo(SHORTEST_PERIOD) > 0 ? needed : SHORTEST_PERIOD;
    for (int first = all.size() - 1; first >= 0; first--) {
      if (MemberTrack.heldFor(all.get(first).at(), all.getLast().at(), period)) {
        return all.subList(first, all.size());
      }
    }
    return List.of();
  }

  /** The counters begin again when the member restarts. */
  private boolean continuedBy(Reading now) {
    return readings.isEmpty()
        || readings.getLast().page().traffic().heartbeats() <= now.page().traffic().heartbeats();
  }

  /**
   * The bytes of heartbeats in one period.
   *
   * @param connected peers that must have sent some
   */
  private record Count(long received, long fromEach, int connected) {
    static Count of(List<Reading> period, Set<Long> peers, long leader) {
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
      return new Count(received, fromEach, connected.size());
    }

    boolean lacksPeer() {
      return fromEach > 0 && received < (connected - 0.5) * fromEach;
    }
  }

  private static boolean isComplete(List<Reading> period, Set<Long> peers, long leader) {
    Count count = Count.of(period, peers, leader);
    if (count.connected < peers.size()) {
      return false;
    }
    // A connection that recovers delivers all that was queued, which could hide another one.
    double burst = 1.5 * rate(period.getFirst(), period.getLast());
    return count.fromEach == 0
        || (count.received > (count.connected - 0.25) * count.fromEach
            && IntStream.range(1, period.size())
                .allMatch(i -> rate(period.get(i - 1), period.get(i)) < burst));
  }

  private static double rate(Reading from, Reading to) {
    double bytes = (double) to.page().traffic().heartbeats() - from.page().traffic().heartbeats();
    return bytes / Duration.between(from.at(), to.at()).toMillis();
  }

  /** 0 if heartbeats are too rare to count, as with a long {@code --raft-read-timeout}. */
  private static long sentSteadily(List<MemberMetrics> pages, long peer) {
    List<Long> sent = pages.stream().map(p -> p.traffic().sent().getOrDefault(peer, 0L)).toList();
    return Set.copyOf(sent).size() < sent.size() ? 0 : sent.getLast() - sent.getFirst();
  }
}
