package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node with working tools gets the programs of another of kubeadm's images of etcd. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class EtcdImagesTest extends WithLiveEtcd {
  @TempDir Path folder;
  private FakeNode node;

  @BeforeEach
  void createNode() throws IOException {
    node = withOldTools("cp-1");
  }

  /** As in 3.5.24-0, and from 3.6.5-0 on. */
  @Test
  void toolsReachOtherNodesOnceTheyHaveRestoredABackup() throws IOException {
    // Given
    var leader = withOldTools("cp-2");
    leader.take(FakeNode.visit(List.of()));
    assertOldTools(leader);

    // When
    var result = node.take(FakeNode.order(etcd()));
    leader.take(FakeNode.visit(List.of(result.provenTools())));

    // Then
    for (var each : List.of(node, leader)) {
      assertInstalled(each, "etcdctl");
      assertInstalled(each, "etcdutl");
    }
  }

  /** As up to 3.5.21-0. ExternalEtcdBackupE2E has the real etcdctl of that version. */
  @Test
  void etcdctlThatRestoresNeedsNoEtcdutl() throws IOException {
    // Given
    Files.delete(node.programs.resolve("etcdutl"));
    node.script(
        "etcdctl",
        "[ \"$2\" != restore ] || exec '%s' \"$@\"; exec '%s' \"$@\""
            .formatted(LabPrograms.path("etcdutl"), LabPrograms.path("etcdctl")));

    // When, Then
    assertThat(node.take(FakeNode.order(etcd())).failure()).isNull();
    assertInstalled(node, "etcdctl");
    assertThat(node.backups.resolve("bin/etcdutl")).doesNotExist();
  }

  /** As in 3.6.4-0. */
  @Test
  void imageThatCannotRestoreLeavesTheTools() throws IOException {
    // Given
    Files.delete(node.programs.resolve("etcdutl"));

    // When
    var result = node.take(FakeNode.order(etcd()));

    // Then
    assertOldTools(node);
    assertThat(result.failure().cause()).isEqualTo(Cause.RESTORE_FAILED);
    assertThat(result.failure().message()).contains("etcdutl", "backup.image");
    assertThat(result.cannotRestore()).isTrue();
  }

  @Test
  void failedProofLeavesTheTools() throws IOException {
    // Given
    node.script("etcdutl", "exit 1");

    // When
    var result = node.take(FakeNode.order(etcd()));

    // Then
    assertOldTools(node);
    assertThat(result.provenTools()).isNull();
    assertThat(result.cannotRestore()).isFalse();
  }

  private FakeNode withOldTools(String name) throws IOException {
    var created = new FakeNode(folder.resolve(name));
    var bin = Files.createDirectory(created.backups.resolve("bin"));
    Files.writeString(bin.resolve("etcdctl"), "old");
    Files.writeString(bin.resolve("etcdutl"), "old");
    return created;
  }

  private static void assertOldTools(FakeNode on) {
    assertThat(on.backups.resolve("bin/etcdutl")).hasContent("old");
    assertThat(on.backups.resolve("bin/etcdctl")).hasContent("old");
  }

  private static void assertInstalled(FakeNode on, String tool) {
    assertThat(on.backups.resolve("bin/" + tool)).hasSameBinaryContentAs(on.programs.resolve(tool));
  }
}
