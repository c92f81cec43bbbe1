package dev.mainstay.operator.backup.restore;

import static dev.mainstay.operator.backup.restore.MockNode.MONTHS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Going back, and commands that come late. Each case begins with files of a released script. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class UndoTest {
  private List<MockNode> nodes;
  private MockNode first;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    nodes = MockNode.three(folder);
    first = nodes.getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "b410acc0/now, PT55M, undo, original",
    "b76dcc32/rejoin, PT55M, undo, original",
    "b410acc0/undo-interrupted, PT0S, undo, original",
    "b410acc0/stop, P100D, undo, original",
    "b76dcc32/stop, P100D, start, original",
    "b76dcc32/undo, P100D, undo, original",
    "b410acc0/undo, P100D, undo 20261227T100004Z, backed up",
    "b76dcc32/undo, PT0S, undo 20261227T100004Z, backed up"
  })
  void commandStartsTheNodeAndASecondRunChangesNothing(
      String sample, Duration age, String command, String data) throws Exception {
    // Given
    first.load(sample);
    first.age(age);
    var before = first.states();

    // When
    first.run(command).succeeded();

    // Then
    var after = first.states();
    assertThat(first.runs()).isTrue();
    assertThat(first.current()).isEqualTo(data);
    assertThat(after.values()).containsExactlyInAnyOrderElementsOf(before.values());
    first.run(command).succeeded();
    assertThat(first.states()).isEqualTo(after);
  }

  @ParameterizedTest
  @CsvSource({
    "b76dcc32/now, PT1H",
    "b76dcc32/now, -PT10M",
    "b410acc0/rejoin, P100D",
    "b76dcc32/rebuild, P100D",
    "b410acc0/now-interrupted, P100D",
    "b76dcc32/undo-interrupted, P100D"
  })
  void lateUndoOnlyPrintsTheCommandWithTheStamp(String sample, Duration age) throws Exception {
    // Given
    first.load(sample);
    first.age(age);

    // When
    var output = assertRefused(first, "undo");

    // Then
    first.run(output.substring(output.lastIndexOf("undo ")).strip()).succeeded();
    assertThat(first.current()).isEqualTo("original");
  }

  @Test
  void refusalAndListShowTheDatesOfTheData() throws Exception {
    // Given
    first.load("b76dcc32/now");
    first.age(MONTHS);
    var old = "2020-09-01T08:00:00Z";
    var today = "2021-01-02T09:00:00Z";
    Files.setLastModifiedTime(
        first.database("member.before-20261227T100001Z"), FileTime.from(Instant.parse(old)));
    Files.setLastModifiedTime(first.database("member"), FileTime.from(Instant.parse(today)));

    // When, then
    assertThat(assertRefused(first, "undo")).containsSubsequence("Current", today, "Old", old);
    assertThat(first.run("list").succeeded()).containsSubsequence(old, "undo 20261227T100001Z");
  }

  @Test
  void startCancelsAStopWithItsKubelet() throws Exception {
    // Given
    first.load("b76dcc32/rejoin");
    var states = first.states();
    var output = first.run("stop --for=cp-2").succeeded();

    // When
    first.run("start").succeeded();

    // Then
    assertThat(output).contains("restore start").doesNotContain("undo");
    assertThat(first.runs()).isTrue();
    assertThat(first.states()).isEqualTo(states);
  }

  @Test
  void startBeginsNeitherAnEmptyNorASecondCluster() throws Exception {
    // Given
    first.load("b76dcc32/now");
    nodes.get(1).load("b76dcc32/stop");
    nodes.get(2).load("b76dcc32/undo-interrupted");

    // When, then
    assertThat(assertRefused(nodes.get(1), "start")).contains("rejoin " + first.node().address());
    assertThat(assertRefused(nodes.get(2), "start")).contains("an empty cluster");
  }

  @Test
  void rejoinLeavesAClusterWithAQuorumOnlyAfterAStop() throws Exception {
    // Given: two nodes run with the old data beside a restored one
    var second = nodes.get(1);
    first.load("b76dcc32/now");
    second.load("b76dcc32/undo");
    nodes.get(2).load("b76dcc32/undo");

    // When, then
    assertThat(assertRefused(second, "rejoin cp-1")).contains("has a quorum here");
    second.run("stop").succeeded();
    second.run("rejoin cp-1").succeeded();
    assertThat(second.current()).isEqualTo("backed up");
  }

  @Test
  void finishingARestoreAfterMonthsDoesNotAllowABareUndo() throws Exception {
    // Given
    runForMonthsAfterAnUnfinishedRestore("b410acc0");

    // When
    first.run("now").succeeded();

    // Then
    assertRefused(first, "undo");
    assertThat(first.current()).isEqualTo("today");
  }

  @Test
  void newRestoreTakesNeitherBackupNorStampFromAnOldJournal() throws Exception {
    // Given
    runForMonthsAfterAnUnfinishedRestore("b76dcc32");
    var newer = "etcd-20270401T000000Z-cp-1";
    first.addBackup(newer, "yesterday");

    // When, then
    assertThat(assertRefused(first, "now --yes")).contains(Cluster.BACKUP, "now " + newer);
    first.run("now --yes " + newer).succeeded();
    first.run("undo").succeeded();
    assertThat(first.current()).isEqualTo("today");
  }

  @ParameterizedTest(name = "restored: {0}, etcd runs: {1}")
  @CsvSource({"true, false, backed up", "false, false, original", "true, true, original"})
  void planForSystemdSwapsOnlyRestoredDataOfAStoppedEtcd(
      boolean restored, boolean active, String data) throws Exception {
    // Given
    first.load("b76dcc32/stop");
    Files.writeString(first.node().backups().resolve("cluster.info"), "stacked=false\n");
    var plan =
        first.run("plan").succeeded().replace("/var/lib/etcd", first.node().data().toString());
    if (restored) {
      var snap = Path.of(plan.replaceAll("(?s).*--data-dir (\\S+).*", "$1/member/snap"));
      Files.writeString(Files.createDirectories(snap).resolve("db"), "backed up");
    }
    var step = plan.replaceAll("(?s).*\n5\\.[^\n]*(.*)\n6\\..*", "$1");

    // When
    Result.of(new ProcessBuilder("sh", "-c", "systemctl() { " + active + "; }" + step + step), "");

    // Then
    assertThat(first.current()).isEqualTo(data);
  }

  private void runForMonthsAfterAnUnfinishedRestore(String release) throws Exception {
    first.load(release + "/now-interrupted");
    nodes.get(1).load(release + "/stop");
    nodes.get(2).load(release + "/stop");
    // The run ends when the restored data is in place.
    first.runKilledAt("after 2", "now --yes").killed();
    first.write("today");
    first.age(MONTHS);
  }

  private static String assertRefused(MockNode mock, String command) throws Exception {
    var files = mock.node().files();
    var output = mock.run(command).refused();
    assertThat(mock.node().files()).isEqualTo(files);
    return output;
  }
}
