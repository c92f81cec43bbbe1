package dev.mainstay.operator.backup.restore;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.LabPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which backup the script takes, and what it says before its question. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class BackupChoiceTest {
  private static final String LATER = "etcd-20270101T000000Z-cp-1";

  private Node node;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    var cluster = Cluster.of(folder, 1);
    cluster.addStoredBackup();
    node = cluster.node(1);
    describe(Cluster.BACKUP, "time=2020-01-01T00:00:00Z", "members=" + cluster.members());
    for (var end : List.of(".db", ".info")) {
      Files.copy(node.backups().resolve(Cluster.BACKUP + end), node.backups().resolve(LATER + end));
    }
    describe(LATER, "time=2020-01-08T00:00:00Z");
  }

  @Test
  void listSaysHowFarBackOneCanGo() throws Exception {
    assertThat(node.restore().succeeded())
        .contains("go back to 2020-01-01T00:00:00Z", "has no data", "restore " + LATER);
  }

  @Test
  void backupFromTheFutureIsTakenOnlyByName() throws Exception {
    // Given
    describe(LATER, "time=2999-01-01T00:00:00Z");

    // When, then
    assertThat(node.restore("now").refused()).contains("Checking " + Cluster.BACKUP);
    assertThat(node.restore("now", LATER).refused()).contains("in the future", "To continue");
    describe(Cluster.BACKUP, "time=2998-01-01T00:00:00Z");
    assertThat(node.restore("now").refused()).contains("Check this node's clock");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "after a restore,   cluster-id=1 revision=9,          Checking " + LATER,
    "emptied cluster,   revision=1,                       has a higher revision",
    "another's cluster, cluster-id=1 revision=9 members=, from different clusters"
  })
  void personChoosesWhereTheClusterIsUnclear(String situation, String lines, String answer)
      throws Exception {
    // Given
    describe(LATER, lines.split(" ", -1));

    // When, then
    assertThat(node.restore("now").refused()).as(situation).contains(answer);
    assertThat(node.restore("now", LATER).refused()).contains("To continue");
  }

  @Test
  void warnsOfAnotherMinorVersion() throws Exception {
    // Given
    var etcd = node.manifest("etcd");
    var version =
        Result.of(new ProcessBuilder(LabPrograms.path("etcdctl").toString(), "version"), "")
            .succeeded()
            .replaceAll("(?s)^\\D*(\\S+).*", "$1");
    Files.writeString(etcd, Files.readString(etcd).replace(":own", ":" + version + "-0"));
    Files.writeString(
        node.manifest("kube-apiserver"), "    image: api:v1.35.1@sha256:00\n", APPEND);
    describe(LATER, "etcd-version=3.4.1", "kubernetes-version=v1.34.9");
    describe(Cluster.BACKUP, "etcd-version=" + version, "kubernetes-version=v1.35.0");

    // When, then
    assertThat(node.restore("now").refused())
        .contains("from etcd 3.4.1", "from Kubernetes v1.34.9", "starts v1.35.1");
    assertThat(node.restore("now", Cluster.BACKUP).refused())
        .contains("from v1.35.0 to v1.35.1", "kubectl logs")
        .doesNotContain("the backup is from");
  }

  @Test
  void findsTheChartsFolder() throws Exception {
    // Given
    var other = Files.move(node.backups(), node.root().resolve("other"));
    Files.copy(other.resolve("restore"), Files.createDirectory(node.backups()).resolve("restore"));
    Files.writeString(node.backups().resolve("backups.path"), other + "\n");

    // When, then
    assertThat(node.restore("now").refused()).contains("Checking " + LATER, "To continue");
  }

  private void describe(String backup, String... lines) throws Exception {
    Files.write(node.backups().resolve(backup + ".info"), List.of(lines), APPEND);
  }
}
