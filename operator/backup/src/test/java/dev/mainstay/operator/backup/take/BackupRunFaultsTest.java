package dev.mainstay.operator.backup.take;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.backup.folder.FolderLock;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each test begins with a proven backup, which must survive the fault. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class BackupRunFaultsTest {
  @TempDir Path folder;
  private FakeNode node;
  private LiveEtcd etcd;
  private BackupOrder order;
  private ProvenBackup older;

  @BeforeEach
  void takeABackup() throws Exception {
    node = new FakeNode(folder.resolve("node"));
    etcd = new LiveEtcd(folder.resolve("etcd"), 1);
    etcd.ready().put(List.of("/a", "/b"), "top-secret");
    order = FakeNode.order(etcd);
    var result = node.take(order);
    assertThat(result.failure()).isNull();
    older = result.newest();
  }

  @AfterEach
  void stopEtcd() {
    if (etcd != null) {
      etcd.close();
    }
  }

  @Test
  void refusesASnapshotThatIsCutOff() throws Exception {
    // Without the last 32 bytes the digest is missing. 4128 bytes look like a page and a digest.
    for (var size : List.of("0", "100", "4128", "8192", "-33", "-32", "-1")) {
      // Given
      node.onSave("real \"$@\"; truncate --size=" + size + " \"$3\"");

      // When, Then
      assertFails(Cause.RESTORE_FAILED, "etcdutl snapshot restore exited with status");
    }
  }

  @Test
  void refusesASnapshotWithOneWrongBit() throws Exception {
    // Given
    var bytes = Files.readAllBytes(node.backups.resolve(older.name() + ".db"));
    bytes[new String(bytes, ISO_8859_1).indexOf("top-secret")] ^= 1;
    node.onSave("cp '" + Files.write(folder.resolve("damaged"), bytes) + "' \"$3\"");

    // When, Then
    assertFails(Cause.RESTORE_FAILED, "expected sha256");
  }

  @Test
  void refusesASnapshotOfAnotherCluster() throws Exception {
    try (var other = new LiveEtcd(folder.resolve("other"), 1)) {
      // Given a cluster that is behind
      other.ready();
      node.onSave("real snapshot save \"$3\" --endpoints=" + other.url(0));
      // When, Then
      assertFails(Cause.DATA_DIFFERS, "revision 1, but the cluster had 2");

      // Given that it differs only in its values
      other.put(List.of("/a", "/b"), "other-secret");
      // When, Then
      assertThat(assertFails(Cause.DATA_DIFFERS, "the key /a has another value"))
          .doesNotContain("secret");

      // Given that it has fewer keys at the same revision
      other.put(List.of("/a"), "other-secret");
      etcd.put(List.of("/c"), "top-secret");
      // When, Then
      assertFails(Cause.DATA_DIFFERS, "2 keys instead of 3");
    }
  }

  @Test
  void refusesAMemberOfAnotherCluster() throws Exception {
    try (var other = new LiveEtcd(folder.resolve("other"), 1)) {
      var url = other.ready().url(0);
      for (var snapshot :
          List.of(
              new BackupOrder.Snapshot("m0", url, etcd.url(0), null),
              new BackupOrder.Snapshot("m0", etcd.url(0), url, null))) {
        // Given
        order = FakeNode.order(etcd, snapshot);

        // When, Then
        assertFails(Cause.SAVE_FAILED, url + " belongs to cluster");
      }
    }
  }

  @Test
  void killsTheReaderOfAFrozenMember() throws Exception {
    // Given
    node.saveLimit = Duration.ofSeconds(1);
    node.onSave("kill -STOP " + etcd.pid() + "; real \"$@\" --dial-timeout=1m");

    // When, Then
    assertFails(Cause.SAVE_FAILED, "did not finish within 1 s and was killed");
    await()
        .until(
            () ->
                ProcessHandle.allProcesses()
                    .noneMatch(
                        process ->
                            process
                                .info()
                                .commandLine()
                                .orElse("")
                                .contains(node.backups.toString())));
  }

  @Test
  void refusesToFillADisk() throws Exception {
    // Given
    node.disks = _ -> new DiskSpace(10L << 30, 100L << 30);
    // When, Then
    assertThat(assertFails(Cause.DISK_FULL, "/var/lib/backups on cp-1 has 10240 MiB free"))
        .contains("needs 10241 MiB", "backup.hostPath");

    // Given
    node.disks = path -> new DiskSpace(path.equals(node.scratch) ? 2L << 30 : 3L << 30, 4L << 30);
    // When, Then
    assertFails(Cause.DISK_FULL, "scratch directory on cp-1 has 2048 MiB free");
  }

  @Test
  void namesTheCauseOfAFailedWrite() throws Exception {
    // Given
    node.onSave(
        "echo half > \"$3.part\"; echo 'Error: write: no space left on device' >&2; exit 5");
    // When, Then
    assertFails(Cause.DISK_FULL, "Free space in /var/lib/backups");

    // Given
    node.onSave("printf 'Error: open: read-only file system\\nUsage:\\n' >&2; exit 5");
    // When, Then
    assertFails(Cause.SAVE_FAILED, "status 5: Error: open: read-only file system");
  }

  @Test
  void reportsAServerThatCrashesOnTheCopy() throws Exception {
    // Given
    node.script("etcd", "printf 'panic: bad page\\n\\ngoroutine 1\\n' >&2; exit 2");

    // When, Then
    assertFails(Cause.RESTORE_FAILED, "status 2: panic: bad page");
  }

  @Test
  void givesUpWhileAnotherPodHoldsTheLock() throws Exception {
    // Given
    try (var _ = FolderLock.acquire(node.backups, Duration.ZERO)) {
      // When, Then
      assertFails(Cause.SAVE_FAILED, "another backup pod still holds the lock");
    }
  }

  @Test
  void startsAfterAKilledRun() throws Exception {
    // Given
    Files.createDirectories(node.scratch.resolve("data/member"));
    Files.writeString(node.scratch.resolve("localhost:2379"), "");
    Files.writeString(node.backups.resolve("etcd-20261227T092000Z-cp-1.new.part"), "half");

    // When
    var result = node.take(order);

    // Then
    assertThat(result.failure()).isNull();
    assertThat(result.count()).isEqualTo(2);
    assertThat(node.backupFiles()).hasSize(4);
  }

  @Test
  void triesToSealTheOlderBackupAfterAFailure() throws Exception {
    // Given a store without recipients
    node.onSave("exit 1");

    // When
    var result =
        node.take(
            new BackupOrder(
                "main",
                "cp-1",
                true,
                order.clusterId(),
                order.members(),
                2,
                order.snapshot(),
                true,
                false,
                0,
                false,
                List.of(),
                0,
                null,
                null));

    // Then
    assertThat(result.failure().cause()).isEqualTo(Cause.SAVE_FAILED);
    assertThat(result.sealFailure().cause()).isEqualTo(Cause.OFFSITE_FAILED);
  }

  private String assertFails(Cause cause, String text) throws IOException {
    var result = node.take(order);

    assertThat(result.failure()).isNotNull();
    assertThat(result.failure().message()).contains(text);
    assertThat(result.failure().cause()).isEqualTo(cause);
    assertThat(result.newest()).isEqualTo(older);
    assertThat(result.hash()).isNull();
    assertThat(node.backupFiles()).containsExactly(older.name() + ".db", older.name() + ".info");
    assertThat(Digests.sha256(node.backups.resolve(older.name() + ".db")))
        .isEqualTo(older.sha256());
    assertThat(node.scratch).isEmptyDirectory();
    return result.failure().message();
  }
}
