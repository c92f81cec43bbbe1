package dev.mainstay.operator.backup.folder;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which backups of a node are deleted, and which are reported. It counts hours and days
 * that have a backup instead of ages, so that neither a pause nor a wrong clock ends the history.
 *
 * @param keepDays 0 if only the newest {@code keep} backups stay
 * @param limited see {@link LimitedBackups}. They hold their places in the history
 */
public record Retention(int keep, int keepDays, Instant now, List<StoredBackup> limited) {
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);
  private static final List<Duration> STEPS = List.of(Duration.ofHours(1), Duration.ofHours(4));
  private static final int PER_STEP = 6;
  private static final int MAX_SPARED = 3;
  private static final Duration SPARED_FOR = Duration.ofDays(7);

  /** Why a backup stays. When space is short, the backups go in this order. */
  private enum Rank {
    SURPLUS,
    HOURLY,
    DAILY,
    FUTURE,
    RECENT,
    SPARED
  }

  /** The backups that nothing keeps, now that {@code justMade} is proven. */
  public List<StoredBackup> surplus(Collection<StoredBackup> backups, String justMade) {
    return upTo(Rank.SURPLUS, backups, justMade);
  }

  /** The backups beyond {@code keep} that are not spared, least valuable first. */
  public List<StoredBackup> additional(Collection<StoredBackup> backups) {
    return withoutNewest(Rank.DAILY, backups);
  }

  /** All that may go to make room for a new backup, least valuable first. */
  public List<StoredBackup> expendable(Collection<StoredBackup> backups) {
    return withoutNewest(Rank.SPARED, backups);
  }

  /**
   * What has to go, as far as anything may, so that the backups do not grow beyond {@code limit}.
   * That is no more than the {@code added} bytes, because a restore can bring a lower limit back.
   */
  public List<StoredBackup> beyond(long limit, long added, List<StoredBackup> oldestFirst) {
    var spared =
        new HashSet<>(last(2, oldestFirst.stream().filter(b -> !isFuture(b.time(), now)).toList()));
    spared.addAll(
        oldestFirst.stream()
            .collect(toMap(StoredBackup::clusterId, b -> b, (_, later) -> later))
            .values());
    long excess =
        Math.min(added, oldestFirst.stream().mapToLong(StoredBackup::bytes).sum() - limit);
    var result = new ArrayList<StoredBackup>();
    for (var backup : withoutNewest(Rank.RECENT, oldestFirst)) {
      if (excess > 0 && backup.limitable() && backup.chosen() == null && !spared.contains(backup)) {
        result.add(backup);
        excess -= backup.bytes();
      }
    }
    return result;
  }

  /** The backups of {@link #limited} that the node would still have without its limit. */
  public List<StoredBackup> missed(Collection<StoredBackup> backups) {
    return ranks(backups, "").entrySet().stream()
        .filter(e -> e.getValue() != Rank.SURPLUS && !backups.contains(e.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** After a jump of the clock, only the revision tells which backup was taken last. */
  private List<StoredBackup> withoutNewest(Rank limit, Collection<StoredBackup> backups) {
    var result = new ArrayList<>(upTo(limit, backups, ""));
    backups.stream()
        .filter(b -> !isFuture(b.time(), now))
        .max(comparing(StoredBackup::name))
        .ifPresent(result::remove);
    backups.stream()
        .max(comparingLong(StoredBackup::revision).thenComparing(StoredBackup::name))
        .ifPresent(result::remove);
    return result;
  }

  private List<StoredBackup> upTo(Rank limit, Collection<StoredBackup> backups, String justMade) {
    return ranks(backups, justMade).entrySet().stream()
        .filter(e -> e.getValue().compareTo(limit) <= 0 && backups.contains(e.getKey()))
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  private Map<StoredBackup, Rank> ranks(Collection<StoredBackup> backups, String justMade) {
    var names = backups.stream().map(StoredBackup::name).toList();
    // After the clock was set back, the backup just made does not have the newest name.
    var sorted =
        Stream.concat(backups.stream(), limited.stream().filter(b -> !names.contains(b.name())))
            .sorted(
                comparing((StoredBackup b) -> b.name().equals(justMade))
                    .thenComparing(StoredBackup::name))
            .toList();
    var future =
        sorted.stream().filter(b -> isFuture(b.time(), now) && !b.name().equals(justMade)).toList();
    var past = sorted.stream().filter(b -> !future.contains(b)).toList();
    var recent = last(Math.max(keep, 1), past);

    var ranks = new LinkedHashMap<StoredBackup, Rank>();
    raise(ranks, sorted, Rank.SURPLUS);
    raise(ranks, recent, Rank.RECENT);
    // It may be the present clock that is wrong, so one of these always stays.
    raise(ranks, last(Math.max(keep - past.size(), 1), future), Rank.FUTURE);
    if (keepDays > 0) {
      rankHistory(ranks, past);
      rankHistory(ranks, future);
      raise(ranks, chosen(sorted, recent.isEmpty() ? now : recent.getFirst().time()), Rank.SPARED);
    }
    return ranks;
  }

  private void rankHistory(Map<StoredBackup, Rank> ranks, List<StoredBackup> oldestFirst) {
    for (var step : STEPS) {
      raise(ranks, last(PER_STEP, firstOfEach(step, oldestFirst)), Rank.HOURLY);
    }
    var daily = last(keepDays + 1, firstOfEach(Duration.ofDays(1), oldestFirst));
    raise(ranks, daily, Rank.DAILY);
    // A restore changes the id. The last backup before it has what the restore has discarded.
    var lastOfCluster = new HashMap<String, StoredBackup>();
    oldestFirst.stream()
        .dropWhile(b -> !daily.contains(b))
        .forEach(b -> lastOfCluster.put(b.clusterId(), b));
    raise(ranks, lastOfCluster.values(), Rank.SPARED);
  }

  /** {@code reached}: a time that all recent backups confirm, unlike one reading of the clock. */
  private List<StoredBackup> chosen(List<StoredBackup> backups, Instant reached) {
    return last(
        MAX_SPARED,
        backups.stream()
            .filter(b -> b.chosen() != null && !b.chosen().plus(SPARED_FOR).isBefore(reached))
            .sorted(
                comparing(
                    b -> requireNonNull(b.chosen()),
                    comparing((Instant time) -> isFuture(time, now) ? Instant.MIN : time)))
            .toList());
  }

  private static List<StoredBackup> firstOfEach(Duration period, List<StoredBackup> oldestFirst) {
    var first = new LinkedHashMap<Long, StoredBackup>();
    oldestFirst.forEach(b -> first.putIfAbsent(b.time().getEpochSecond() / period.toSeconds(), b));
    return List.copyOf(first.values());
  }

  private static List<StoredBackup> last(int count, List<StoredBackup> backups) {
    return backups.subList(Math.max(0, backups.size() - count), backups.size());
  }

  private static void raise(
      Map<StoredBackup, Rank> ranks, Collection<StoredBackup> backups, Rank rank) {
    backups.forEach(b -> ranks.merge(b, rank, (old, _) -> old.compareTo(rank) > 0 ? old : rank));
  }

  /** A backup from the future is left out. It would look current however old it is. */
  public static Optional<ProvenBackup> newest(Collection<ProvenBackup> backups, Instant now) {
    return backups.stream()
        .filter(backup -> !isFuture(Instant.parse(backup.time()), now))
        .max(comparing(ProvenBackup::name));
  }

  private static boolean isFuture(Instant time, Instant now) {
    return time.isAfter(now.plus(CLOCK_TOLERANCE));
  }
}
