package dev.mainstay.operator.backup.restore;

import static java.util.stream.Collectors.joining;

import dev.mainstay.operator.backup.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A node with the real script, on which nothing runs. Its database is one line of text. */
record MockNode(Node node) {
  static final Duration MONTHS = Duration.ofDays(100);

  static final Path MOCKS = Path.of("src/test/resources/mock-node").toAbsolutePath();
  private static final Path RELEASED = Path.of("../golden/released/formats/restore");

  /** Three nodes with a backup and no data. */
  static List<MockNode> three(Path folder) throws Exception {
    var pki = Files.createDirectories(folder.resolve("pki"));
    for (var file : List.of("ca.crt", "healthcheck-client.crt", "healthcheck-client.key")) {
      Files.createFile(pki.resolve(file));
    }
    Files.writeString(
        folder.resolve("clock"), Instant.parse("2027-01-01T00:00:00Z").getEpochSecond() + "\n");
    var nodes =
        Stream.of(1, 2, 3)
            .map(i -> new Node("cp-" + i, "127.0.77." + i, folder.resolve("cp-" + i)))
            .toList();
    var members = nodes.stream().map(n -> n.name() + "=" + n.peerUrl()).collect(joining(" "));
    for (var node : nodes) {
      node.installWithoutTools(pki, members);
      Scripts.write(
          node.backups().resolve("bin/etcdctl"), Files.readString(MOCKS.resolve("etcdctl.sh")));
      node.shim("kubectl", Files.readString(MOCKS.resolve("kubectl.sh")));
      new MockNode(node).addBackup(Cluster.BACKUP, "backed up");
    }
    return nodes.stream().map(MockNode::new).toList();
  }

  void addBackup(String name, String content) throws Exception {
    var file = Files.writeString(node.backups().resolve(name + ".db"), content);
    var sha256 = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
    Files.write(
        node.backups().resolve(name + ".info"),
        List.of(
            "format=1",
            "revision=2",
            "members=" + node.name() + "=" + node.peerUrl(),
            "bytes=" + Files.size(file),
            "sha256=" + HexFormat.of().formatHex(sha256)));
  }

  /** Copies the journal and the data that a released script has left. */
  void load(String sample) throws IOException {
    var data = RELEASED.resolve(sample + "/data");
    try (var paths = Files.walk(data)) {
      for (var path : paths.toList()) {
        Files.copy(path, node.data().resolve(data.relativize(path)));
      }
    }
    Files.createDirectories(journal().getParent());
    Files.writeString(
        journal(),
        Files.readString(RELEASED.resolve(sample + "/restore.journal"))
            .replaceAll("folder=.*", "folder=" + node.backups()));
    if (sample.endsWith("stop") || sample.endsWith("interrupted")) {
      for (var pod : List.of("etcd", "kube-apiserver")) {
        Files.move(node.manifest(pod), journal().resolveSibling(pod + ".yaml"));
      }
    }
  }

  Result run(String command) throws Exception {
    return runKilledAt("", command);
  }

  Result runKilledAt(String point, String command) throws Exception {
    return node.restoreWith(
        Map.of("BASH_ENV", MOCKS + "/host.sh", "KILL_AT", point), command.split(" ", -1));
  }

  /** Gives the node a member of a cluster of three, whose manifests are in place. */
  void giveData(String content, int revision) throws IOException {
    Files.createDirectories(database("member").getParent());
    write(content);
    Files.writeString(node.data().resolve("member/voters"), "1\n2\n3\n");
    Files.writeString(node.data().resolve("member/revision"), revision + "\n");
  }

  /** Creates a file that host.sh knows, such as kubelet.deaf. */
  void set(String fault) throws IOException {
    Files.createFile(node.root().resolve(fault));
  }

  /** Writes a recovery file with the operator's words for the newest backup. */
  void hearOf(String backup, String on) throws IOException {
    Files.writeString(
        node.root().resolve("recovery.txt"),
        """
        # The newest verified backup is %s on
        # node %s, from 2020-01-01T00:00:00Z. Restoring it loses what was written later: up to 15
        # minutes, unless later backups have failed. If etcd's data is lost or wrong, skip the other
        # steps, run there as root "%s/restore
        # plan", and follow that to its last rejoin.
        """
            .formatted(backup, on, node.backups()));
  }

  void age(Duration time) throws IOException {
    var written = Files.getLastModifiedTime(journal()).toInstant();
    Files.setLastModifiedTime(journal(), FileTime.from(written.minus(time)));
  }

  boolean runs() {
    return Files.exists(node.manifest("etcd"))
        && Files.exists(node.manifest("kube-apiserver"))
        && !Files.exists(node.kubeletStopped());
  }

  Path database(String folder) {
    return node.data().resolve(folder + "/snap/db");
  }

  void write(String content) throws IOException {
    Files.writeString(database("member"), content);
  }

  /** Empty if the node has no current data. */
  String current() throws IOException {
    return states().getOrDefault("member", "");
  }

  /** The current data and all that was set aside, by folder. */
  Map<String, String> states() throws IOException {
    var states = new TreeMap<String, String>();
    for (var folder : node.dataFolders()) {
      if (folder.startsWith("member")) {
        states.put(folder, Files.readString(database(folder)).strip());
      }
    }
    return states;
  }

  private Path journal() {
    return node.kubernetes().resolve("mainstay-stopped/restore.journal");
  }
}
