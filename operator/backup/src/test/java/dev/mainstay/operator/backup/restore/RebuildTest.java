package dev.mainstay.operator.backup.restore;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A new cluster from a member's data. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class RebuildTest {
  @TempDir Path folder;

  @Test
  void nodesWithoutBackupsAndToolsComeBack() throws Exception {
    try (var cluster = Cluster.of(folder, 2)) {
      // Given
      var first = cluster.node(1);
      var other = cluster.node(2);
      first.withoutBackups(cluster.members());
      other.withoutBackups(cluster.members());
      cluster.start();
      first.etcdctl("put", "/state", "last write");
      assertThat(first.restore().succeeded()).contains("has a quorum at");
      assertThat(first.restore("rebuild", "--yes").refused()).contains("has a quorum");
      assertThat(other.restore("stop", "--for=cp-1").refused()).contains("has a quorum");
      other.restore("stop").succeeded();

      // When
      other.restore("stop", "--for=cp-1").succeeded();
      assertThat(other.kubeletStopped()).exists();
      first.restoreAnswering("shop", "rebuild").succeeded();
      other.restore("rejoin", "cp-1").succeeded();

      // Then
      assertThat(other.get("/state")).isEqualTo("last write");
      assertThat(other.revision()).isGreaterThan(1_000_000_000);
      assertThat(other.restore("etcdctl", "member", "list").succeeded().lines())
          .hasSize(2)
          .allMatch(member -> member.endsWith("false"));
      assertThat(other.dataFolders()).hasSize(2);
      assertThat(other.manifest("mainstay-tools")).doesNotExist();
    }
  }

  @Test
  void rebuildFinishesAfterAnInterruptionAtEachMoveAndCanBeUndone() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      long revision = node.revision();
      node.restore("stop").succeeded();
      // The runs end after the journal, the old data, the new data and etcd's manifest.
      for (var point : List.of("after 1", "after 2", "after 2", "after 1")) {
        node.restoreKilledAt(point, "rebuild", "--yes");
        assertThat(node.restore().succeeded()).contains("\"restore rebuild\" has not finished");
      }

      // When
      node.restore("rebuild").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("changed later");
      assertThat(node.revision()).isGreaterThan(revision);
      assertThat(node.dataFolders()).hasSize(2);
      node.restore("undo").succeeded();
      assertThat(node.revision()).isEqualTo(revision);
    }
  }

  @Test
  void revisionRisesThroughRestoreRebuildAndRestore() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restore("now", "--yes").succeeded();
      long restored = node.revision();
      node.restore("stop").succeeded();
      node.restore("rebuild", "--yes").succeeded();
      long rebuilt = node.revision();

      // When
      node.restore("now", "--yes").succeeded();

      // Then
      assertThat(rebuilt).isGreaterThan(restored).isLessThan(node.revision());
      assertThat(node.backups().resolve(Cluster.BACKUP + ".restored")).exists();
    }
  }

  @Test
  void adviceNamesTheSourceWithTheHigherRevision() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restore("stop").succeeded();

      // When, then
      assertThat(node.restore().succeeded())
          .containsSubsequence("loses nothing", "(\"rebuild\")", "revision is 3", "(\"now\")");
      Files.writeString(node.backups().resolve(Cluster.BACKUP + ".info"), "revision=99\n", APPEND);
      assertThat(node.restore().succeeded()).contains("data is older").doesNotContain("rebuild");
    }
  }
}
