package dev.mainstay.operator.backup.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RetentionTest {
  @Test
  void keepsTheLastSuccessThroughClockJumpsAndFailures() {
    for (int seed = 0; seed < 200; seed++) {
      // Given
      var random = new Random(seed);
      var names = new TreeSet<String>();
      var stored = new ArrayList<StoredBackup>();
      var now = Instant.parse("2026-12-27T09:15:00Z");
      for (int run = 0; run < 50; run++) {
        now =
            now.plusSeconds(
                random.nextInt(5) == 0 ? random.nextLong(-100_000_000, 100_000_000) : 900);
        if (random.nextInt(3) == 0) {
          // The run fails, and only the clock moves on.
          continue;
        }
        var made = BackupName.of(now, "cp-1");
        names.add(made);
        int keep = random.nextInt(2, 6);
        var limit = BackupName.of(now.plusSeconds(300), "cp-1");
        var past = names.headSet(limit, true);
        var future = names.tailSet(limit, false);
        int pastBefore = past.size();
        int futureBefore = future.size();
        stored.add(new StoredBackup(made, now, "ab", run, 1, now, false));

        // When
        var surplus = new Retention(keep, 0, now, List.of()).surplus(stored, made);
        stored.removeAll(surplus);
        surplus.forEach(deleted -> names.remove(deleted.name()));

        // Then
        assertThat(past).as("seed %d", seed).contains(made).hasSize(Math.min(pastBefore, keep));
        assertThat(future)
            .as("seed %d", seed)
            .hasSize(Math.min(futureBefore, Math.max(1, keep - pastBefore)));
        for (var deleted : surplus) {
          var group = deleted.name().compareTo(limit) > 0 ? future : past;
          assertThat(group.headSet(deleted.name())).as("seed %d", seed).isSubsetOf(made);
        }
      }
    }
  }
}
