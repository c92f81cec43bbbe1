package dev.mainstay.operator.etcd.client;

import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.MemberMetrics.Traffic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses a page of metrics while it arrives, and keeps only a few of them. A page has half a
 * megabyte, but the parser needs memory for only one line.
 *
 * @see <a href="https://prometheus.io/docs/instrumenting/exposition_formats/">Prometheus,
 *     text-based format</a>
 */
final class MetricsParser {
  /** The longest lines of etcd, for gRPC methods, have about 200 bytes. */
  private static final int MAX_LINE = 512;

  /** Sixteen other members with sixteen buckets each, and those of the disk, make about 300. */
  private static final int MAX_BUCKETS = 1000;

  /** The page also has the members that were removed since the start. */
  private static final int MAX_PEERS = 256;

  private static final String NUMBER = "[0-9]{1,17}(?:\\.[0-9]{1,17})?(?:e[+-][0-9]{1,2})?";
  private static final Pattern BUCKET =
      Pattern.compile(
          "etcd_[a-z_]{1,80}_bucket\\{(?:To=\"([0-9a-f]{1,16})\",)?le=\"(%1$s|\\+Inf)\"\\} (%1$s)"
              .formatted(NUMBER));
  private static final Pattern ID =
      Pattern.compile("etcd_server_id\\{server_id=\"([0-9a-f]{1,16})\"\\} 1");
  private static final Pattern QUOTA =
      Pattern.compile("etcd_server_quota_backend_bytes (-?%s)".formatted(NUMBER));
  private static final Pattern ACTIVE_PEER =
      Pattern.compile(
          "etcd_network_active_peers\\{Local=\"[0-9a-f]{1,16}\",Remote=\"([0-9a-f]{1,16})\"\\} [1-9]");
  private static final Pattern SENT =
      Pattern.compile(
          "etcd_network_peer_sent_bytes_total\\{To=\"([0-9a-f]{1,16})\"\\} (%s)".formatted(NUMBER));
  private static final Pattern HEARTBEATS =
      Pattern.compile(
          "etcd_network_peer_received_bytes_total\\{From=\"0\"\\} (%s)".formatted(NUMBER));
  private static final Pattern RECEIVED =
      Pattern.compile(
          "etcd_network_peer_received_bytes_total\\{From=\"([0-9a-f]{1,16})\"\\} (%s)"
              .formatted(NUMBER));
  private static final Pattern DEFRAGMENTING = Pattern.compile("etcd_disk_defrag_inflight 1");
  private static final Map<String, Kind> KINDS =
      Arrays.stream(Kind.values()).collect(Collectors.toMap(Kind::metric, Function.identity()));

  private final byte[] line = new byte[MAX_LINE];
  private int length;
  private int buckets;
  private long memberId;
  private long quota;
  private final Set<Long> activePeers = new HashSet<>();
  private final Map<Latency, SortedMap<Double, Long>> found = new HashMap<>();
  private final Map<Long, Long> sent = new HashMap<>();
  private final Map<Long, Long> received = new HashMap<>();
  private long heartbeats;
  private boolean defragmenting;
  private final Consumer<String> kept;

  MetricsParser() {
    this(line -> {});
  }

  /** {@code kept} gets the lines that were used. As a page, they give the same result. */
  MetricsParser(Consumer<String> kept) {
    this.kept = kept;
  }

  /** Takes the next bytes. They may end anywhere. */
  void accept(byte[] bytes, int from, int to) {
    int begin = from;
    for (int i = from; i < to; i++) {
      if (bytes[i] == '\n') {
        append(bytes, begin, i);
        endLine();
        begin = i + 1;
      }
    }
    append(bytes, begin, to);
  }

  private void append(byte[] bytes, int from, int to) {
    if (length + (to - from) > MAX_LINE) {
      length = MAX_LINE + 1; // too long, so it is none of the lines that we need
    } else {
      System.arraycopy(bytes, from, line, length, to - from);
      length += to - from;
    }
  }

  private void endLine() {
    if (length <= MAX_LINE && length > 0 && line[0] == 'e') {
      String text = new String(line, 0, length, StandardCharsets.ISO_8859_1);
      if (use(text)) {
        kept.accept(text);
      }
    }
    length = 0;
  }

  /** Returns the result after the last byte. Throws if this was not the page of an etcd member. */
  MemberMetrics end() throws IOException {
    Map<Latency, Histogram> complete = new HashMap<>();
    found.forEach(
        (latency, counts) -> {
          var histogram = new Histogram(counts);
          if (histogram.complete()) {
            complete.put(latency, histogram);
          }
        });
    if (memberId == 0 || !complete.containsKey(new Latency(Kind.WAL_FSYNC, 0))) {
      throw new IOException("the metrics are not those of an etcd member");
    }
    return new MemberMetrics(
        memberId,
        complete,
        quota,
        activePeers,
        new Traffic(sent, received, heartbeats),
        defragmenting);
  }

  /** Returns whether the line was needed. Most lines are not, and get no further than a prefix. */
  private boolean use(String text) {
    if (text.startsWith("etcd_server_")) {
      return read(ID, text, m -> memberId = id(m.group(1)))
          || read(QUOTA, text, m -> quota = number(m.group(1)));
    }
    if (text.startsWith("etcd_network_") && activePeers.size() + sent.size() < MAX_PEERS) {
      return read(ACTIVE_PEER, text, m -> activePeers.add(id(m.group(1))))
          || read(SENT, text, m -> sent.put(id(m.group(1)), number(m.group(2))))
          || read(HEARTBEATS, text, m -> heartbeats = number(m.group(1)))
          || (received.size() < MAX_PEERS
              && read(RECEIVED, text, m -> received.put(id(m.group(1)), number(m.group(2)))))
          || bucket(text);
    }
    return text.startsWith("etcd_disk_")
        && (bucket(text) || read(DEFRAGMENTING, text, _ -> defragmenting = true));
  }

  private static boolean read(Pattern pattern, String text, Consumer<Matcher> take) {
    Matcher matcher = pattern.matcher(text);
    boolean matches = matcher.matches();
    if (matches) {
      take.accept(matcher);
    }
    return matches;
  }

  private boolean bucket(String text) {
    Kind kind = KINDS.get(text.substring(0, Math.max(0, text.indexOf("_bucket{"))));
    Matcher bucket = BUCKET.matcher(text);
    if (kind == null || buckets >= MAX_BUCKETS || !bucket.matches()) {
      return false;
    }
    buckets++;
    String to = bucket.group(1);
    String bound = bucket.group(2);
    found
        .computeIfAbsent(new Latency(kind, to == null ? 0 : id(to)), latency -> new TreeMap<>())
        .put(
            bound.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(bound),
            number(bucket.group(3)));
    return true;
  }

  private static long id(String hex) {
    return Long.parseUnsignedLong(hex, 16);
  }

  private static long number(String text) {
    return (long) Double.parseDouble(text);
  }
}
