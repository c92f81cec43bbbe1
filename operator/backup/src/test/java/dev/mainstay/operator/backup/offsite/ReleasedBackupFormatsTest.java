package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens what the released versions have written. The samples are never written again. */
class ReleasedBackupFormatsTest {
  private static final Path SAMPLES = Path.of("../golden/released/formats/backup");
  private static final String NAME = "etcd-20261227T091500Z-cp-1";

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({"b410acc0, false", "b76dcc32, true"})
  void podReadsTheFolder(String release, boolean marked) throws IOException {
    // Given
    var path = folder(release);
    var folder = new BackupFolder(path);

    // When
    folder.removeLeftovers();

    // Then
    assertThat(folder.proven())
        .containsExactly(read(release, "take.json", TakeResult.class).newest());
    var mark = path.resolve(NAME + ".restored");
    assertThat(folder.stored().getFirst().chosen())
        .isEqualTo(marked ? Files.getLastModifiedTime(mark).toInstant() : null);
    Files.deleteIfExists(mark);
    var backup = folder.stored().getFirst();
    assertThat(backup.chosen()).as("the request").isEqualTo(marked ? backup.time() : null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b410acc0", "b76dcc32"})
  void scriptFollowsThePointerToTheFolder(String release) throws Exception {
    // Given
    var pointer = Files.readString(SAMPLES.resolve("b76dcc32/backups.path"));
    Files.writeString(
        root.resolve("backups.path"),
        pointer.replace("/data/etcd-backups", folder(release).toString()));
    var script = Files.writeString(root.resolve("restore"), RestoreScript.text());

    // When, Then
    assertThat(NodeFixture.run("env", "KUBERNETES_DIR=" + root, "bash", script.toString()))
        .contains(NAME);
  }

  @ParameterizedTest
  @CsvSource({"b410acc0, ''", "b76dcc32, b95c77aae1fb31ec.314a01b6"})
  void namesInTheBucketAreUnderstood(String release, String cluster) throws IOException {
    assertThat(Files.readAllLines(SAMPLES.resolve(release + "/bucket.txt")))
        .hasSize(3)
        .allSatisfy(
            file ->
                assertThat(ObjectName.parse(file).orElseThrow())
                    .returns("cp-1", ObjectName::node)
                    .returns(cluster, ObjectName::cluster)
                    .returns(file, ObjectName::file));
  }

  /** No program parses this file: fetch-backup.sh finds it by its name, and prints it. */
  @Test
  void listOfOmittedFilesKeepsItsNameAndLines() throws IOException {
    // Given
    var node = new NodeFixture(root);
    node.apiServerHas("- --audit-policy-file=/srv/audit.yaml");

    // When, Then
    assertThat(ClusterKeys.find(node.kubernetes).omitted())
        .isEqualTo(Files.readAllLines(SAMPLES.resolve("b76dcc32/" + AgeArchive.NOT_INCLUDED)));
  }

  @ParameterizedTest
  @CsvSource({"b410acc0, 0", "b76dcc32, 7"})
  void orderAndResultsOfAPodAreRead(String release, int keepDays) throws IOException {
    assertThat(read(release, "order.json", BackupOrder.class).keepDays()).isEqualTo(keepDays);
    assertThat(read(release, "take.json", TakeResult.class).sealFailure().cause())
        .isEqualTo(BackupFailure.Cause.OFFSITE_FAILED);
    assertThat(read(release, "send.json", SendResult.class).backup()).isEqualTo(NAME);
  }

  /** Fails on an unknown field, and so on one that was renamed or removed. */
  private static <T> T read(String release, String file, Class<T> type) throws IOException {
    return new ObjectMapper().readValue(SAMPLES.resolve(release).resolve(file).toFile(), type);
  }

  /** The snapshot is etcd's own format, so all samples share one. */
  private Path folder(String release) throws IOException {
    var folder = Files.createDirectory(root.resolve("moved"));
    var sample = SAMPLES.resolve(release + "/folder");
    for (var file : NodeFixture.files(sample)) {
      Files.copy(sample.resolve(file), folder.resolve(file));
    }
    try (var db =
        new GZIPInputStream(getClass().getResourceAsStream("/format-1/" + NAME + ".db.gz"))) {
      Files.copy(db, folder.resolve(NAME + ".db"));
    }
    return folder;
  }
}
