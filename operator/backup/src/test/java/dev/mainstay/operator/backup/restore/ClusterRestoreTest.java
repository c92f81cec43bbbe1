package dev.mainstay.operator.backup.restore;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command for the whole cluster, on mock nodes. ClusterRestoreE2E has real ones. */
@Tag("daemons")
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class ClusterRestoreTest {
  private static final Path SCRIPT = Path.of("../../support/restore-cluster.sh").toAbsolutePath();
  private static final String NEWEST = "etcd-20261227T093000Z-cp-2";
  private static final String ALL = "cp-1 cp-2 cp-3";

  private final List<String> log = new ArrayList<>();
  private List<MockNode> nodes;
  private Path folder;

  @BeforeEach
  void install(@TempDir Path temporary) throws Exception {
    folder = temporary;
    nodes = MockNode.three(folder);
    nodes.get(1).addBackup(NEWEST, "newest");
    Files.writeString(
        nodes.get(1).node().backups().resolve(NEWEST + ".info"), "revision=50\n", APPEND);
  }

  /**
   * A node's state is its revision, 0 for no data. With s it is stopped, and with - switched off.
   */
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 0      |                | Restore etcd-20261227T093000Z-cp-2 on cp-2
          60 0 0     |                | Create a new cluster from the data of cp-1
          40s 1s 0   |                | Restore etcd-20261227T093000Z-cp-2 on cp-2
          60s 70s 0  |                | Start etcd on cp-1, cp-2 with the data it has
          60 60 60s  |                | Start cp-3 again
          60 60 60   |                | etcd has a quorum, so the script proposes no restore
          60 60 60   | --backup=other | none of these nodes has the backup other
          60 60 60   | --backup=etcd-20261227T093000Z-cp-2_3789eac6290fe1ed.b2a4076c | Restore etcd-20261227T093000Z-cp-2 on cp-2
          60s 60 60  | --rebuild cp-1 | there is nothing to rebuild
          60 60 60-  |                | No route to host
          60 60 60   | --gone cp-3 --backup etcd-20261227T093000Z-cp-2 | another member still answers: cp-3
          0 0- 0     | --gone=cp-2    | the newest backup, etcd-20261227T093000Z-cp-2, is on cp-2
          """)
  void proposesWhatLosesLeastAndChangesNothingBeforeTheAnswer(
      String states, String options, String expected) throws Exception {
    // Given
    give(states);
    nodes.getFirst().hearOf(NEWEST, "cp-2");
    var before = state();

    // When
    var output = run(options == null ? ALL : options + " " + ALL, "no\n").refused();

    // Then
    assertThat(output).contains(expected);
    assertThat(state()).isEqualTo(before);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a member is not named,   cp-3 (127.0.77.3) is a member of etcd",
    "no root,                 a password is required",
    "an old script,           is from another version",
    "no kubectl,              this node lacks kubectl",
    "a copy of a manifest,    would start etcd or the API server again",
    "a damaged backup,        checksum is wrong"
  })
  void everyNodeIsCheckedBeforeAnyStops(String fault, String expected) throws Exception {
    // Given
    give("60 60 60");
    var node = nodes.get(1).node();
    switch (fault) {
      case "no root" -> {
        node.shim("id", "#!/bin/sh\necho 1000\n");
        node.shim("sudo", "#!/bin/sh\necho 'sudo: a password is required'; exit 1\n");
      }
      case "an old script" ->
          Files.writeString(
              node.backups().resolve("restore"),
              "echo \"Error: unknown command \\\"$1\\\".\"; exit 1");
      case "no kubectl" -> nodes.get(1).set("no-kubectl");
      case "a copy of a manifest" -> Files.copy(node.manifest("etcd"), node.manifest("old"));
      case "a damaged backup" ->
          Files.writeString(node.backups().resolve(NEWEST + ".db"), "NEWEST");
      default -> {}
    }

    // When
    var output =
        run("--yes --backup " + NEWEST + (fault.contains("named") ? " cp-1 cp-2" : " " + ALL), "");

    // Then
    assertThat(output.refused()).contains(expected);
    assertThat(nodes).allMatch(MockNode::runs);
  }

  @Test
  void keyThatOneNodeLacksIsFoundBeforeAnyStops() throws Exception {
    // Given
    give("60 60 60");
    MissingKeysTest.backupNeeds(nodes.get(1), NEWEST, "secrets: a=1");
    for (var node : nodes) {
      node.node().useRealKubectl();
      MissingKeysTest.apiServerHas(node, "secrets: b=2 a=1");
    }
    MissingKeysTest.apiServerHas(nodes.get(2), "secrets: b=2");
    String command = "--yes --backup " + NEWEST + " " + ALL;

    // When, Then
    assertThat(run(command, "").refused()).contains(": cp-3 lacks the aescbc key a for secrets.");
    assertThat(nodes).allMatch(MockNode::runs);
    run("--ignore-missing-keys " + command, "").succeeded();
    assertAllHave("newest");
  }

  @Test
  void sameCommandAgainKeepsNewerWrites() throws Exception {
    // Given
    give("60 60 60");
    String command = "--backup " + NEWEST + " " + ALL;
    assertThat(run(command, "shop\n").succeeded()).contains("voters: cp-1, cp-2, cp-3");
    assertAllHave("newest");
    nodes.get(1).write("later write");

    // When
    var output = run(command, "shop\n").succeeded();

    // Then
    assertThat(nodes.get(1).current()).isEqualTo("later write");
    assertThat(output).contains("Nothing was changed");

    // When the user adds the option that the script has printed, and repeats that command too
    String again = output.strip().replaceAll("(?s).*add: ", "") + " --yes " + command;
    run(again, "").succeeded();
    assertAllHave("newest");
    nodes.get(1).write("last write");
    run(again, "").succeeded();

    // Then
    assertThat(nodes.get(1).current()).isEqualTo("last write");
  }

  @Tag("whole")
  @ParameterizedTest(name = "{0}: {2} on node {1}")
  @CsvSource({
    "0 0 0,    1, stop after 2,    newest",
    "0 0 0,    2, now after 1,     newest",
    "0 0 0,    2, now after 2,     newest",
    "0 0 0,    2, now before 4,    newest",
    "0 0 0,    1, rejoin before 2, newest",
    "0 0 0,    1, rejoin before 4, newest",
    "0 0 0,    3, rejoin after 3,  newest",
    "60 0 0,   1, rebuild after 4, data of 60",
    "60 0 0,   3, rejoin after 1,  data of 60"
  })
  void secondRunFinishesAfterADroppedConnection(
      String states, int node, String point, String expected) throws Exception {
    // Given
    give(states);
    Files.writeString(nodes.get(node - 1).node().root().resolve("drop"), point + "\n");
    assertThat(run("--yes " + ALL, "").refused()).contains("run the same command again");

    // When
    run("--yes " + ALL, "").succeeded();

    // Then
    assertAllHave(expected);
    for (var mock : nodes) {
      assertThat(mock.states().keySet())
          .as("data and what was set aside")
          .hasSizeLessThanOrEqualTo(2);
    }
  }

  @Test
  void oldMembersDoNotStartWhileTheRestoredNodeIsStopped() throws Exception {
    // Given
    give("60s 60 60s");
    nodes.get(1).run("now --yes " + NEWEST).succeeded();
    nodes.get(1).write("later write");
    nodes.get(1).run("stop").succeeded();

    // When
    run("--yes " + ALL, "").succeeded();

    // Then
    assertAllHave("later write");
  }

  @Test
  void restoredNodeDoesNotStartBesideTheOldCluster() throws Exception {
    // Given
    give("60- 60 60-");
    nodes.get(1).run("now --yes " + NEWEST).succeeded();
    nodes.get(1).run("stop").succeeded();
    for (int i : List.of(0, 2)) {
      Files.delete(nodes.get(i).node().root().resolve("off"));
    }

    // When, then
    assertThat(run("--yes " + ALL, "").refused()).contains("the old cluster has a quorum");
    assertThat(nodes.get(1).runs()).isFalse();
  }

  @Test
  void goneNodeRejoinsLater() throws Exception {
    // Given
    give("0 0 60-");
    run("--yes --gone cp-3 " + ALL, "").succeeded();
    Files.delete(nodes.get(2).node().root().resolve("off"));

    // When
    run("--yes " + ALL, "").succeeded();

    // Then
    assertAllHave("newest");
  }

  private void give(String states) throws Exception {
    var words = states.split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      int revision = Integer.parseInt(words[i].replaceAll("\\D", ""));
      Files.createDirectories(nodes.get(i).node().data());
      if (revision > 0) {
        nodes.get(i).giveData("data of " + revision, revision);
      }
      if (words[i].endsWith("s")) {
        nodes.get(i).run("stop").succeeded();
      } else if (words[i].endsWith("-")) {
        nodes.get(i).set("off");
      }
    }
  }

  private List<Object> state() throws Exception {
    var all = new ArrayList<Object>();
    for (var node : nodes) {
      all.addAll(List.of(node.states(), node.runs()));
    }
    return all;
  }

  private void assertAllHave(String data) throws Exception {
    for (var node : nodes) {
      assertThat(node.current()).as("%s after %s", node.node().name(), log).isEqualTo(data);
      assertThat(node.runs()).as("%s after %s", node.node().name(), log).isTrue();
    }
  }

  private Result run(String arguments, String input) throws Exception {
    var builder = new ProcessBuilder("bash", SCRIPT.toString(), "--script", "backups/restore");
    builder.command().addAll(List.of("-e", "bash '" + MockNode.MOCKS + "/ssh.sh'"));
    builder.command().addAll(List.of(arguments.split(" ", -1)));
    var result = Result.of(builder.directory(folder.toFile()), input);
    log.add(result.output());
    return result;
  }
}
