package dev.mainstay.operator.backup.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.backup.offsite.ObjectName.Kind;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/** The folders of a backup pod, with a backup, tools and the cluster's keys in them. */
final class NodeFixture {
  /** The public key of the example in age's documentation. */
  static final String RECIPIENT = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";

  static final String ACCESS_KEY = "test-access-key";
  static final String SECRET_KEY = "test-secret-key";
  static final BackupOrder ORDER = order(true, true);

  final Path root;
  final Path backups;
  final Path kubernetes;
  final Path store;
  final Path outbox;

  private String clusterInfo = "";

  NodeFixture(Path root) throws IOException {
    this.root = root;
    backups = root.resolve("backups");
    kubernetes = root.resolve("kubernetes");
    store = root.resolve("store");
    outbox = Files.createDirectories(root.resolve("outbox"));
    write(backups.resolve("restore"), "#!/bin/sh\n", "rwx------");
    write(backups.resolve("bin/etcd"), "etcd", "rwxr-xr-x");
    write(backups.resolve("cluster.info"), "topology=main\n");
    for (var name : List.of("ca.crt", "ca.key", "sa.key", "etcd/ca.key", "apiserver.key")) {
      write(kubernetes.resolve("pki/" + name), name);
    }
    write(kubernetes.resolve("enc/config.yaml"), "kind: EncryptionConfiguration\n");
    apiServerHas("- --encryption-provider-config=/etc/kubernetes/enc/config.yaml");
    secret("recipients", RECIPIENT);
  }

  static BackupOrder order(boolean stacked, boolean keys) {
    return new BackupOrder(
        "main",
        "cp-1",
        stacked,
        "0123456789abcdef",
        List.of(),
        2,
        null,
        true,
        keys,
        0,
        false,
        List.of(),
        0,
        null,
        null);
  }

  void apiServerHas(String arguments) throws IOException {
    write(
        kubernetes.resolve("manifests/kube-apiserver.yaml"),
        "command:\n- kube-apiserver\n" + arguments + "\n- --secure-port=6443\n");
  }

  void secret(String key, String value) throws IOException {
    write(store.resolve(key), value);
  }

  void useStore(String endpoint, String bucket) throws IOException {
    secret("endpoint", endpoint + "\n");
    secret("bucket", bucket + "\n");
    secret("accessKey", ACCESS_KEY + "\r\n");
    secret("secretKey", SECRET_KEY + "\n");
  }

  /** Later backups name this etcd and this CA. Without it, they look like an older version's. */
  void belongsTo(String clusterId, String ca) throws IOException {
    var file = kubernetes.resolve("pki/ca.crt");
    write(file, ca);
    clusterInfo = "cluster-id=" + clusterId + "\nca-sha256=" + Digests.sha256(file) + "\n";
  }

  /** Writes a backup with random content, and returns its name. */
  String backup(Instant time, int bytes) throws IOException {
    var name = new ObjectName(Kind.BACKUP, time, "cp-1", "", "").stem();
    var content = new byte[bytes];
    new Random(bytes).nextBytes(content);
    var file = Files.write(backups.resolve(name + ".db"), content);
    write(
        backups.resolve(name + ".info"),
        "format=1\nsha256=" + Digests.sha256(file) + "\n" + clusterInfo);
    return name;
  }

  /** Starts with an empty outbox, like a new pod. */
  void seal(BackupOrder order, String name, Instant now) throws IOException, BackupException {
    for (var file : files(outbox)) {
      Files.delete(outbox.resolve(file));
    }
    ArchiveEncryptor.encrypt(order, name, backups, kubernetes, store, outbox, now);
  }

  String sealNewBackup(Instant time, int bytes) throws IOException, BackupException {
    var name = backup(time, bytes);
    seal(ORDER, name, time);
    return name;
  }

  /** The name of the file in the outbox that begins with {@code word}. */
  String sealed(String word) throws IOException {
    return files(outbox).stream().filter(name -> name.startsWith(word)).findAny().orElseThrow();
  }

  SendResult send() {
    return Sender.send(ORDER, outbox, store, Clock.systemUTC());
  }

  /** Makes a key with age-keygen, and returns its public key. */
  String newKey(String name) throws Exception {
    var keygen = LabPrograms.path("age-keygen").toString();
    run(keygen, "-pq=false", "-o", root.resolve(name).toString());
    return run(keygen, "-y", root.resolve(name).toString()).strip();
  }

  /** Opens a file with the ordinary programs age and tar, and returns the new folder. */
  Path unpack(Path file, String key) throws Exception {
    var folder = Files.createTempDirectory(root, "unpacked");
    var tar = folder + ".tar";
    var age = LabPrograms.path("age").toString();
    run(age, "-d", "-i", root.resolve(key).toString(), "-o", tar, file.toString());
    assertThat(run("tar", "-tvf", tar).lines()).allMatch(line -> line.contains(" 0/0 "));
    run("tar", "-xpf", tar, "-C", folder.toString());
    return folder;
  }

  static List<String> files(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> folder.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  static String run(String... command) throws Exception {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  static void write(Path file, String text) throws IOException {
    write(file, text, "rw-------");
  }

  private static void write(Path file, String text, String mode) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }
}
