package dev.mainstay.operator.backup.take;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.backup.folder.LimitedBackups;
import dev.mainstay.operator.backup.folder.StoredBackup;
import dev.mainstay.operator.backup.folder.StoredBackups;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.testing.Seeded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The disks have 1000 bytes. */
class HistoryLimitTest {
  @TempDir Path root;
  private Instant now = Instant.parse("2026-12-01T00:00:00Z");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the kubelet's disk,        scratch, 10,  20, 5",
    "etcd's disk,               data,    10,  20, 5",
    "a disk of its own,         '',      10,  20, 8",
    "a higher limit,            scratch, 100, 20, 8",
    "a small database,          scratch, 10,  12, 8",
    "the newest two always stay, scratch, 10, 300, 2"
  })
  void historyStopsGrowingOnASharedDisk(
      String name, String shared, int percent, int bytes, int left) throws IOException {
    // When
    for (int i = 0; i < 12; i++) {
      now = now.plus(Duration.ofMinutes(1));
      backUp("node", shared, percent, 0, bytes, "limitable=true\n");
    }

    // Then
    assertThat(stored("node")).hasSize(left).last().returns(now, StoredBackup::time);
    assertThat(new LimitedBackups(root.resolve("node")).any()).isEqualTo(left < 8);
  }

  @Test
  void lowerLimitDeletesNoMoreThanTheNewBackupAdds() throws IOException {
    // Given
    for (int i = 0; i < 6; i++) {
      now = now.plus(Duration.ofMinutes(1));
      backUp("node", "scratch", 100, 0, 100, "limitable=true\n");
    }

    // When a restore has brought the default back
    now = now.plus(Duration.ofMinutes(1));
    backUp("node", "scratch", 10, 0, 100, "limitable=true\n");

    // Then
    assertThat(stored("node")).hasSize(6);
  }

  @Seeded(value = 3, from = 0)
  void olderAndRequestedBackupsExpireAsWithoutTheLimit(int seed) throws IOException {
    var random = new Random(seed);
    Predicate<StoredBackup> spared = backup -> !backup.limitable() || backup.chosen() != null;
    for (int step = 0; step < 70; step++) {
      // Given an upgrade after 20 backups
      now = now.plus(Duration.ofMinutes(random.nextInt(15, 900)));
      var marks =
          (step < 20 ? "" : "limitable=true\n")
              + (random.nextInt(15) == 0 ? "requested=true\n" : "");

      // When
      backUp("limited", "scratch", 10, 7, 30, marks);
      backUp("free", "", 10, 7, 30, marks);

      // Then
      assertThat(stored("limited").stream().filter(spared).toList())
          .isEqualTo(stored("free").stream().filter(spared).toList());
      assertThat(stored("limited")).filteredOn(spared.negate()).hasSizeLessThanOrEqualTo(3);
    }
    assertThat(stored("limited")).allMatch(StoredBackup::limitable);
  }

  private List<StoredBackup> stored(String node) throws IOException {
    return new BackupFolder(root.resolve(node)).stored();
  }

  private void backUp(
      String node, String shared, int percent, int keepDays, int bytes, String marks)
      throws IOException {
    var path = Files.createDirectories(root.resolve(node));
    var name = StoredBackups.write(path, now, bytes);
    Files.writeString(path.resolve(name + ".info"), marks, APPEND);
    var pod =
        new Pod(
            new Pod.Folders(
                path,
                "/backups",
                root,
                root.resolve("scratch"),
                root,
                root,
                root,
                new DataDirectory(root, "/data"),
                root),
            List.of(),
            Pod.Limits.DEFAULT,
            other ->
                new DiskSpace(
                    0, other.equals(path) || other.equals(root.resolve(shared)) ? 1000 : 1),
            InstantSource.fixed(now),
            () -> 0,
            _ -> {});
    var order =
        new BackupOrder(
            "main", "cp-1", true, "ab", List.of(), 8, null, false, false, keepDays, false,
            List.of(), percent, null, null);
    var check = new DiskSpaceCheck(pod, order, new BackupFolder(path));
    new BackupFolder(path).prune(name, check.retention());
    check.limitHistory(bytes);
  }
}
