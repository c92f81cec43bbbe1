package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.backup.folder.StoredBackups;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which backups go when space is short. The folder has one for each day, and keep is 8. */
class DiskSpaceCheckTest {
  private static final long MIB = 1 << 20;
  private static final Instant NOW = Instant.parse("2026-12-27T09:15:00Z");

  @TempDir Path path;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # case,                          GiB, free %, MiB, keepDays, before, after, full
          images fill the disk,             60, 18,      14, 31,       15,     15,    false
          just below the margin,            60, 15.4,    14, 31,       15,     12,    false
          history cannot lift the disk,     60, 14,      14, 31,       15,     15,    false
          history lifts the disk,          100, 14,     500, 31,       15,     10,    false
          only keep would lift the disk,   100, 14,     500, 31,       10,     10,    false
          the same without keepDays,       100, 14,     500,  0,        8,      8,    false
          keep goes at 10 %,               100, 10.5,   500,  0,        8,      6,    false
          keep goes to prevent evictions,  100, 15.5,   500,  0,        8,      6,    false
          nothing makes room,              100, 3,      500, 31,       15,     15,    true
          disk cannot be measured,           0, 0,      500, 31,       15,     15,    true
          """)
  void deletesOnlyWhatIsNeeded(
      String name,
      long diskGib,
      double percent,
      long mib,
      int keepDays,
      int before,
      int after,
      boolean full)
      throws IOException {
    // Given
    var names = new ArrayList<String>();
    for (int day = before; day > 0; day--) {
      names.add(StoredBackups.write(path, NOW.minus(Duration.ofDays(day)), mib * MIB));
    }
    var check = check(diskGib << 30, percent, keepDays);

    for (int run = 0; run < 2; run++) {
      // When no backup follows, as after a failed save
      var refusal = catchThrowableOfType(BackupException.class, () -> check.makeRoom(mib * MIB));
      check.trimHistory();

      // Then
      assertThat(new BackupFolder(path).stored())
          .extracting(b -> b.name())
          .isEqualTo(names.subList(before - after, before));
      assertThat(refusal != null).as("refused").isEqualTo(full);
      assertThat(Files.exists(path.resolve("history.shortened")))
          .as("reported")
          .isEqualTo(after < before);
    }
  }

  private DiskSpaceCheck check(long total, double percentFree, int keepDays) {
    long withoutBackups = (long) (total * percentFree / 100) + used();
    var pod =
        new Pod(
            new Pod.Folders(
                path, "/backups", path, path, path, path, path, new DataDirectory(path, ""), path),
            List.of(),
            Pod.Limits.DEFAULT,
            _ -> new DiskSpace(Math.min(total, withoutBackups - used()), total),
            InstantSource.fixed(NOW),
            () -> 0,
            _ -> {});
    var snapshot = new BackupOrder.Snapshot("m0", "", "", null);
    var order =
        new BackupOrder(
            "main", "cp-1", true, "ab", List.of(), 8, snapshot, false, false, keepDays, false,
            List.of(), 0, null, null);
    return new DiskSpaceCheck(pod, order, new BackupFolder(path));
  }

  private long used() {
    return Stream.of(path.toFile().listFiles((_, name) -> name.endsWith(".db")))
        .mapToLong(file -> file.length())
        .sum();
  }
}
