package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompressionTest {
  @Test
  void archiveOfASnapshotIsSmallerThanAQuarterOfIt(@TempDir Path folder) throws Exception {
    // Given
    var snapshot = folder.resolve("snapshot");
    try (var in =
        new GZIPInputStream(
            getClass().getResourceAsStream("/format-1/etcd-20261227T091500Z-cp-1.db.gz"))) {
      Files.copy(in, snapshot);
    }
    var archive = folder.resolve("archive");

    // When
    AgeArchive.write(
        folder, List.of("snapshot"), new Recipients(List.of(NodeFixture.RECIPIENT)), archive);

    // Then
    assertThat(Files.size(archive)).isLessThan(Files.size(snapshot) / 4);
  }
}
