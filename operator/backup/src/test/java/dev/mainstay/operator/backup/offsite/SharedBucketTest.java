package dev.mainstay.operator.backup.offsite;

import static java.time.temporal.ChronoUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.offsite.ObjectName.Kind;
import dev.mainstay.operator.testing.Seeded;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Two clusters write to one folder for months, with pauses, clock jumps and restores. */
class SharedBucketTest {
  private final Map<ObjectName, Instant> bucket = new HashMap<>();

  /** Both begin with a version that puts no id into the names. */
  private final String[] ids = {"", ""};

  private final Duration[] clockErrors = {Duration.ZERO, Duration.ZERO};

  /** By what they are needed as, a backup and its keys. */
  private final Map<String, Set<ObjectName>> needed = new HashMap<>();

  private final TreeMap<Instant, Map<String, ObjectName>> daily = new TreeMap<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @Seeded(value = 12, from = 0)
  void eachClusterKeepsItsNewestBackupAndItsDailyCopies(int seed) {
    var random = new Random(seed);
    for (int step = 0; step < 400; step++) {
      // Given
      int writer = random.nextInt(2);
      now = now.plus(Duration.ofMinutes(random.nextInt(15, 600)));
      switch (random.nextInt(100)) {
        case 0 -> now = now.plus(Duration.ofDays(random.nextInt(60)));
        case 1, 2 -> ids[writer] = "%016x.0123abc%d".formatted(random.nextLong(), writer);
        case 3, 4 -> clockErrors[writer] = Duration.ofDays(random.nextInt(1, 90));
        case 5 -> clockErrors[writer] = Duration.ofDays(-5000);
        case 6, 7, 8, 9, 10, 11, 12, 13 -> clockErrors[writer] = Duration.ZERO;
        default -> {}
      }

      // When
      send(writer, "cp-" + writer + random.nextInt(3));

      // Then
      needed.forEach((what, objects) -> assertThat(objects).as(what).allMatch(bucket::containsKey));
      for (var day : daily.tailMap(now.minus(Duration.ofDays(30))).values()) {
        assertThat(day.values()).allMatch(bucket::containsKey);
      }
    }
    for (int writer = 0; writer < 2; writer++) {
      clockErrors[writer] = Duration.ZERO;
      send(writer, "cp-" + writer + "0");
    }
    assertThat(bucket.keySet()).filteredOn(ObjectName::isBackup).hasSizeLessThan(120);
  }

  private void send(int writer, String node) {
    var time = now.plus(clockErrors[writer]);
    var id = ids[writer];
    var backup = new ObjectName(Kind.BACKUP, time, node, id, "");
    var keys = new ObjectName(Kind.KEYS, time.plusSeconds(5), node, id, "0".repeat(16));
    for (var object : List.of(backup, keys)) {
      bucket.put(ObjectName.parse(object.file()).orElseThrow(), now);
    }
    var sent = Set.of(backup, keys);
    needed.put("last upload of " + writer + " " + id, sent);
    if (time.equals(now)) {
      needed.put("newest with a true time of " + writer + " " + id, sent);
      daily.computeIfAbsent(now.truncatedTo(DAYS), _ -> new HashMap<>()).put(id, backup);
    }
    Retention.expired(bucket, id, sent, time.isBefore(now) ? time : now).forEach(bucket::remove);
  }
}
