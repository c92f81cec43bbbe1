package dev.mainstay.operator.etcd.client;

/**
 * A kind of latency that a member measures.
 *
 * @param peer unsigned id of the member at the other end of a round trip; 0 for the disk
 */
public record Latency(Kind kind, long peer) {
  /** The operations whose duration is measured, with the names of etcd's metrics. */
  public enum Kind {
    WAL_FSYNC("etcd_disk_wal_fsync_duration_seconds"),
    BACKEND_COMMIT("etcd_disk_backend_commit_duration_seconds"),
    PEER_ROUND_TRIP("etcd_network_peer_round_trip_time_seconds");

    private final String metric;

    Kind(String metric) {
      this.metric = metric;
    }

    /** The name of the histogram without a suffix. */
    public String metric() {
      return metric;
    }
  }
}
