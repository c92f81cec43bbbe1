package dev.mainstay.operator.backup.folder;

import static java.time.temporal.ChronoUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Seeded;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The backups of one node over weeks. The number of a repetition is its seed. */
class RandomMonthsTest {
  private static final long PERCENT = 10L << 30;
  private static final int KEEP = 8;
  private static final int PER_DAY = 48;

  private final List<StoredBackup> stored = new ArrayList<>();
  private final List<StoredBackup> taken = new ArrayList<>();
  private Instant now = Instant.parse("2026-12-01T00:10:00Z");
  private Duration clockError = Duration.ZERO;
  private int percentOfOthers;
  private int clusterId;

  @Test
  void stepsGrowWithAge() {
    // When
    takeRegular(30 * PER_DAY - 1);

    // Then
    assertThat(stored)
        .extracting(backup -> (int) Duration.between(backup.time(), now).toHours())
        .containsExactly(
            191, 167, 143, 119, 95, 71, 47, 23, 19, 15, 11, 7, 5, 4, 3, 3, 2, 2, 1, 1, 0, 0);
  }

  @Test
  void newestThreeRequestedBackupsStayForAWeek() {
    // Given
    takeRegular(1);
    for (int i = 0; i < 4; i++) {
      take(true);
    }
    var spared = List.copyOf(taken.subList(2, 5));

    // When, Then
    takeRegular(7 * PER_DAY);
    assertThat(stored).containsAll(spared).doesNotContain(taken.get(1));
    takeRegular(PER_DAY);
    assertThat(stored).doesNotContainAnyElementsOf(spared);
  }

  @Seeded(5)
  void eachDayAndEachClusterOfTheWeekHasABackup(int seed) {
    var random = new Random(seed);
    for (int i = 0; i < 60; i++) {
      // Given a pause, or a restore
      now = now.plus(Duration.ofHours(random.nextInt(8) == 0 ? random.nextInt(300) : 0));
      clusterId += random.nextInt(5) == 0 ? 1 : 0;

      // When
      takeRegular(random.nextInt(1, PER_DAY));

      // Then
      var days = days(taken).reversed().stream().limit(8).toList();
      assertThat(days(stored)).containsAll(days);
      for (int next = 1; next < taken.size(); next++) {
        var backup = taken.get(next - 1);
        if (!backup.clusterId().equals(taken.get(next).clusterId())
            && backup.time().isAfter(days.getLast())) {
          assertThat(stored).contains(backup);
        }
      }
    }
  }

  @Seeded(10)
  void backupTakenLastSurvivesAnything(int seed) {
    var random = new Random(seed);
    takeRegular(1);
    for (int i = 0; i < 30 * PER_DAY; i++) {
      // Given
      switch (random.nextInt(150)) {
        case 0 -> now = now.plus(Duration.ofHours(random.nextInt(1000)));
        case 1 -> clockError = Duration.ofSeconds(random.nextLong(-50_000_000, 50_000_000));
        case 2, 3 -> clockError = Duration.ZERO;
        case 4 -> clusterId++;
        case 5, 6 -> percentOfOthers = random.nextInt(40, 95);
        default -> {}
      }

      // When
      boolean succeeded = take(random.nextInt(40) == 0);

      // Then: the reserve, the work and the two protected backups need less than 20 %
      assertThat(succeeded || percentOfOthers > 80).as("room was made").isTrue();
      assertThat(stored).contains(taken.getLast());
    }
  }

  private void takeRegular(int count) {
    for (int i = 0; i < count; i++) {
      assertThat(take(false)).isTrue();
    }
  }

  /** The steps of a pod, half an hour after the last. Returns whether there was room. */
  private boolean take(boolean requested) {
    now = now.plus(Duration.ofMinutes(30));
    var time = now.plus(clockError);
    var retention = new Retention(KEEP, 7, time, List.of());
    var expendable = retention.expendable(stored);
    boolean evicting = disk().free() < 15 * PERCENT;
    var freed =
        disk().toReach(disk().neededForBackup(PERCENT, retention.additional(stored)), expendable);
    if (freed.isEmpty()) {
      return false;
    }
    stored.removeAll(freed.get());
    assertThat(taken.isEmpty() || stored.contains(taken.getLast()))
        .as("a failed save would leave the last backup")
        .isTrue();
    assertThat(disk().free() - 2 * PERCENT).isGreaterThan((evicting ? 10 : 15) * PERCENT);

    var made =
        new StoredBackup(
            BackupName.of(time, "cp-1"),
            time,
            "id-" + clusterId,
            taken.size(),
            PERCENT,
            requested ? time : null,
            false);
    taken.add(made);
    stored.add(made);
    stored.removeAll(retention.surplus(stored, made.name()));
    var additional = retention.additional(stored);
    stored.removeAll(
        disk().toReach(disk().neededForHistory(PERCENT), additional).orElse(List.of()));
    return true;
  }

  private DiskSpace disk() {
    return new DiskSpace((100 - percentOfOthers - stored.size()) * PERCENT, 100 * PERCENT);
  }

  private static List<Instant> days(List<StoredBackup> backups) {
    return backups.stream().map(backup -> backup.time().truncatedTo(DAYS)).distinct().toList();
  }
}
