package dev.mainstay.operator.backup.offsite;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/** Decides which objects in the bucket are no longer needed. */
final class Retention {
  private static final Duration KEEP_ALL = Duration.ofDays(1);
  private static final Duration KEEP_DAILY = Duration.ofDays(30);

  private Retention() {}

  /**
   * The objects to delete, oldest first.
   *
   * @param stored the complete content of the topology's folder
   * @param inUse the backup that was just sent, with its tools and keys
   */
  static List<ObjectName> expired(
      Collection<ObjectName> stored, Set<ObjectName> inUse, Instant now) {
    var sorted = stored.stream().distinct().sorted(ObjectName.OLDEST_FIRST).toList();
    var kept = new HashSet<>(inUse);
    kept.addAll(keptBackups(sorted.stream().filter(ObjectName::isBackup).toList(), now));
    var backupTimes =
        kept.stream()
            .filter(ObjectName::isBackup)
            .map(ObjectName::time)
            .collect(toCollection(TreeSet::new));
    sorted.stream()
        .filter(name -> !name.isBackup())
        .collect(groupingBy(name -> name.kind() + " " + name.node()))
        .values()
        .forEach(versions -> kept.addAll(keptVersions(versions, backupTimes)));
    return sorted.stream().filter(name -> !kept.contains(name)).toList();
  }

  private static Set<ObjectName> keptBackups(List<ObjectName> oldestFirst, Instant now) {
    var kept = new HashSet<ObjectName>();
    var newestOfDay = new HashMap<Instant, ObjectName>();
    for (var backup : oldestFirst) {
      if (!backup.time().isBefore(now.minus(KEEP_ALL))) {
        kept.add(backup);
      } else if (!backup.time().isBefore(now.minus(KEEP_DAILY))) {
        newestOfDay.put(backup.time().truncatedTo(ChronoUnit.DAYS), backup);
      }
    }
    // A day that has one of the recent backups needs no other.
    kept.forEach(backup -> newestOfDay.remove(backup.time().truncatedTo(ChronoUnit.DAYS)));
    kept.addAll(newestOfDay.values());
    if (!oldestFirst.isEmpty()) {
      kept.add(oldestFirst.getLast());
    }
    return kept;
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
