package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.backup.folder.StoredBackups;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files a pod leaves on its node. Each older backup takes 1 % of the disk. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class HistoryTest extends WithLiveEtcd {
  private static final long PERCENT = 1L << 30;

  private FakeNode node;

  @BeforeEach
  void createNode(@TempDir Path folder) throws IOException {
    node = new FakeNode(folder);
  }

  @Test
  void fillingDiskFreesOldBackups() throws IOException {
    // Given
    var old = daily(8);
    leaveFree(8);

    // When
    var result = node.take(order(8, 0, false));

    // Then
    assertThat(result.failure()).isNull();
    assertThat(names()).containsAll(old.subList(3, 8)).hasSize(6);
    assertThat(result.historyShortened()).isTrue();
    assertThat(node.take(FakeNode.visit(List.of())).historyShortened()).isTrue();
    node.now = node.now.plus(Duration.ofDays(1));
    assertThat(node.take(FakeNode.visit(List.of())).historyShortened()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void roomOfTheOldestBackupIsALossOnlyIfTheNewOneFails(boolean fails) throws IOException {
    // Given
    var old = daily(8);
    leaveFree(10);
    node.onSave(fails ? "exit 1" : "real \"$@\"");

    // When
    var result = node.take(order(8, 0, false));

    // Then
    assertThat(names()).containsAll(old.subList(1, 8)).doesNotContain(old.getFirst());
    assertThat(result.historyShortened()).isEqualTo(fails);
  }

  @Test
  void nothingIsFreedIfOnlyTheNewestBackupWouldMakeRoom() throws IOException {
    // Given
    var old = daily(8);
    leaveFree(3);

    // When
    var result = node.take(order(2, 7, false));

    // Then
    assertThat(result.failure().cause()).isEqualTo(Cause.DISK_FULL);
    assertThat(names()).isEqualTo(old);
  }

  @Test
  void nothingIsFreedForAnotherDisk() throws IOException {
    // Given
    var old = daily(8);
    leaveFree(10);
    var own = node.disks;
    node.disks = path -> path.equals(node.scratch) ? new DiskSpace(0, PERCENT) : own.of(path);

    // When, Then
    assertThat(node.take(order(8, 0, false)).failure().message()).contains("scratch directory");
    assertThat(names()).isEqualTo(old);
  }

  @Test
  void backupNeverStartsEvictions() throws IOException {
    // Given
    leaveFree(15);

    // When, Then
    assertThat(node.take(order(8, 0, false)).failure())
        .isNotNull()
        .returns(Cause.DISK_FULL, failure -> failure.cause());
  }

  @Test
  void filesFromTheFuturePushOutNoRealBackup() throws IOException {
    // Given
    var old = daily(7);
    for (int day = 1; day <= 7; day++) {
      StoredBackups.write(node.backups, node.now.plus(Duration.ofDays(day)), 1);
    }

    // When
    node.take(order(8, 0, false));

    // Then
    assertThat(names()).containsAll(old).hasSize(9);
  }

  @Test
  void historyReachesBackAWeekUntilSpaceIsShort() throws IOException {
    // Given
    var old = daily(10);

    // When
    var result = node.take(order(2, 7, false));

    // Then
    assertThat(names()).containsAll(old.subList(3, 10)).hasSize(8);
    assertThat(result.oldestTime()).isEqualTo("2026-12-20T09:15:00Z");

    // When a pod only looks after the folder
    leaveFree(13);
    node.take(
        new BackupOrder(
            "main", "cp-1", true, "0", List.of(), 2, null, false, false, 7, false, List.of(), 0,
            null, null));

    // Then
    assertThat(names()).containsAll(old.subList(6, 10)).hasSize(5);

    // When even the whole history does not bring 15 %
    leaveFree(11);
    var next = node.take(order(2, 7, false));

    // Then
    assertThat(names()).containsAll(old.subList(6, 10)).contains(next.newest().name()).hasSize(6);
  }

  @Test
  void restoredBackupIsSparedOnlyWithTheField() throws IOException {
    // Given
    var restored = daily(20).getFirst();
    var mark = Files.createFile(node.backups.resolve(restored + ".restored"));
    Files.setLastModifiedTime(mark, FileTime.from(node.now));

    // When, Then
    node.take(order(2, 1, false));
    assertThat(names()).contains(restored);
    node.take(order(2, 0, false));
    assertThat(node.backupFiles()).hasSize(4).noneMatch(file -> file.startsWith(restored));
  }

  @Test
  void infoNamesTheRequestAndTheVersionOfKubernetes() throws IOException {
    // Given
    Files.writeString(
        Files.createDirectory(node.kubernetes.resolve("manifests")).resolve("kube-apiserver.yaml"),
        """
        #   image: example.com:5000/kube-apiserver:v1.33.0
            image: example.com:5000/kube-apiserver:v1.34.1@sha256:ab
        """);

    // When
    var name = node.take(order(2, 7, true)).newest().name();

    // Then
    assertThat(Files.readAllLines(node.backups.resolve(name + ".info")))
        .contains("requested=true", "kubernetes-version=v1.34.1");
  }

  /** One backup on each of the days before today, oldest first. */
  private List<String> daily(int days) throws IOException {
    var names = new ArrayList<String>();
    for (int day = days; day > 0; day--) {
      names.add(StoredBackups.write(node.backups, node.now.minus(Duration.ofDays(day)), PERCENT));
    }
    return names;
  }

  private void leaveFree(int percent) {
    long withoutBackups = percent * PERCENT + used();
    node.disks = _ -> new DiskSpace(withoutBackups - used(), 100 * PERCENT);
  }

  private long used() {
    return snapshots().mapToLong(File::length).sum();
  }

  private List<String> names() {
    return snapshots().map(file -> file.getName().replace(".db", "")).sorted().toList();
  }

  private Stream<File> snapshots() {
    return Stream.of(node.backups.toFile().listFiles((_, name) -> name.endsWith(".db")));
  }

  private BackupOrder order(int keep, int keepDays, boolean requested) throws IOException {
    var usual = FakeNode.order(etcd());
    return new BackupOrder(
        "main",
        "cp-1",
        true,
        usual.clusterId(),
        usual.members(),
        keep,
        usual.snapshot(),
        false,
        false,
        keepDays,
        requested,
        List.of(),
        0,
        null,
        null);
  }
}
