package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.folder.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataDirectoryTest {
  @TempDir Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          DIRECTORIES IN /var/lib                                                 ; REPORTED
          etcd/member                                                             ;
          etcd/member.before-mine etcd/member.before-20260101T000000Z.copy        ;
          elsewhere/member.before-20260101T000000Z                                ;
          etcd/member.before-20260102T000000Z etcd/member.before-20260101T000000Z ; /var/lib/etcd/member.before-20260101T000000Z
          etcd/member.before-20260102T000000Z etcd/member.undone-20260101T000000Z ; /var/lib/etcd/member.undone-20260101T000000Z
          """)
  void podReportsTheOldestDataAndSucceedsAlsoWithoutTheDirectory(
      String directories, String reported) throws IOException {
    // Given
    for (String directory : directories.split(" ", -1)) {
      Files.createDirectories(root.resolve("var/lib").resolve(directory));
    }

    // When
    var result = new BackupRun(pod(), FakeNode.visit(List.of())).run();

    // Then
    assertThat(result.oldData()).isEqualTo(reported);
    assertThat(result.failure()).isNull();
  }

  /** Not a FakeNode, which needs etcd's real programs. */
  private Pod pod() throws IOException {
    Path programs = Files.createDirectory(root.resolve("programs"));
    for (String name : List.of("etcd", "etcdctl", "etcdutl")) {
      Files.writeString(programs.resolve(name), name);
    }
    Path backups = Files.createDirectory(root.resolve("backups"));
    Path empty = Files.createDirectory(root.resolve("empty"));
    var data = new DataDirectory(root, "/var/lib/etcd");
    return new Pod(
        new Pod.Folders(backups, "/backups", programs, empty, empty, empty, empty, data, root),
        List.of(),
        Pod.Limits.DEFAULT,
        _ -> new DiskSpace(50L << 30, 100L << 30),
        InstantSource.fixed(Instant.EPOCH),
        () -> 0,
        _ -> {});
  }
}
