package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Asks one member for the record of a restore. The probe's own read does not ask for this key,
 * because the role of an external etcd's user may allow only the key of that read.
 */
final class RestoreRecordReader {
  /**
   * The script writes the record a moment after the restored cluster answers. So a new cluster is
   * asked at every call for this long, and after that at this interval.
   */
  private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final EtcdClient client;
  private final Duration timeout;
  private long cluster;
  private long clusterSince;
  private long asked;
  private @Nullable String text;

  RestoreRecordReader(EtcdClient client, Duration timeout) {
    this.client = client;
    this.timeout = timeout;
  }

  /** The value as it was last read; null before that, and after a failure. */
  @Nullable String text() {
    return text;
  }

  /** Reads the value again if that is due. {@code nanos}: of a monotonic counter. */
  void refresh(Map<String, URI> addresses, List<Answer> answers, long nanos) {
    List<Answer> current =
        answers.stream().filter(a -> a.read() != null && a.clusterId() != 0).toList();
    if (current.stream().map(Answer::clusterId).distinct().count() != 1) {
      return;
    }
    Answer member = current.getFirst();
    if (member.clusterId() != cluster) {
      cluster = member.clusterId();
      clusterSince = nanos;
    }
    if (nanos - clusterSince < INTERVAL_NANOS || nanos - asked >= INTERVAL_NANOS) {
      asked = nanos;
      try {
        text =
            client.localValue(
                Objects.requireNonNull(addresses.get(member.host())), RestoreRecord.KEY, timeout);
      } catch (EtcdCallException _) {
        text = null; // a refusal says nothing about the health of etcd
      }
    }
  }
}
