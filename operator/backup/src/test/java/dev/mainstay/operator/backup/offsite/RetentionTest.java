package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.offsite.ObjectName.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
  private static final Instant NOW = Instant.parse("2026-12-27T09:15:00Z");

  @Test
  void keepsADayOfBackupsAndThenOnePerDay() {
    // Given
    var stored =
        Stream.iterate(NOW, time -> time.minus(Duration.ofMinutes(15)))
            .limit(40 * 96)
            .map(time -> new ObjectName(Kind.BACKUP, time, "cp-1", "", ""))
            .collect(Collectors.toCollection(HashSet::new));

    // When
    expired(stored, Set.of(), NOW).forEach(stored::remove);

    // Then
    assertThat(stored).hasSize(97 + 29);
  }

  @Test
  void deletesToolsThatNoBackupNeeds() {
    // Given
    var backup = new ObjectName(Kind.BACKUP, NOW, "cp-1", "", "");
    var stored = List.of(tools(-30), tools(-20), tools(-10), backup, tools(1), tools(2), tools(3));

    // When, Then
    assertThat(expired(stored, Set.of(), NOW)).containsExactly(tools(-30), tools(-20), tools(2));
  }

  @Test
  void whatIsNeededSurvivesAnyHistoryAndAnyClock() {
    for (int seed = 0; seed < 300; seed++) {
      // Given
      var random = new Random(seed);
      var stored = Stream.generate(() -> any(random)).limit(1 + random.nextInt(80)).toList();
      var sent = stored.getFirst();
      var now = NOW.plus(Duration.ofHours(random.nextInt(-1000, 1000)));

      // When
      var expired = expired(stored, Set.of(sent), now);

      // Then
      var kept = stored.stream().filter(name -> !expired.contains(name)).toList();
      assertThat(kept).as("seed %d", seed).contains(sent);
      for (var name : expired) {
        assertThat(mayBeDeleted(name, kept, now)).as("seed %d: %s", seed, name).isTrue();
      }
      assertThat(expired(kept, Set.of(sent), now)).as("seed %d", seed).isEmpty();
    }
  }

  /** The first cluster uploads for 20 days. The second begins on the given day, and ends on 80. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "another cluster,                  .0123abcd, .4567abcd, cp-1, 0,  false",
    "a new cluster on the same nodes,  .0123abcd, .4567abcd, cp-1, 20, false",
    "a rehearsal beside the cluster,   .0123abcd, .0123abcd, cp-1, 10, false",
    "two external etcds,               '',        '',        cp-1, 0,  false",
    "a later external etcd,            '',        '',        db-1, 20, false",
    "a restore,                        .0123abcd, .0123abcd, cp-1, 20, true",
    "a restore on new nodes,           .0123abcd, .0123abcd, cp-9, 20, true",
    "a restore of an external etcd,    '',        '',        cp-1, 20, true"
  })
  void onlyItsOwnRestoreEndsAClustersHistory(
      String name, String firstCa, String secondCa, String node, int begin, boolean expires) {
    // Given
    var first = "a".repeat(16) + firstCa;
    var second = "b".repeat(16) + secondCa;
    var stored = new HashMap<ObjectName, Instant>();

    // When
    for (int step = 0; step < 80 * 4; step++) {
      var time = NOW.plus(Duration.ofHours(6L * step));
      if (step < 20 * 4) {
        send(stored, new ObjectName(Kind.BACKUP, time, "cp-1", first, ""));
      }
      if (step >= begin * 4) {
        send(stored, new ObjectName(Kind.BACKUP, time, node, second, ""));
      }
    }

    // Then it has all five of its last 24 hours, and one for each of the 19 days before
    assertThat(stored.keySet())
        .filteredOn(n -> n.cluster().equals(first))
        .hasSize(expires ? 1 : 24);
    assertThat(stored.keySet()).filteredOn(n -> n.cluster().equals(second)).hasSizeBetween(31, 36);
  }

  private static void send(Map<ObjectName, Instant> stored, ObjectName backup) {
    stored.put(backup, backup.time());
    Retention.expired(stored, backup.cluster(), Set.of(backup), backup.time())
        .forEach(stored::remove);
  }

  private static List<ObjectName> expired(
      Collection<ObjectName> stored, Set<ObjectName> inUse, Instant now) {
    var uploads = stored.stream().distinct().collect(Collectors.toMap(n -> n, ObjectName::time));
    return Retention.expired(uploads, "", inUse, now);
  }

  private static boolean mayBeDeleted(ObjectName name, List<ObjectName> kept, Instant now) {
    var backups = kept.stream().filter(ObjectName::isBackup).map(ObjectName::time).toList();
    var time = name.time();
    if (name.isBackup()) {
      var newer = backups.stream().filter(other -> !other.isBefore(time)).toList();
      var day = time.truncatedTo(ChronoUnit.DAYS);
      return !newer.isEmpty()
          && time.isBefore(now.minus(Duration.ofDays(1)))
          && (time.isBefore(now.minus(Duration.ofDays(30)))
              || newer.stream().anyMatch(other -> other.truncatedTo(ChronoUnit.DAYS).equals(day)));
    }
    // A newer version stays, and for each backup a version stays that is at least as close to it.
    var versions = kept.stream().filter(name::isVersionOf).map(ObjectName::time).toList();
    return versions.stream().anyMatch(other -> !other.isBefore(time))
        && backups.stream()
            .allMatch(
                backup ->
                    versions.stream()
                        .anyMatch(
                            v ->
                                Integer.signum(v.compareTo(time))
                                        * Integer.signum(v.compareTo(backup))
                                    <= 0));
  }

  private static ObjectName any(Random random) {
    var kind = List.of(Kind.values()).get(random.nextInt(3));
    var time = NOW.minus(Duration.ofHours(random.nextInt(1200)));
    var digest = kind == Kind.BACKUP ? "" : "%016x".formatted(random.nextLong());
    return new ObjectName(kind, time, "cp-" + random.nextInt(3), "", digest);
  }

  private static ObjectName tools(int minutes) {
    return new ObjectName(Kind.TOOLS, NOW.plusSeconds(60L * minutes), "cp-1", "", "0".repeat(16));
  }
}
