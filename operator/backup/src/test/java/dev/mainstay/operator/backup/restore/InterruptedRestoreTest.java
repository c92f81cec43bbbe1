package dev.mainstay.operator.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills the script before or after one of its calls of {@code mv}, and runs it again. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class InterruptedRestoreTest {
  @TempDir Path folder;

  /** The calls move the journal, two manifests, the old data, the new data and two manifests. */
  static Stream<String> everyMove() {
    return IntStream.rangeClosed(1, 7).boxed().flatMap(i -> Stream.of("before " + i, "after " + i));
  }

  @ParameterizedTest
  @MethodSource("everyMove")
  void secondRunFinishesNow(String point) throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restoreKilledAt(point, "now", "--yes");

      // When
      node.restore("now", "--yes").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("backed up");
      assertThat(cluster.kubelet(node).runs("kube-apiserver")).isTrue();
      assertThat(node.dataFolders()).hasSize(2);
      node.restore("undo").succeeded();
      assertThat(node.get("/state")).isEqualTo("changed later");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"after 3", "after 4", "after 5"})
  void undoTakesBackAnInterruptedNow(String point) throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restoreKilledAt(point, "now", "--yes");

      // When
      node.restore("undo").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("changed later");
      assertThat(node.manifest("kube-apiserver")).exists();
    }
  }

  @Test
  void undoFinishesAfterAnInterruptionAtEachMove() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restore("now", "--yes").succeeded();
      // The runs end after the manifests, the restored data, the old data and etcd's manifest.
      for (var point : List.of("after 3", "after 2", "after 2", "after 1")) {
        node.restoreKilledAt(point, "undo");
      }

      // When
      node.restore("undo").succeeded();
      var output = node.restore("undo").succeeded();

      // Then
      assertThat(output).contains("systemctl restart kubelet");
      assertThat(node.get("/state")).isEqualTo("changed later");
      assertThat(node.manifest("kube-apiserver")).exists();
      assertThat(node.dataFolders()).hasSize(2).anyMatch(f -> f.startsWith("member.undone-"));
    }
  }

  @Test
  void rejoinFinishesAfterAnInterruptionAtEachMoveAndCanBeUndone() throws Exception {
    try (var cluster = Cluster.of(folder, 2)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(2);
      node.restore("stop").succeeded();
      cluster.node(1).restore("now", "--yes").succeeded();
      // The runs end after the old data, "member add", the new flags, etcd's start and promotion.
      for (var point : List.of("after 2", "before 2", "after 2", "after 3", "before 1")) {
        node.restoreKilledAt(point, "rejoin", "cp-1");
        assertThat(node.manifest("kube-apiserver")).doesNotExist();
      }

      // When
      node.restore("rejoin", "cp-1").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("backed up");
      assertThat(node.etcdctl("member", "list").lines())
          .hasSize(2)
          .allMatch(member -> member.endsWith("false"));
      assertThat(node.dataFolders()).hasSize(2);

      // When
      node.restore("undo").succeeded();
      cluster.node(1).restore("undo").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("changed later");
    }
  }
}
