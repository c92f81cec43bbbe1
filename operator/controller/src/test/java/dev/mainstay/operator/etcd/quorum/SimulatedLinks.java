package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MemberMetrics.Traffic;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The connections between simulated members, and what their metrics say. Like etcd, it keeps a peer
 * active when its packets are dropped. Members are named by index, as in {@link SimulatedEtcd}.
 */
public final class SimulatedLinks {
  private static final long BEAT_MILLIS = 1667;
  private static final long BEAT_BYTES = 40;

  /** Members whose metrics cannot be read. */
  public final Set<Integer> unreadable = new HashSet<>();

  /** Shifts the heartbeats of the members against each other. */
  public long seed;

  private final Set<Link> refused = new HashSet<>();
  private final Set<List<Integer>> dropped = new HashSet<>();
  private final Map<Integer, Long> received = new HashMap<>();
  private final Map<Long, Reading> pages = new HashMap<>();
  private final Map<List<Integer>, Long> queued = new HashMap<>();
  private long millis;
  private Set<Long> alwaysActive = Set.of();
  private Performance measured = Performance.NONE;
  private Instant nextMeasurement = Instant.MIN;

  /** All call this member active for ever, as etcd does if it has joined after that member. */
  public void keepActive(int member) {
    alwaysActive = Set.of(member + 1L);
  }

  /** After {@link #keepActive}, measurements of the simulated pages replace the {@code given}. */
  Performance measure(Performance given, Instant now) {
    if (!now.isBefore(nextMeasurement)) {
      nextMeasurement = now.plusSeconds(Pages.INTERVAL);
      measured =
          Performance.next(
              measured, pages.values().stream().map(Reading::page).toList(), Set.of(), now);
    }
    return alwaysActive.isEmpty() ? given : measured;
  }

  /** Both members notice at once that they are not connected. */
  public SimulatedLinks refuse(int a, int b) {
    refused.add(Link.of(a, b));
    return this;
  }

  /** Packets vanish in both directions. */
  public SimulatedLinks drop(int a, int b) {
    return dropFrom(a, b).dropFrom(b, a);
  }

  public SimulatedLinks dropFrom(int sender, int receiver) {
    dropped.add(List.of(sender, receiver));
    return this;
  }

  /** One of the two connections from the sender waits for a retransmission. */
  void stall(int sender, int receiver) {
    queued.put(List.of(sender, receiver), 0L);
  }

  /** Ends {@link #stall}. All that was queued arrives at once. */
  void retransmit(int sender, int receiver) {
    received.merge(receiver, queued.remove(List.of(sender, receiver)), Long::sum);
  }

  public void heal() {
    refused.clear();
    dropped.clear();
  }

  /** Whether packets get through in both directions. */
  public boolean works(int a, int b) {
    return arrives(a, b) && arrives(b, a);
  }

  private boolean arrives(int sender, int receiver) {
    return !refused.contains(Link.of(sender, receiver))
        && !dropped.contains(List.of(sender, receiver));
  }

  /** The pages that a prober has at this time. It reads them in every second round. */
  Map<Long, Reading> pages(Instant now, List<Integer> connected, int leader) {
    long before = millis;
    millis = Duration.between(SimulatedEtcd.START, now).toMillis();
    pages.keySet().removeIf(id -> !connected.contains((int) (id - 1)));
    for (int member : connected) {
      Map<Long, Long> sent = new HashMap<>();
      Map<Long, Long> answers = new HashMap<>();
      for (int peer : connected) {
        if (peer != member && !refused.contains(Link.of(member, peer))) {
          sent.put(peer + 1L, bytes(member, peer, millis));
          if (member == leader && arrives(peer, member)) {
            answers.put(peer + 1L, millis);
          }
          long news = bytes(peer, member, millis) - bytes(peer, member, before);
          if (queued.containsKey(List.of(peer, member))) {
            news /= 2;
            queued.merge(List.of(peer, member), news, Long::sum);
          }
          received.merge(member, arrives(peer, member) ? news : 0, Long::sum);
        }
      }
      var traffic = new Traffic(sent, answers, received.getOrDefault(member, 0L));
      Set<Long> active = new HashSet<>(sent.keySet());
      active.addAll(alwaysActive);
      var page = new MemberMetrics(member + 1, Map.of(), 0, active, traffic);
      pages.merge(
          member + 1L,
          new Reading(page, now),
          (old, fresh) -> old.at().plusSeconds(4).isAfter(now) ? old : fresh);
    }
    unreadable.forEach(member -> pages.remove(member + 1L));
    return pages;
  }

  private long bytes(int sender, int receiver, long time) {
    long shift = Math.floorMod((seed + 1) * (sender * 7919L + receiver * 104_729L), BEAT_MILLIS);
    return (time + shift) / BEAT_MILLIS * BEAT_BYTES;
  }
}
