package dev.mainstay.operator.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class RestoreTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", Cluster.MAPPED})
  void threeNodesComeBackAfterAllLostTheirData(String prefix) throws Exception {
    assumeTrue(prefix.isEmpty() || hasIpv6(), "no IPv6");
    try (var cluster = Cluster.of(folder, 3, prefix)) {
      // Given
      cluster.startWithBackup();
      var first = cluster.node(1);
      long oldRevision = first.revision();
      cluster.nodes().forEach(cluster::loseData);

      // When
      cluster.node(2).restore("stop").succeeded();
      cluster.node(3).restore("stop").succeeded();
      var output = first.restoreAnswering("shop", "now").succeeded();
      cluster.node(2).restore("rejoin", "cp-1").succeeded();
      cluster.node(3).restore("rejoin", first.address()).succeeded();

      // Then
      assertThat(output).contains("restore rejoin " + first.address(), "on cp-2", "on cp-3");
      for (var node : cluster.nodes()) {
        assertThat(node.get("/state")).isEqualTo("backed up");
        assertThat(cluster.kubelet(node).runs("kube-apiserver")).isTrue();
      }
      assertThat(first.etcdctl("member", "list").lines())
          .hasSize(3)
          .allMatch(member -> member.contains(", started,") && member.endsWith("false"));
      assertThat(first.revision()).isGreaterThan(oldRevision + 1_000_000_000);
      assertThat(first.etcdctlOnce("watch", "/state", "--rev=" + oldRevision).output())
          .contains("required revision has been compacted");
      assertThat(cluster.node(3).restore("rejoin", "cp-1").succeeded()).contains("voter");
    }
  }

  @Test
  void storedBackupOfFormat1RestoresOnANewCluster() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      var node = cluster.node(1);
      cluster.addStoredBackup();
      Files.delete(node.backups().resolve("cluster.info"));
      cluster.start();
      node.etcdctl("put", "/state", "new cluster");

      // When
      var output = node.restore("now", Cluster.BACKUP, "--yes").succeeded();

      // Then
      assertThat(node.get("/format-1/hello")).isEqualTo("world");
      assertThat(node.get("/state")).isEmpty();
      assertThat(output).contains("Warning: the cluster's CA");
    }
  }

  @Test
  void secondRestoreOfTheSameBackupRaisesTheRevisionAgain() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restore("now", "--yes").succeeded();
      node.etcdctl("put", "/state", "between the restores");
      long revision = node.revision();

      // When
      var output = node.restore("now", "--yes").succeeded();

      // Then
      assertThat(output).contains("has finished", "This would be another one");
      assertThat(node.revision()).isGreaterThan(revision);
      assertThat(node.dataFolders()).filteredOn(f -> f.startsWith("member.before-")).hasSize(2);
    }
  }

  @Test
  void restoresOnAnIpv6Address() throws Exception {
    assumeTrue(hasIpv6(), "no IPv6");
    try (var cluster = new Cluster(folder, List.of("::1"))) {
      // Given
      cluster.startWithBackup();

      // When
      cluster.node(1).restore("now", "--yes").succeeded();

      // Then
      assertThat(cluster.node(1).get("/state")).isEqualTo("backed up");
    }
  }

  @Test
  void undoAfterStopKeepsTheDataOfAnEarlierRestore() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      node.restore("now", "--yes").succeeded();
      node.restore("stop").succeeded();
      assertThat(cluster.kubelet(node).runs("etcd")).isFalse();
      assertThat(cluster.kubelet(node).runs("kube-apiserver")).isFalse();

      // When
      node.restore("undo").succeeded();
      var output = node.restore("undo").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("backed up");

      // When the user runs the command that the script has printed
      node.restore("undo", output.strip().replaceAll("(?s).* ", "")).succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("changed later");
    }
  }

  @Test
  void printedStampsBringBackWhatUndoHasSetAside() throws Exception {
    try (var cluster = Cluster.of(folder, 3)) {
      // Given
      cluster.startWithBackup();
      var others = cluster.nodes().subList(1, 3);
      for (var node : others) {
        node.restore("stop").succeeded();
      }
      cluster.node(1).restore("now", "--yes").succeeded();
      for (var node : others) {
        node.restore("rejoin", "cp-1").succeeded();
      }
      cluster.node(1).etcdctl("put", "/state", "after the restore");
      var stamps = new ArrayDeque<String>();
      for (var node : cluster.nodes()) {
        stamps.add(node.restore("undo").succeeded().strip().replaceAll("(?s).* ", ""));
      }
      assertThat(cluster.nodes()).extracting(n -> n.get("/state")).containsOnly("changed later");

      // When
      for (var node : cluster.nodes()) {
        node.restore("undo", stamps.remove()).succeeded();
      }

      // Then
      assertThat(cluster.nodes())
          .extracting(n -> n.get("/state"))
          .containsOnly("after the restore");
    }
  }

  @Test
  void rejoinRefusesAStoppedVoter() throws Exception {
    try (var cluster = Cluster.of(folder, 3)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(2);
      assertThat(node.restore("rejoin", "cp-1").succeeded()).contains("a voter of that cluster");
      node.restore("stop").succeeded();
      var files = node.files();

      // When
      var output = node.restore("rejoin", "cp-1").refused();

      // Then
      assertThat(output).contains("restore start", "member remove");
      assertThat(node.files()).isEqualTo(files);
      node.restore("start").succeeded();
      assertThat(node.get("/state")).isEqualTo("changed later");
    }
  }

  /** The printed plan of earlier versions stops the kubelet and moves the manifests. */
  @Test
  void backupIsRestoredAfterTheFirstStepsOfTheOldPlan() throws Exception {
    try (var cluster = Cluster.of(folder, 2)) {
      // Given
      cluster.startWithBackup();
      for (var node : cluster.nodes()) {
        Files.createFile(node.kubeletStopped());
        var parked = Files.createDirectory(node.kubernetes().resolve("mainstay-stopped"));
        Files.writeString(parked.resolve("data"), node.data() + "\n");
        for (var pod : List.of("etcd", "kube-apiserver")) {
          Files.move(node.manifest(pod), parked.resolve(pod + ".yaml"));
        }
        cluster.kubelet(node).crash(() -> {});
      }

      // When
      cluster.node(1).restore("now", "--yes").succeeded();
      cluster.node(2).restore("rejoin", "cp-1").succeeded();

      // Then
      assertThat(cluster.node(2).get("/state")).isEqualTo("backed up");
    }
  }

  @Test
  void backupInAnotherFolderIsRestoredAlsoAfterAnInterruption() throws Exception {
    try (var cluster = Cluster.of(folder, 1)) {
      // Given
      cluster.startWithBackup();
      var node = cluster.node(1);
      var kept = Files.createDirectory(node.root().resolve("kept (old)"));
      for (var end : List.of(".db", ".info")) {
        Files.move(
            node.backups().resolve(Cluster.BACKUP + end), kept.resolve(Cluster.BACKUP + end));
      }

      // When
      node.restoreKilledAt("after 4", "now", "--yes", "kept (old)/" + Cluster.BACKUP + ".db");
      node.restore("now", "--yes").succeeded();

      // Then
      assertThat(node.get("/state")).isEqualTo("backed up");
    }
  }

  private static boolean hasIpv6() throws Exception {
    return NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null;
  }
}
