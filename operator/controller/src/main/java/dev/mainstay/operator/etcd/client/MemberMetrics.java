package dev.mainstay.operator.etcd.client;

import java.util.Map;
import java.util.Set;

/**
 * What a member tells on its page of metrics. Ids are unsigned.
 *
 * @param memberId the id on the page
 * @param histograms latencies since its start; only complete ones, always including {@link
 *     Latency.Kind#WAL_FSYNC}
 * @param quota the size in bytes at which the member refuses writes; negative if there is no limit,
 *     and 0 if the page does not tell it
 * @param activePeers ids of the members that it is connected with. etcd notices only after minutes
 *     that the packets of a connection are dropped
 * @param defragmenting whether it is being defragmented
 */
public record MemberMetrics(
    long memberId,
    Map<Latency, Histogram> histograms,
    long quota,
    Set<Long> activePeers,
    Traffic traffic,
    boolean defragmenting) {
  public MemberMetrics {
    histograms = Map.copyOf(histograms);
    activePeers = Set.copyOf(activePeers);
  }

  /** Of a member that is not being defragmented. */
  public MemberMetrics(
      long memberId,
      Map<Latency, Histogram> histograms,
      long quota,
      Set<Long> activePeers,
      Traffic traffic) {
    this(memberId, histograms, quota, activePeers, traffic, false);
  }

  /**
   * Bytes between this member and the others since its start.
   *
   * @param sent by id of the receiver, including heartbeats
   * @param received by id of the sender, without these heartbeats
   * @param heartbeats received from all members together, because these messages name no sender
   */
  public record Traffic(Map<Long, Long> sent, Map<Long, Long> received, long heartbeats) {
    public Traffic {
      sent = Map.copyOf(sent);
      received = Map.copyOf(received);
    }
  }
}
