package dev.mainstay.operator.backup.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFolderTest {
  private static final Instant NOW = Instant.parse("2026-12-27T09:15:00Z");
  private static final String NAME = "etcd-20261227T091500Z-cp-1";

  /** Stored data: every later version must read this text. */
  private static final String FORMAT_1 =
      """
      format=1
      name=etcd-20261227T091500Z-cp-1
      time=2026-12-27T09:15:00Z
      node=cp-1
      member=m0
      cluster-id=00000000000000ab
      etcd-version=3.6.5
      revision=7
      keys=3
      bytes=4
      sha256=3a6eb0790f39ac87c94f3856b2dd2c5d110e6811602261a9a923d3bb23adc8b7
      save-millis=10
      restore-millis=20
      prove-millis=30
      keys-compared=2
      members=m0=https://[::1]:2380 m1=https://b:2380
      ca-sha256=3a6eb0790f39ac87c94f3856b2dd2c5d110e6811602261a9a923d3bb23adc8b7
      """;

  @TempDir Path path;
  private BackupFolder folder;

  @BeforeEach
  void writeABackup() throws IOException {
    folder = new BackupFolder(path);
    Files.writeString(path.resolve(NAME + ".db"), "data");
    Files.writeString(path.resolve(NAME + ".info"), FORMAT_1);
  }

  @Test
  void readsAndWritesFormat1() throws IOException {
    assertThat(folder.proven())
        .containsExactly(
            new ProvenBackup(
                NAME,
                NOW.toString(),
                "m0",
                7,
                3,
                4,
                Digests.sha256(path.resolve(NAME + ".db")),
                10,
                20,
                30,
                2));
    assertThat(BackupInfo.parse(FORMAT_1).orElseThrow().text()).isEqualTo(FORMAT_1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format=2",
        "bytes=5",
        "keys=-1",
        "keys=",
        "revision=9007199254740992",
        "save-millis=99999999999999999999",
        "sha256=abc",
        "time=2026-13-45T09:15:00Z",
        "time=yesterday",
        "name=../x",
        "name=etcd-20261227T091501Z-cp-1"
      })
  void neitherCountsNorDeletesABackupWithADamagedInfo(String line) throws IOException {
    // Given
    var key = line.substring(0, line.indexOf('=') + 1);
    Files.writeString(
        path.resolve(NAME + ".info"), FORMAT_1.replaceFirst("(?m)^" + key + ".*", line));

    // When
    var later = add(NOW.plusSeconds(60));
    folder.removeLeftovers();
    folder.prune(later.name(), new Retention(1, 0, NOW, List.of()));

    // Then
    assertThat(folder.proven()).containsExactly(later);
    assertThat(path.resolve(NAME + ".db")).exists();
    assertThat(path.resolve(NAME + ".info")).exists();
  }

  @Test
  void removesOnlyItsOwnLeftovers() throws IOException {
    // Given runs that were killed in the save, while writing the info, and before the last rename
    var leftovers =
        List.of(
            "etcd-20260101T000000Z-a.new.part",
            "etcd-20260102T000000Z-a.new",
            "etcd-20260102T000000Z-a.info.new",
            "etcd-20260103T000000Z-a.new",
            "etcd-20260103T000000Z-a.info",
            NAME + ".new",
            "restore.new");
    var foreign =
        List.of(
            "notes.new",
            "mine.part",
            "snapshot.db",
            "etcd-20260104T000000Z-a.db",
            "etcd-20260105T000000Z-a.info");
    for (var file : Stream.concat(leftovers.stream(), foreign.stream()).toList()) {
      Files.createFile(path.resolve(file));
    }

    // When
    folder.removeLeftovers();

    // Then
    assertThat(leftovers).noneMatch(file -> Files.exists(path.resolve(file)));
    assertThat(foreign).allMatch(file -> Files.exists(path.resolve(file)));
    assertThat(folder.proven()).hasSize(1);
  }

  @Test
  void neverReusesTheNameOfABackup() {
    assertThat(folder.freeSlot(NOW.plusMillis(500), "cp-1").name())
        .isEqualTo("etcd-20261227T091501Z-cp-1");
  }

  @Test
  void reportsNoBackupThatIsMoreThanFiveMinutesAhead() throws IOException {
    // Given
    var slightlyAhead = add(NOW.plusSeconds(300));
    add(NOW.plusSeconds(301));

    // When, Then
    assertThat(Retention.newest(folder.proven(), NOW)).contains(slightlyAhead);
  }

  private ProvenBackup add(Instant time) throws IOException {
    var name = folder.freeSlot(time, "cp-1").name();
    var info =
        BackupInfo.parse(FORMAT_1.replace(NAME, name).replace(NOW.toString(), time.toString()))
            .orElseThrow();
    Files.writeString(folder.draft(name), "data");
    folder.keep(info);
    return info.backup();
  }
}
