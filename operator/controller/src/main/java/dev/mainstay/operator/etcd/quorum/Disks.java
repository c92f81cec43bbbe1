package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the one voter whose disk is much slower than those of all others. A fixed limit would also
 * accuse storage that all members share, where no other member is better.
 *
 * @param syncs by id of a voter
 * @param suspect what the last round alone has found
 * @param slow a suspect that has lasted. Its figures stay, so that the status does not change with
 *     each round
 * @param confirmedAt the last round in which {@code slow} was the suspect
 */
public record Disks(
    Map<Long, Syncs> syncs, @Nullable Slow suspect, @Nullable Slow slow, Instant confirmedAt) {
  static final Disks NONE = new Disks(Map.of(), null, null, Instant.EPOCH);

  /** Ten times what etcd recommends at most. */
  public static final Duration SLOW_SYNC = Duration.ofMillis(100);

  private static final int TIMES_SLOWER = 5;

  /** When all disks become slow, the pages of the members show that some seconds apart. */
  private static final Duration BEGINS_AFTER = Duration.ofSeconds(10);

  private static final Duration ENDS_AFTER = Duration.ofSeconds(30);

  public Disks {
    syncs = Map.copyOf(syncs);
  }

  /** The median sync of a member, and the highest median of the other voters. */
  public record Slow(long member, long millis, long othersMillis, Instant since) {}

  Disks next(Assessment seen, boolean backupRuns, Instant now) {
    Map<Long, Reading> pages = seen.performance().recent();
    boolean busy = backupRuns || pages.values().stream().anyMatch(r -> r.page().defragmenting());
    if (busy && slow == null) {
      return NONE; // such work slows one disk, and ends by itself
    }
    Map<Long, Syncs> all = new HashMap<>();
    Map<Long, Double> medians = new HashMap<>();
    for (MemberResult voter : seen.findings()) {
      long id = voter.member().id();
      if (!voter.member().learner() && voter.answered()) {
        Syncs own = syncs.getOrDefault(id, Syncs.NONE).next(pages.get(id), now);
        all.put(id, own);
        own.median(now).ifPresent(millis -> medians.put(id, millis));
      }
    }
    Slow found = medians.size() == seen.membership().voters() ? outlier(medians, now) : null;
    if (found != null && isSlow(found.member)) {
      return new Disks(all, busy ? null : found, slow, now);
    }
    if (found != null
        && MemberTrack.heldFor(found.since, now, BEGINS_AFTER)
        && pages.keySet().containsAll(medians.keySet())) {
      return new Disks(all, found, found, now);
    }
    boolean over =
        Duration.between(confirmedAt, now).abs().compareTo(ENDS_AFTER) >= 0
            || medians.entrySet().stream()
                .anyMatch(
                    other -> !isSlow(other.getKey()) && other.getValue() > SLOW_SYNC.toMillis());
    return new Disks(all, busy ? null : found, over ? null : slow, confirmedAt);
  }

  private @Nullable Slow outlier(Map<Long, Double> medians, Instant now) {
    if (medians.size() < 3) {
      return null;
    }
    List<Map.Entry<Long, Double>> slowestFirst =
        medians.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList().reversed();
    long member = slowestFirst.getFirst().getKey();
    double own = slowestFirst.getFirst().getValue();
    double others = slowestFirst.get(1).getValue();
    if (others > SLOW_SYNC.toMillis()
        || own <= SLOW_SYNC.toMillis()
        || own <= TIMES_SLOWER * others) {
      return null;
    }
    Instant since = suspect != null && suspect.member == member ? suspect.since : now;
    return new Slow(member, Math.round(own), (long) Math.ceil(others), since);
  }

  public boolean isSlow(long member) {
    return slow != null && slow.member == member;
  }

  /** The slow member, if the last round has confirmed it, and no backup or defragmentation runs. */
  public Optional<Slow> confirmed() {
    return Optional.ofNullable(slow).filter(_ -> suspect != null && isSlow(suspect.member));
  }

  /** Names the slow member with both figures, and says what to check; empty if there is none. */
  public Optional<String> describe(Assessment seen) {
    return Optional.ofNullable(slow)
        .flatMap(
            disk ->
                member(seen)
                    .map(
                        found ->
                            "%s: the median WAL fsync takes about %d ms, and at most %d ms on the other members. Check that disk and what else uses it (iostat -x)."
                                .formatted(found.title(), disk.millis, disk.othersMillis)));
  }

  public Optional<MemberResult> member(Assessment seen) {
    return seen.findings().stream().filter(f -> isSlow(f.member().id())).findFirst();
  }
}
