package dev.mainstay.operator.backup.take;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.mainstay.operator.backup.etcd.Etcdctl;
import dev.mainstay.operator.backup.etcd.KeyText;
import dev.mainstay.operator.backup.etcd.Programs;
import dev.mainstay.operator.backup.folder.SafeText;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.testing.FreePorts;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A real etcd cluster on loopback. Its members are called m0, m1 and so on. */
final class LiveEtcd implements AutoCloseable {
  private final List<Process> processes = new ArrayList<>();
  private final List<String> urls = new ArrayList<>();
  private final List<BackupOrder.Peer> peers = new ArrayList<>();
  private final Programs programs;

  LiveEtcd(Path folder, int size) throws IOException {
    this(folder, size, IpAddress.of("127.0.0.1"));
  }

  LiveEtcd(Path folder, int size, IpAddress address) throws IOException {
    var etcd = LabPrograms.path("etcd");
    programs =
        new Programs(LabPrograms.path("etcdctl").getParent(), Files.createDirectories(folder));
    for (int i = 0; i < size; i++) {
      urls.add(freeUrl(address));
      peers.add(new BackupOrder.Peer("m" + i, freeUrl(address)));
    }
    for (int i = 0; i < size; i++) {
      var peer = peers.get(i);
      processes.add(
          new ProcessBuilder(
                  etcd.toString(),
                  "--name=" + peer.name(),
                  "--listen-client-urls=" + url(i),
                  "--advertise-client-urls=" + url(i),
                  "--listen-peer-urls=" + peer.url(),
                  "--initial-advertise-peer-urls=" + peer.url(),
                  "--initial-cluster=" + SafeText.members(peers).replace(' ', ','),
                  "--heartbeat-interval=50",
                  "--election-timeout=500",
                  "--unsafe-no-fsync")
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve(peer.name() + ".log").toFile())
              .start());
    }
  }

  LiveEtcd ready() {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> client().count(0).revision() > 0);
    return this;
  }

  String url(int member) {
    return urls.get(member);
  }

  long pid() {
    return processes.getFirst().pid();
  }

  List<BackupOrder.Peer> peers() {
    return peers;
  }

  Etcdctl client() {
    return new Etcdctl(programs, url(0), List.of(), Duration.ofSeconds(20));
  }

  void put(List<String> keys, String value) throws Exception {
    for (int i = 0; i < keys.size(); i += 128) {
      var puts =
          keys.subList(i, Math.min(i + 128, keys.size())).stream()
              .map(key -> "put -- " + KeyText.quoted(key) + " " + value + "\n")
              .collect(Collectors.joining());
      var process =
          new ProcessBuilder(LabPrograms.path("etcdctl").toString(), "txn", "--endpoints=" + url(0))
              .redirectErrorStream(true)
              .start();
      try (var input = process.getOutputStream()) {
        input.write(("\n" + puts + "\n\n").getBytes(UTF_8));
      }
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor()).as(output).isZero();
    }
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  private static String freeUrl(IpAddress address) throws IOException {
    return "http://" + address.withPort(FreePorts.next());
  }
}
