package dev.mainstay.operator.backup.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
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
        int before = names.size();

        // When
        var surplus = Retention.surplus(names, made, keep);
        surplus.forEach(names::remove);

        // Then
        assertThat(names).as("seed %d", seed).contains(made).hasSize(Math.min(before, keep));
        for (var deleted : surplus) {
          assertThat(names.headSet(deleted)).as("seed %d", seed).isSubsetOf(made);
        }
      }
    }
  }
}
