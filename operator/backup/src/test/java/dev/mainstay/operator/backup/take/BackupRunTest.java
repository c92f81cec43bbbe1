package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.backup.etcd.Programs;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.KeyHash;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class BackupRunTest {
  private static final String FIRST = "etcd-20261227T091500Z-cp-1";

  @TempDir Path folder;
  private FakeNode node;
  private LiveEtcd etcd;

  @BeforeEach
  void createNode() throws IOException {
    node = new FakeNode(folder.resolve("node"));
  }

  @AfterEach
  void stopEtcd() {
    if (etcd != null) {
      etcd.close();
    }
  }

  @Test
  void provesAndKeepsABackup() throws Exception {
    // Given
    start(1);
    etcd.put(IntStream.range(0, 1500).mapToObj(i -> "/registry/pods/" + i).toList(), "value");
    var ca =
        Files.writeString(
            Files.createDirectory(node.kubernetes.resolve("pki")).resolve("ca.crt"), "ca");

    // When
    var result = node.take(FakeNode.order(etcd));

    // Then
    assertThat(result.failure()).isNull();
    var backup = result.newest();
    assertThat(backup.name()).isEqualTo(FIRST);
    assertThat(backup.revision()).isEqualTo(13).isEqualTo(result.hash().revision());
    assertThat(backup.keys()).isEqualTo(1500);
    assertThat(backup.keysCompared()).isEqualTo(1000);
    assertThat(backup.sha256()).isEqualTo(Digests.sha256(node.backups.resolve(FIRST + ".db")));
    assertThat(result.membersAgree()).isNull();
    assertThat(Files.readAllLines(node.backups.resolve(FIRST + ".info")))
        .contains("ca-sha256=" + Digests.sha256(ca))
        .noneMatch(line -> line.startsWith("sa-sha256"));
    assertThat(node.backupFiles()).containsExactly(FIRST + ".db", FIRST + ".info");
    assertThat(Stream.of(".", "bin", "restore", "bin/etcdctl", "bin/etcdutl").map(this::mode))
        .containsOnly("rwx------");
    assertThat(Stream.of(FIRST + ".db", FIRST + ".info", "cluster.info").map(this::mode))
        .containsOnly("rw-------");
    assertThat(node.scratch).isEmptyDirectory();
    assertThat(result.keyChanges()).isEmpty();
    Files.writeString(ca, "another CA");
    assertThat(node.take(FakeNode.order(etcd, null)).keyChanges())
        .containsExactly(new KeyChange(KeyChange.Key.CA, 1, backup.time(), backup.time()));
    assertThat(ProcessHandle.current().descendants().filter(this::isThrowAway)).isEmpty();
  }

  @Test
  void provesABackupOfAMemberOnIpv6() throws Exception {
    // Given
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "no IPv6");
    etcd = new LiveEtcd(folder.resolve("etcd"), 1, IpAddress.of("::1"));
    etcd.ready().put(List.of("/a", "/b"), "value");

    // When
    var result = node.take(FakeNode.order(etcd));

    // Then
    assertThat(result.failure()).isNull();
    assertThat(result.newest().keysCompared()).isEqualTo(2);
    assertThat(node.backups.resolve("cluster.info")).content().contains("m0=http://[::1]:");
  }

  @Test
  void keepsTheNewBackupAfterTheClockWasSetBack() throws Exception {
    // Given two backups of an empty cluster
    start(1);
    node.take(FakeNode.order(etcd));
    node.take(FakeNode.order(etcd));
    node.now = Instant.parse("2026-01-01T00:00:00Z");

    // When
    var result = node.take(FakeNode.order(etcd));

    // Then
    assertThat(result.failure()).isNull();
    assertThat(result.newest().time()).isEqualTo("2026-01-01T00:00:00Z");
    assertThat(result.count()).isEqualTo(2);
    assertThat(node.backupFiles()).hasSize(4).doesNotContain(FIRST + ".db");
  }

  @Test
  void comparesBinaryKeysAndReducesMemberNames() throws Exception {
    // Given every byte as a key, and keys that look like flags or commands
    start(1);
    var keys =
        new ArrayList<>(
            List.of(
                "--prefix", "a b", "a\n\ndel x\n", "\"'\\", "$(id)", "\0\0", "k".repeat(100_000)));
    IntStream.range(0, 256).forEach(i -> keys.add(Character.toString(i)));
    etcd.put(keys, "value");
    var name = "a b\nformat=2$(id)";
    var order =
        new BackupOrder(
            "main",
            "../cp",
            true,
            etcd.client().status().clusterId(),
            List.of(new BackupOrder.Peer(name, "https://[::1]:2380/;`id`")),
            2,
            new BackupOrder.Snapshot(name, etcd.url(0), etcd.url(0), null),
            false,
            false,
            0,
            false,
            List.of(),
            0,
            null,
            null);

    // When
    var result = node.take(order);

    // Then
    assertThat(result.failure()).isNull();
    assertThat(result.newest().keysCompared()).isEqualTo(keys.size());
    assertThat(Files.readAllLines(node.backups.resolve("etcd-20261227T091500Z-.._cp.info")))
        .contains("member=a_b_format_2__id_");
    assertThat(Files.readAllLines(node.backups.resolve("cluster.info")))
        .containsExactly(
            "format=1",
            "topology=main",
            "stacked=true",
            "members=a_b_format_2__id_=https://[::1]:2380/__id_");
  }

  @Test
  void pagesThroughLargeValuesAndLimitsTheSample() throws Exception {
    // Given 48 MB
    start(1);
    for (int i = 0; i < 24; i++) {
      etcd.put(List.of("a" + i), "v".repeat(1_000_000));
      etcd.put(List.of("b" + i), "v".repeat(1_000_000));
    }

    // When
    var result = node.take(FakeNode.order(etcd));

    // Then
    assertThat(result.failure()).isNull();
    assertThat(result.newest().keys()).isEqualTo(48);
    assertThat(result.newest().keysCompared()).isBetween(32L, 48L);
  }

  @Test
  void acceptsWritesAndCompactionsAroundTheSave() throws Exception {
    // Given
    start(1);
    etcd.put(List.of("same", "changed", "deleted"), "value");
    node.onSave(
        "real put early 1 $4; real compact 3 $4; real \"$@\"; real put changed 2 $4; real del"
            + " deleted $4; real compact 5 $4");

    // When
    var result = node.take(FakeNode.order(etcd));

    // Then
    assertThat(result.failure()).isNull();
    assertThat(result.newest().keys()).isEqualTo(4);
    assertThat(result.newest().keysCompared()).isEqualTo(2);
  }

  @Test
  void comparesTheHashOfAnotherMember() throws Exception {
    // Given a backup from m0, and a later write
    start(2);
    etcd.put(List.of("a", "b"), "value");
    var hash = node.take(FakeNode.order(etcd)).hash();
    etcd.put(List.of("c"), "value");

    // When, Then
    assertThat(agreeWith(hash)).isTrue();
    assertThat(agreeWith(new KeyHash(hash.etcdVersion(), hash.revision(), 0, hash.hash() ^ 1)))
        .isFalse();
    assertThat(agreeWith(new KeyHash(hash.etcdVersion(), hash.revision(), 1, 1))).isNull();
    assertThat(agreeWith(new KeyHash(hash.etcdVersion(), 1000, 0, 1))).isNull();
    assertThat(agreeWith(new KeyHash("3.4.0", hash.revision(), 0, 1))).isNull();
  }

  @Test
  void installsOnlyToolsThatDiffer() throws Exception {
    // Given an earlier pod, and then a proven image without etcdutl
    var order =
        new BackupOrder(
            "main", "cp-1", false, "0", List.of(), 2, null, false, false, 0, false, List.of(), 0,
            null, null);
    node.take(order);
    var restore = node.backups.resolve("restore");
    var inode = Files.getAttribute(restore, "unix:ino");
    Files.delete(node.programs.resolve("etcdutl"));
    node.script("etcdctl", "exit 1");
    var tools = new Programs(node.programs, node.scratch).toolsChecksum();

    // When
    var result = node.take(FakeNode.visit(List.of(tools)));

    // Then
    assertThat(result)
        .isEqualTo(
            new TakeResult(
                null, null, 0, null, null, null, null, null, false, false, List.of(), null, false,
                null, null, null));
    assertThat(Files.getAttribute(restore, "unix:ino")).isEqualTo(inode);
    assertThat(node.backups.resolve("bin/etcdctl")).content().contains("exit 1");
    assertThat(node.backups.resolve("bin/etcdutl")).doesNotExist();
    assertThat(new Programs(node.programs, node.scratch).restorer()).isEqualTo("etcdctl");
  }

  private Boolean agreeWith(KeyHash hash) throws IOException {
    var result =
        node.take(
            FakeNode.order(etcd, new BackupOrder.Snapshot("m1", etcd.url(1), etcd.url(0), hash)));
    assertThat(result.failure()).isNull();
    return result.membersAgree();
  }

  private void start(int members) throws IOException {
    etcd = new LiveEtcd(folder.resolve("etcd"), members);
    etcd.ready();
  }

  private String mode(String file) {
    try {
      return PosixFilePermissions.toString(
          Files.getPosixFilePermissions(node.backups.resolve(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Other cases run at the same time, so only a server in this node's folder counts. */
  private boolean isThrowAway(ProcessHandle process) {
    try {
      return process.info().commandLine().orElse("").contains("--name=proof")
          && Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
              .startsWith(folder.toRealPath());
    } catch (IOException ended) {
      return false;
    }
  }
}
