package dev.mainstay.operator.etcd.client;

import java.util.Map;
import java.util.Set;

/**
 * What a member tells on its page of metrics. Ids are unsigned.
 *
 * @param memberId the id on the page
 * @param histograms latencies since its start; only complete ones, always including {@link
 *     Latency.Kind#WAL_FSYNC}
 * @param quota the size in bytes at which the member refuses writes; 0 if the page does not tell it
 * @param activePeers ids of the members that it is connected with
 */
public record MemberMetrics(
    long memberId, Map<Latency, Histogram> histograms, long quota, Set<Long> activePeers) {
  public MemberMetrics {
    histograms = Map.copyOf(histograms);
    activePeers = Set.copyOf(activePeers);
  }

  /** A page with nothing but latencies. */
  public MemberMetrics(long memberId, Map<Latency, Histogram> histograms) {
    this(memberId, histograms, 0, Set.of());
  }
}
