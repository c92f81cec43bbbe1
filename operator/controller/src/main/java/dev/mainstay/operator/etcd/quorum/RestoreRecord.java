package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the record that the script {@code restore} leaves in etcd, and follows which of the former
 * members are still missing. Pure. The format is in docs/dev/formats.md.
 */
public final class RestoreRecord {
  public static final String KEY = "/mainstay.dev/restore";

  /** Names become part of a command for root. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

  private static final Pattern TIME = Pattern.compile("[0-9]{4}-[0-9TZ:.+-]{15,30}");

  // The limits of the schema.
  private static final int MOST_NODES = 16;
  private static final int LONGEST_BACKUP = 300;

  private static final int LONGEST_RECORD = 8192;
  private static final int LONGEST_NAMES = 100;

  private RestoreRecord() {}

  /**
   * The restore after a round. The record itself never changes, so a node that the last round or
   * the resource no longer awaits is never awaited again.
   */
  static @Nullable RestoreStatus next(@Nullable RestoreStatus known, Round round, Assessment seen) {
    RestoreStatus written = round.writtenRestore();
    RestoreStatus now =
        round.restoreRecord() != null && seen.quorate()
            ? parse(round.restoreRecord(), seen.membership().clusterId())
            : known != null ? known : written;
    if (now == null) {
      return null;
    }
    List<String> missing =
        awaited(now).stream()
            .filter(name -> !same(now, known) || awaited(known).contains(name))
            .filter(name -> !same(now, written) || awaited(written).contains(name))
            // Without a quorum, the member list may be that of the cluster before the restore.
            .filter(name -> !seen.quorate() || !(votes(name, seen) || deleted(name, round, seen)))
            .toList();
    return new RestoreStatus(
        now.time(), now.node(), now.backup(), now.backupTime(), missing.isEmpty() ? null : missing);
  }

  private static boolean votes(String name, Assessment seen) {
    return seen.membership().members().stream()
        .anyMatch(m -> !m.learner() && m.name().equals(name));
  }

  private static boolean deleted(String name, Round round, Assessment seen) {
    return seen.nodesKnown()
        && Stream.concat(round.nodes().stream(), round.otherNodes().stream())
            .noneMatch(node -> node.name().equals(name));
  }

  /** Null if the text is no record, or came into this cluster with the data of an earlier one. */
  static @Nullable RestoreStatus parse(String text, long clusterId) {
    Map<String, String> values = new HashMap<>();
    Excerpt.cut(text, LONGEST_RECORD)
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.putIfAbsent(pair[0], pair[1].strip()));
    String time = time(values.getOrDefault("time", ""));
    String node = values.getOrDefault("node", "");
    if (!"1".equals(values.get("format"))
        || !"%016x".formatted(clusterId).equals(values.get("cluster-id"))
        || time == null
        || !NAME.matcher(node).matches()) {
      return null;
    }
    String backup = values.getOrDefault("backup", "").replaceAll("[^ -~]", "?");
    return new RestoreStatus(
        time,
        node,
        backup.isEmpty() ? null : Excerpt.cut(backup, LONGEST_BACKUP),
        time(values.getOrDefault("backup-time", "")),
        Stream.of(values.getOrDefault("members", "").split(" "))
            .filter(NAME.asMatchPredicate())
            .distinct()
            .limit(MOST_NODES)
            .toList());
  }

  private static @Nullable String time(String text) {
    return TIME.matcher(text).matches()
        ? Timestamps.parse(text).map(Timestamps::format).orElse(null)
        : null;
  }

  /** Whether both describe one restore, whichever nodes they await. */
  public static boolean same(RestoreStatus one, @Nullable RestoreStatus other) {
    return other != null && one.time().equals(other.time()) && one.node().equals(other.node());
  }

  /** The sentence for the Event, the history and the page. */
  public static String describe(RestoreStatus restore) {
    String source =
        restore.backup() == null
            ? "rebuilt from the member's own data"
            : "restored from the backup "
                + restore.backup()
                + (restore.backupTime() == null ? "" : " (taken at " + restore.backupTime() + ")");
    return "etcd was %s on node %s at %s.".formatted(source, restore.node(), restore.time());
  }

  /** What to do about the missing nodes; an empty text if there are none. */
  public static String advice(@Nullable RestoreStatus restore) {
    return restore == null || awaited(restore).isEmpty()
        ? ""
        : ("After the restore, let %s rejoin: run \"/var/lib/mainstay/etcd/restore rejoin %s\" as root on each,"
                + " or run restore-cluster.sh again. If a node is gone for good, delete its Node."
                + " Before you switch one on, read docs/recovery.md#a-node-that-was-off.")
            .formatted(
                Excerpt.start(String.join(", ", awaited(restore)), LONGEST_NAMES), restore.node());
  }

  private static List<String> awaited(@Nullable RestoreStatus restore) {
    return restore == null
        ? List.of()
        : Objects.requireNonNullElse(restore.awaitedNodes(), List.of());
  }
}
