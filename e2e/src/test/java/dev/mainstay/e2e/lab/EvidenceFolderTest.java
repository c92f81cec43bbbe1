package dev.mainstay.e2e.lab;

import static dev.mainstay.e2e.lab.EvidenceFolder.FILE_BYTES;
import static dev.mainstay.e2e.lab.EvidenceFolder.FOLDER_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvidenceFolderTest {
  private static final String FULL_FILE = "x".repeat(FILE_BYTES);

  @TempDir private Path path;

  @Test
  void longFileKeepsItsEnd() {
    // When
    new EvidenceFolder(path).write("node/kubelet.log", "first" + FULL_FILE + "last");

    // Then
    assertThat(path.resolve("node/kubelet.log")).hasSize(FILE_BYTES).content().endsWith("last");
  }

  @Test
  void fullFolderTakesNoMoreFiles() {
    // Given
    var folder = new EvidenceFolder(path);
    for (long bytes = 0; bytes < FOLDER_BYTES; bytes += FILE_BYTES) {
      folder.write("large.log", FULL_FILE);
    }

    // When
    folder.write("small.log", "x");

    // Then
    assertThat(path.toFile().list()).containsExactly("large.log");
  }
}
