package dev.mainstay.operator.backup.offsite;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which objects in the bucket are no longer needed. Several clusters may write to one
 * folder. Each prunes only its own objects, and those of the clusters from before its restores.
 */
final class Retention {
  private static final Duration KEEP_ALL = Duration.ofDays(1);

  /** Today and 30 more. Only days with a backup count, so a pause costs no copy. */
  private static final int KEEP_DAYS = 31;

  /** S3 accepts requests from a clock that is this far off. fetch-backup.sh has the same limit. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(15);

  private Retention() {}

  private record Backup(ObjectName name, Instant uploaded) {
    boolean fromTheFuture() {
      return name.time().isAfter(uploaded.plus(CLOCK_SKEW));
    }

    Instant time() {
      return fromTheFuture() ? uploaded : name.time();
    }

    Instant day() {
      return time().truncatedTo(ChronoUnit.DAYS);
    }

    /** Without a cluster id, each node may belong to another cluster. */
    String source() {
      return name.cluster().isEmpty() ? name.node() : name.cluster();
    }
  }

  /**
   * The objects to delete, oldest first.
   *
   * @param stored the complete content of the topology's folder, with the times of the uploads by
   *     the store's clock
   * @param cluster of the sender
   * @param inUse the backup that was just sent, with its tools and keys
   */
  static List<ObjectName> expired(
      Map<ObjectName, Instant> stored, String cluster, Set<ObjectName> inUse, Instant now) {
    var clusters =
        stored.entrySet().stream()
            .filter(object -> object.getKey().isBackup())
            .map(object -> new Backup(object.getKey(), object.getValue()))
            .collect(groupingBy(backup -> backup.name().cluster()));
    var own = clusters.getOrDefault(cluster, List.of());
    var kept = new HashSet<>(inUse);
    var backups = new ArrayList<>(own);
    for (var other : clusters.values()) {
      if (!other.equals(own) && mayBeOneCluster(own, other)) {
        // This backup stays, because it is the proof that the two have run side by side.
        lastBeforeTheEndOf(other, own)
            .ifPresentOrElse(proof -> kept.add(proof.name()), () -> backups.addAll(other));
      }
    }
    var pruned = backups.stream().map(backup -> backup.name().cluster()).collect(toSet());
    var sorted =
        stored.keySet().stream()
            .filter(name -> pruned.contains(name.cluster()))
            .sorted(ObjectName.OLDEST_FIRST)
            .toList();
    kept.addAll(keptBackups(backups, now));
    sorted.stream()
        .filter(name -> !name.isBackup())
        .collect(groupingBy(name -> List.of(name.kind(), name.node(), name.cluster())))
        .values()
        .forEach(
            versions ->
                kept.addAll(
                    keptVersions(versions, backupTimes(kept, versions.getFirst().cluster()))));
    return sorted.stream().filter(name -> !kept.contains(name)).toList();
  }

  /** A restore changes etcd's id, but not the CA. Where that is unknown, a node's name must do. */
  private static boolean mayBeOneCluster(List<Backup> own, List<Backup> other) {
    var nodes = other.stream().map(backup -> backup.name().node()).collect(toSet());
    var ca = other.getFirst().name().ca();
    return own.stream()
        .map(Backup::name)
        .anyMatch(
            name ->
                (ca.isEmpty() || name.ca().isEmpty())
                    ? nodes.contains(name.node())
                    : ca.equals(name.ca()));
  }

  private static Optional<Backup> lastBeforeTheEndOf(List<Backup> other, List<Backup> own) {
    var end = Collections.max(other.stream().map(Backup::time).toList());
    return own.stream()
        .filter(backup -> backup.uploaded().isBefore(end))
        .max(Comparator.comparing(Backup::uploaded));
  }

  private static List<ObjectName> keptBackups(List<Backup> all, Instant now) {
    var days =
        all.stream()
            .map(Backup::day)
            .filter(day -> !day.isAfter(now))
            .distinct()
            .sorted(Comparator.reverseOrder())
            .limit(KEEP_DAYS)
            .toList();
    var recent = all.stream().filter(b -> !b.time().isBefore(now.minus(KEEP_ALL)));
    var daily =
        last(
            all.stream().filter(b -> days.contains(b.day())),
            b -> List.of(b.name().cluster(), b.day(), b.fromTheFuture()),
            Backup::time);
    var newest = last(all.stream().filter(b -> !b.fromTheFuture()), Backup::source, Backup::time);
    // If a node's clock was behind, the newest backup has an old name.
    var lastSent = last(all.stream(), Backup::source, Backup::uploaded);
    return Stream.of(recent, daily, newest, lastSent).flatMap(s -> s.map(Backup::name)).toList();
  }

  /** The last backup of each group. */
  private static Stream<Backup> last(
      Stream<Backup> backups, Function<Backup, Object> group, Function<Backup, Instant> time) {
    var order = Comparator.comparing(time).thenComparing(Backup::name, ObjectName.OLDEST_FIRST);
    return backups.collect(toMap(group, b -> b, BinaryOperator.maxBy(order))).values().stream();
  }

  private static NavigableSet<Instant> backupTimes(Set<ObjectName> objects, String cluster) {
    return objects.stream()
        .filter(name -> name.isBackup() && name.cluster().equals(cluster))
        .map(ObjectName::time)
        .collect(toCollection(TreeSet::new));
  }

  /**
   * Tools and keys are sealed after their backup, and are sent only when they have changed. So a
   * backup may need the last version before it or the first version after it.
   */
  private static Set<ObjectName> keptVersions(
      List<ObjectName> oldestFirst, NavigableSet<Instant> backupTimes) {
    var kept = new HashSet<>(Set.of(oldestFirst.getLast()));
    for (int i = 0; i < oldestFirst.size() - 1; i++) {
      var previous = i == 0 ? Instant.MIN : oldestFirst.get(i - 1).time();
      var next = oldestFirst.get(i + 1).time();
      if (!backupTimes.subSet(previous, true, next, true).isEmpty()) {
        kept.add(oldestFirst.get(i));
      }
    }
    return kept;
  }
}
