package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Histogram;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/** Adds the durations of syncs to the pages of simulated members. */
public final class SimulatedDisks {
  public boolean defragmenting;
  private final Map<Long, Reading> pages = new HashMap<>();
  private final Map<Long, SortedMap<Double, Long>> counters = new HashMap<>();
  private int[] millis = {};

  /** Sets how long a sync takes for each member. Until then, the pages have no syncs. */
  public void take(int... each) {
    millis = each.clone();
  }

  public Map<Long, Reading> addTo(Map<Long, Reading> plain) {
    if (millis.length == 0) {
      return plain;
    }
    pages.keySet().retainAll(plain.keySet());
    plain.forEach(
        (id, fresh) ->
            pages.compute(
                id,
                (_, old) -> old != null && old.at().equals(fresh.at()) ? old : withSyncs(fresh)));
    return pages;
  }

  private Reading withSyncs(Reading reading) {
    MemberMetrics page = reading.page();
    double seconds = millis[(int) page.memberId() - 1] / 1000.0;
    var counts = counters.computeIfAbsent(page.memberId(), _ -> Pages.empty());
    counts.replaceAll((bound, count) -> bound >= seconds ? count + 8 : count);
    return new Reading(
        new MemberMetrics(
            page.memberId(),
            Map.of(new Latency(Latency.Kind.WAL_FSYNC, 0), new Histogram(counts)),
            page.quota(),
            page.activePeers(),
            page.traffic(),
            defragmenting),
        reading.at());
  }
}
