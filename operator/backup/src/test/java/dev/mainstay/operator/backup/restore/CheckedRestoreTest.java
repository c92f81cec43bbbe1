package dev.mainstay.operator.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A restore on one node uses all that the node knows, and checks its result. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class CheckedRestoreTest {
  private static final String OLDER = "etcd-20200101T000000Z-cp-1";
  private static final String NEWER = "etcd-20200101T001500Z-cp-3";

  private List<MockNode> nodes;
  private MockNode first;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    nodes = MockNode.three(folder);
    first = nodes.getFirst();
    Files.delete(first.node().backups().resolve(Cluster.BACKUP + ".info"));
    first.addBackup(OLDER, "backed up");
    first.giveData("original", 1);
    nodes.get(1).set("off");
    nodes.get(2).set("off");
  }

  @Test
  void newerBackupOfAnotherNodeIsNamedEverywhere() throws Exception {
    // Given
    first.hearOf(NEWER, "cp-3");

    // When
    var outputs =
        List.of(
            first.run("list").succeeded(),
            first.run("plan").succeeded(),
            first.run("now --yes").refused(),
            first.run("now " + OLDER).refused());

    // Then
    assertThat(outputs).allSatisfy(text -> assertThat(text).contains(NEWER + " on cp-3"));
    assertThat(outputs.getLast()).contains("To continue");
    assertThat(first.current()).isEqualTo("original");
  }

  @Test
  void savedCopyOfTheBackupsNeedsNoName() throws Exception {
    // Given
    first.hearOf(NEWER, "cp-3");
    var saved = Files.createDirectory(first.node().root().resolve("before-upgrade"));
    for (var file : List.of(OLDER + ".db", OLDER + ".info")) {
      Files.copy(first.node().backups().resolve(file), saved.resolve(file));
    }

    // When, then
    assertThat(first.run("now " + saved).refused()).contains("To continue");
  }

  @Test
  void backupFromTheFutureIsNotNewer() throws Exception {
    // Given
    first.hearOf("etcd-29990101T000000Z-cp-3", "cp-3");

    // When, then
    assertThat(first.run("now").refused()).contains("To continue").doesNotContain("2999");
  }

  @Test
  void etcdThatRunsOnOtherDataIsNoSuccess() throws Exception {
    // Given
    first.set("other-data");

    // When
    var output = first.run("now --yes").refused();

    // Then
    assertThat(output).contains("etcd runs, but not on that data", "restore undo");
    assertThat(first.node().manifest("kube-apiserver")).doesNotExist();
    first.run("undo").succeeded();
    assertThat(first.current()).isEqualTo("original");
  }

  @Test
  void kubeletIsRestartedOnlyIfItStartsNoPod() throws Exception {
    // Given
    first.run("now --yes").succeeded();
    var late = nodes.get(1);
    Files.move(late.node().root().resolve("off"), late.node().root().resolve("kubelet.deaf"));

    // When
    late.run("rejoin cp-1").succeeded();

    // Then
    assertThat(late.current()).isEqualTo("backed up");
    assertThat(first.node().root().resolve("kubelet.restarted")).doesNotExist();
  }

  @Test
  void restoreThatCameInBetweenIsNotRepeated() throws Exception {
    // Given
    first.run("now --yes --after=none").succeeded();
    first.write("later write");

    // When, then
    assertThat(first.run("now --yes --after=none").refused()).contains("Nothing was changed");
    assertThat(first.current()).isEqualTo("later write");
  }

  @Test
  void onlyStartAndUndoWorkWithoutKubectl() throws Exception {
    // Given
    first.run("now --yes").succeeded();
    first.run("stop").succeeded();
    first.set("no-kubectl");

    // When
    first.run("start").succeeded();
    var refusals = List.of(first.run("stop").refused(), first.run("now --yes").refused());
    first.run("undo 20270101T000001Z").succeeded();

    // Then
    assertThat(refusals).allMatch(text -> text.contains("this node lacks kubectl"));
    assertThat(first.current()).isEqualTo("original");
    assertThat(first.runs()).isTrue();
  }
}
