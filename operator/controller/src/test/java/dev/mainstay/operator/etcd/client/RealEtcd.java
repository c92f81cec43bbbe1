package dev.mainstay.operator.etcd.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Members of the etcd that {@code make lab} builds, on 127.0.0.1 and the following addresses. */
public final class RealEtcd implements AutoCloseable {
  private static final Path BIN = Path.of("../../e2e/target/bin").toAbsolutePath();

  public final List<URI> urls;
  private final Path folder;
  private final TlsFiles files;
  private final List<Process> processes = new ArrayList<>();

  /** Starts the members, and does not wait for them. */
  public RealEtcd(Path folder, int members, String flags) throws IOException {
    assumeTrue(
        Files.isExecutable(BIN.resolve("etcd")) || "required".equals(System.getenv("MAINSTAY_E2E")),
        BIN + " has no etcd: run make lab");
    this.folder = folder;
    files = TestTls.place(folder, "ca", "client", "client");
    urls = free("https", members);
    List<URI> peers = free("http", members);
    String cluster =
        IntStream.range(0, members)
            .mapToObj(i -> "m" + i + "=" + peers.get(i))
            .collect(Collectors.joining(","));
    for (int i = 0; i < members; i++) {
      run(
          """
          exec "$BIN/etcd" --name=m%d --listen-client-urls=%s --advertise-client-urls=%<s \
            --listen-peer-urls=%s --initial-advertise-peer-urls=%<s \
            --cert-file="$TLS/server.crt" --key-file="$TLS/server.key" --trusted-ca-file=ca.crt \
            --client-cert-auth --unsafe-no-fsync --initial-cluster=%s %s
          """
              .formatted(i, urls.get(i), peers.get(i), cluster, flags));
    }
  }

  public GrpcEtcdClient client() {
    return new GrpcEtcdClient(files);
  }

  /** Returns whether it has succeeded. A shell in the folder reads {@code arguments}. */
  public boolean etcdctl(URI member, String arguments) throws IOException, InterruptedException {
    String command =
        "exec \"$BIN/etcdctl\" --cacert=ca.crt --cert=client.crt --key=client.key"
            + " --dial-timeout=60s --command-timeout=60s --endpoints=";
    return run(command + member + " " + arguments).waitFor() == 0;
  }

  /** The output of all members and of etcdctl. */
  public String log() throws IOException {
    return new String(Files.readAllBytes(folder.resolve("log")), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  private Process run(String command) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-c", command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
    builder.environment().put("BIN", BIN.toString());
    builder.environment().put("TLS", TestTls.SOURCE.toAbsolutePath().toString());
    processes.add(builder.start());
    return processes.getLast();
  }

  private static List<URI> free(String scheme, int count) throws IOException {
    int port = FreePorts.next();
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> URI.create(scheme + "://" + FakeEtcd.host(i) + ":" + port))
        .toList();
  }
}
