package dev.mainstay.operator.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.Scripts;
import dev.mainstay.operator.testing.LabPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Where the script gets etcd's tools. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class RestoreToolsTest {
  @TempDir Path folder;

  /** The image is that of kubeadm 1.34.0, and an earlier Mainstay has deleted bin/etcdutl. */
  @Test
  void imageThatCannotRestoreNeedsAnotherOne() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      var node = cluster.node(1);
      imageWithoutEtcdutl(node, "etcdctl");
      cluster.startWithBackup();

      // When, then
      assertThat(node.restore("now", "--yes").refused()).contains("export ETCD_IMAGE=");
      assertThat(node.get("/state")).isEqualTo("changed later");
      node.restoreWith(Map.of("ETCD_IMAGE", "etcd:other"), "now", "--yes").succeeded();
      assertThat(node.get("/state")).isEqualTo("backed up");
    }
  }

  /** As in the images of etcd 3.5. */
  @Test
  void etcdctlOfTheImageRestores() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      var node = cluster.node(1);
      imageWithoutEtcdutl(node, "etcdutl");
      cluster.startWithBackup();

      // When
      node.restore("now", "--yes").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("backed up");
    }
  }

  @Test
  void processWithEtcdsArgumentButNotItsDataGivesNoTools() throws Exception {
    // Given
    var cluster = Cluster.of(folder, 1);
    var node = cluster.node(1);
    node.withoutBackups(cluster.members());
    copy(Path.of("/bin/sh"), node.image());
    Scripts.write(node.image().resolve("etcdctl"), "#!/bin/sh\n");
    var argument = "--initial-advertise-peer-urls=" + node.peerUrl();
    var process = new ProcessBuilder(node.image() + "/sh", "-c", "read line", argument).start();
    try {
      // When, then
      assertThat(node.restore("etcdctl", "version").refused()).contains("etcd does not run");
    } finally {
      process.destroyForcibly();
    }
  }

  private static void imageWithoutEtcdutl(Node node, String forSnapshots) throws Exception {
    Files.delete(node.backups().resolve("bin/etcdutl"));
    copy(LabPrograms.path("etcd"), node.image());
    Scripts.write(
        node.image().resolve("etcdctl"),
        "#!/bin/sh\n[ \"$1\" != snapshot ] || exec '%s' \"$@\"\nexec '%s' \"$@\"\n"
            .formatted(LabPrograms.path(forSnapshots), LabPrograms.path("etcdctl")));
  }

  /** A program cannot start while a child of this JVM has inherited it open for writing. */
  private static void copy(Path program, Path to) throws Exception {
    Result.of(
            new ProcessBuilder("cp", program.toString(), Files.createDirectories(to).toString()),
            "")
        .succeeded();
  }
}
