package dev.mainstay.operator.backup.restore;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers the cases in which the script changes nothing. They need no running etcd. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class RestoreChecksTest {
  private Cluster cluster;
  private Node node;
  private Path db;
  private Path info;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    cluster = Cluster.of(folder, 2);
    cluster.addStoredBackup();
    node = cluster.node(1);
    db = node.backups().resolve(Cluster.BACKUP + ".db");
    info = node.backups().resolve(Cluster.BACKUP + ".info");
    // The stored time must not be ahead of this machine's clock.
    Files.writeString(info, "time=2020-01-01T00:00:00Z\n", APPEND);
  }

  @Test
  void listShowsOnlyCompleteBackups() throws Exception {
    // Given
    Files.copy(db, node.backups().resolve("etcd-20270101T000000Z-no-info.db"));
    Files.copy(info, node.backups().resolve("etcd-20270102T000000Z-partial.info"));
    Files.copy(db, node.backups().resolve("etcd-20270102T000000Z-partial.db.part"));

    // When
    var output = node.restore().succeeded();

    // Then
    assertThat(output)
        .containsPattern(Cluster.BACKUP + " +-?\\d+ min +0.1 MB +2 +0.2 s")
        .contains("may have newer backups")
        .doesNotContain("no-info", "partial");
  }

  @Test
  void planNamesEveryNodeAndChangesNothing() throws Exception {
    // Given
    var files = node.files();

    // When
    var output = node.restore("plan").succeeded();

    // Then
    assertThat(output)
        .containsSubsequence("stop", "cp-2", "now " + Cluster.BACKUP, "rejoin " + node.address());
    assertThat(node.files()).isEqualTo(files);
  }

  @Test
  void externalEtcdGetsOnlyAPlan() throws Exception {
    // Given
    Files.writeString(node.backups().resolve("cluster.info"), "stacked=false\n", APPEND);

    // When
    var output = node.restore("plan").succeeded();

    // Then
    assertThat(output)
        .contains("bin/etcdutl snapshot restore", "systemctl stop etcd")
        .contains(cluster.members().replace(' ', ','));
    assertRefused("etcd is external", "stop");
    assertRefused("etcd is external", "now", "--yes");
  }

  @Test
  void wrongClusterNameChangesNothing() throws Exception {
    // Given
    var files = node.files();

    // When
    var output = node.restoreAnswering("kubernetes", "now").refused();

    // Then
    assertThat(output).contains("loses all changes", "not the cluster's name");
    assertThat(node.files()).isEqualTo(files);
  }

  @ParameterizedTest
  @ValueSource(ints = {Node.PEER_PORT, Node.CLIENT_PORT, Node.API_PORT})
  void refusesWhileAnotherMemberAnswers(int port) throws Exception {
    // Given
    var other = cluster.node(2).address();
    try (var socket = new ServerSocket(port, 5, InetAddress.ofLiteral(other))) {
      // When, then
      assertRefused("cp-2 at " + other + ":" + socket.getLocalPort(), "now", "--yes");
      assertRefused("not the cluster's name", "now", "--gone=" + other);
    }
  }

  @Test
  void refusesAFileThatIsCutOff() throws Exception {
    // Given
    Files.write(db, Arrays.copyOf(Files.readAllBytes(db), 4096));

    // When, then
    assertRefused("it has 4096 bytes", "now", "--yes");
  }

  @Test
  void refusesAFileWithOneWrongBit() throws Exception {
    // Given
    var bytes = Files.readAllBytes(db);
    bytes[5000] ^= 1;
    Files.write(db, bytes);

    // When, then
    assertRefused("checksum is wrong", "now", "--yes");
  }

  @Test
  void refusesANewerFormat() throws Exception {
    // Given
    Files.writeString(info, Files.readString(info).replace("format=1", "format=2"));

    // When, then
    assertRefused("script of the newer Mainstay", "now", "--yes");
  }

  @Test
  void refusesAFullDisk() throws Exception {
    // Given
    node.shim("df", "#!/bin/sh\necho header; echo disk 9000 8000 1000 89% /\n");

    // When, then
    assertRefused("Free some space", "now", "--yes");
  }

  @Test
  void refusesASeparateLogFolder() throws Exception {
    // Given
    var etcd = node.manifest("etcd");
    Files.writeString(
        etcd, Files.readString(etcd).replace("- etcd\n", "- etcd\n    - --wal-dir=/wal\n"));

    // When, then
    assertRefused("--wal-dir", "now", "--yes");
  }

  @Test
  void refusesWhileAnotherRunHoldsTheLock() throws Exception {
    // Given a process that holds the lock until its input is closed
    var holder =
        new ProcessBuilder("flock", node.kubernetes().toString(), "-c", "echo; cat").start();
    try {
      assertThat(holder.getInputStream().read()).isNotNegative();

      // When, then
      assertRefused("another restore command is running", "stop");
    } finally {
      holder.getOutputStream().close();
      holder.waitFor();
    }
  }

  @Test
  void refusesACopyOfAManifest() throws Exception {
    for (var pod : List.of("etcd", "kube-apiserver")) {
      // Given
      var copy = Files.copy(node.manifest(pod), Path.of(node.manifest(pod) + ".orig"));

      // When, then
      for (var command : List.of("stop", "now --yes", "rebuild --yes", "rejoin cp-2")) {
        assertRefused("again from " + copy, command.split(" ", -1));
      }
      Files.move(copy, copy.resolveSibling("." + pod));
    }
    node.restore("stop").succeeded();
  }

  @Test
  void refusesWrongArguments() throws Exception {
    assertRefused("unknown command", "begin");
    assertRefused("takes no arguments", "start", "cp-1");
    assertRefused("does not have both", "now", "etcd-missing");
    assertRefused("is this node", "rejoin", "cp-1");
    assertRefused("neither a known member nor an address", "rejoin", "a b");
    assertRefused("The known members are: cp-1", "rejoin", "cp..1");
    assertRefused("without a port", "rejoin", "[::1]:2379");
    assertRefused("without a port", "rejoin", "127.0.0.1:2379");
    assertRefused("no old data", "undo", "20200101T000000Z");
  }

  @Test
  void hostileValuesAreNeverRun() throws Exception {
    // Given
    var url = cluster.node(2).peerUrl();
    Files.writeString(
        info,
        "members=$(>ran)=%s `>ran`;*=%s \033[2J=%s x=https://$(>ran):1\n".formatted(url, url, url)
            + "restore-millis=a[$(>ran)]\nunknown=$(>ran)\n",
        APPEND);

    // When
    var output =
        node.restore().succeeded()
            + node.restore("plan").succeeded()
            + node.restoreAnswering("no", "now").refused();

    // Then
    assertThat(node.root().resolve("ran")).doesNotExist();
    assertThat(output).contains("not the cluster's name").doesNotContain("$(", "`", "\033");
  }

  private void assertRefused(String cause, String... arguments) throws Exception {
    var files = node.files();
    assertThat(node.restore(arguments).refused()).contains(cause);
    assertThat(node.files()).isEqualTo(files);
  }
}
