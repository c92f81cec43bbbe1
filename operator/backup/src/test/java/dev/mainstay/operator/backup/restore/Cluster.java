package dev.mainstay.operator.backup.restore;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Control-plane nodes on loopback addresses. Nothing runs before {@link #start}. */
final class Cluster implements AutoCloseable {
  static final String BACKUP = "etcd-20261227T091500Z-cp-1";

  /** Makes an IPv6 literal of an IPv4 address. Loopback has only one real IPv6 address. */
  static final String MAPPED = "::ffff:";

  /** One certificate serves as CA, server, peer and client. */
  private static final String CERTIFICATE =
      """
      set -e
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test \
        -addext "subjectAltName=$1" -keyout healthcheck-client.key -out ca.crt
      cp ca.crt healthcheck-client.crt
      openssl pkcs12 -export -in ca.crt -inkey healthcheck-client.key -passout pass:test -out api.p12
      """;

  /** Starts at random, because another build may run on this machine. */
  private static final AtomicInteger NETWORKS =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(256, 250 * 256));

  private final List<Node> nodes = new ArrayList<>();
  private final Map<Node, FakeKubelet> kubelets = new HashMap<>();
  private final Path pki;

  Cluster(Path folder, List<String> addresses) throws Exception {
    pki = Files.createDirectories(folder.resolve("pki"));
    // Connections between loopback addresses come from 127.0.0.1, and etcd checks that address.
    var names = "IP:127.0.0.1,IP:" + String.join(",IP:", addresses).replace(MAPPED, "");
    var openssl = new ProcessBuilder("bash", "-c", CERTIFICATE, "certificate", names);
    Result.of(openssl.directory(pki.toFile()), "").succeeded();
    for (var address : addresses) {
      var name = "cp-" + (nodes.size() + 1);
      nodes.add(new Node(name, address, folder.resolve(name)));
    }
    for (var node : nodes) {
      node.install(pki, members());
    }
  }

  /** The script finds processes by address, so each cluster gets addresses of its own. */
  static Cluster of(Path folder, int size) throws Exception {
    return of(folder, size, "");
  }

  static Cluster of(Path folder, int size, String prefix) throws Exception {
    int number = NETWORKS.getAndIncrement();
    var network = prefix + "127." + number / 256 + "." + number % 256 + ".";
    return new Cluster(folder, IntStream.rangeClosed(1, size).mapToObj(i -> network + i).toList());
  }

  Node node(int number) {
    return nodes.get(number - 1);
  }

  List<Node> nodes() {
    return nodes;
  }

  FakeKubelet kubelet(Node node) {
    return kubelets.get(node);
  }

  String members() {
    return nodes.stream().map(node -> node.name() + "=" + node.peerUrl()).collect(joining(" "));
  }

  void start() throws Exception {
    var password = "test".toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(pki.resolve("api.p12").toFile(), password), password);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    nodes.forEach(node -> kubelets.put(node, new FakeKubelet(node, tls)));
  }

  /** Starts the nodes, and takes a backup on the first while /state is "backed up". */
  void startWithBackup() throws Exception {
    start();
    var node = node(1);
    node.etcdctl("put", "/state", "backed up");
    var file = node.backups().resolve(BACKUP + ".db");
    node.etcdctl("snapshot", "save", file.toString());
    var sha256 = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
    Files.write(
        node.backups().resolve(BACKUP + ".info"),
        List.of(
            "format=1",
            "time=" + Instant.now().truncatedTo(ChronoUnit.SECONDS),
            "revision=" + node.revision(),
            "bytes=" + Files.size(file),
            "sha256=" + HexFormat.of().formatHex(sha256),
            "members=" + members()));
    node.etcdctl("put", "/state", "changed later");
  }

  /** Copies the stored backup of format 1 to the first node. */
  void addStoredBackup() throws IOException {
    var stored = "/format-1/" + BACKUP;
    try (var db = new GZIPInputStream(Cluster.class.getResourceAsStream(stored + ".db.gz"));
        var info = Cluster.class.getResourceAsStream(stored + ".info")) {
      Files.copy(db, node(1).backups().resolve(BACKUP + ".db"));
      Files.copy(info, node(1).backups().resolve(BACKUP + ".info"));
    }
  }

  /** Takes the data folder away. etcd then fails at each start, as a member without data does. */
  void loseData(Node node) {
    kubelet(node)
        .crash(
            () -> {
              try {
                Files.move(node.data(), node.root().resolve("lost"));
                var manifest = Files.readString(node.manifest("etcd"));
                var state = "    - --initial-cluster-state=existing\n";
                Files.writeString(
                    node.manifest("etcd"),
                    manifest.replace("    - --key-file", state + "    - --key-file"));
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
  }

  @Override
  public void close() {
    kubelets.values().forEach(FakeKubelet::close);
  }
}
