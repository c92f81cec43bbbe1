package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.agent.kernel.TcpSegment;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides which clients get a segment, and when. Pure; for one thread at a time. */
final class WakeUpSchedule {
  /**
   * Each client makes a TLS handshake and starts its watches again, so they must not all at once.
   */
  static final int PER_SECOND = 2000;

  private static final int BURST = 100;

  /**
   * Time before each round. The first waits until the clients have the new ARP entry. Linux answers
   * one segment on a connection in 500 ms (tcp_invalid_ratelimit). The third round follows
   * keepalived's second announcement.
   */
  private static final List<Integer> PAUSE_MILLIS = List.of(100, 600, 600, 1800);

  /** An address that moves all the time must not fill the heap. The oldest list is dropped. */
  private static final int MOST_BATCHES = 16;

  /** As much as that many full lists of IPv4 take. Those of IPv6 are larger. */
  private static final int MOST_BYTES = MOST_BATCHES * ClientList.LIMIT * Long.BYTES;

  /** Segments that are sent together. */
  record Burst(IpAddress address, Clients clients, TcpSegment segment) {}

  private static final class Batch {
    private final IpAddress address;
    private final Clients clients;
    private int round;
    private int position;
    private long due;

    Batch(IpAddress address, Clients clients, long due) {
      this.address = address;
      this.clients = clients;
      this.due = due;
    }
  }

  private final List<Batch> batches = new ArrayList<>();
  private long nextBurst = Long.MIN_VALUE;

  void add(IpAddress address, Clients clients, long millis) {
    if (clients.size() == 0) {
      return;
    }
    batches.add(new Batch(address, clients, millis + PAUSE_MILLIS.getFirst()));
    while (batches.size() > MOST_BATCHES || (batches.size() > 1 && usedBytes() > MOST_BYTES)) {
      batches.removeFirst();
    }
  }

  private int usedBytes() {
    return batches.stream().mapToInt(batch -> batch.clients.usedBytes()).sum();
  }

  /** For an address that this node no longer has. */
  void cancel(IpAddress address) {
    batches.removeIf(batch -> batch.address.equals(address));
  }

  /** When {@link #next} has a burst; empty if nothing is left to send. */
  OptionalLong due() {
    return batches.stream().mapToLong(batch -> Math.max(batch.due, nextBurst)).min();
  }

  /** What to send now. Clients that have had no segment yet come before all repetitions. */
  Optional<Burst> next(long millis) {
    return batches.stream()
        .filter(batch -> Math.max(batch.due, nextBurst) <= millis)
        .min(Comparator.comparingInt(batch -> batch.round))
        .map(batch -> take(batch, millis));
  }

  private Burst take(Batch batch, long millis) {
    int end = Math.min(batch.position + BURST, batch.clients.size());
    boolean lastRound = batch.round == PAUSE_MILLIS.size() - 1;
    var burst =
        new Burst(
            batch.address,
            batch.clients.slice(batch.position, end),
            lastRound ? TcpSegment.ACK : TcpSegment.SYN_ACK);
    nextBurst = millis + Math.ceilDiv(1000 * burst.clients().size(), PER_SECOND);
    batch.position = end;
    if (end == batch.clients.size()) {
      if (lastRound) {
        batches.remove(batch);
      } else {
        batch.position = 0;
        batch.due = millis + PAUSE_MILLIS.get(++batch.round);
      }
    }
    return burst;
  }
}
