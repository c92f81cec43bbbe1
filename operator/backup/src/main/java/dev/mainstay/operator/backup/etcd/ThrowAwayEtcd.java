package dev.mainstay.operator.backup.etcd;

import dev.mainstay.operator.protocol.backup.KeyHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** An etcd that runs on a restored snapshot, in the scratch folder. */
public final class ThrowAwayEtcd implements AutoCloseable {
  // The pod has the host's network and this server has no TLS, so it must not open a port. These
  // URLs name sockets in the working directory.
  private static final String CLIENT_SOCKET = "localhost:2379";
  private static final String CLIENT_URL = "unix://" + CLIENT_SOCKET;
  private static final String PEER_URL = "unix://localhost:2380";

  private static final List<String> MEMBER =
      List.of(
          "--name=proof",
          "--data-dir=data",
          "--initial-cluster=proof=" + PEER_URL,
          "--initial-advertise-peer-urls=" + PEER_URL,
          "--initial-cluster-token=mainstay-proof");

  private static final long QUOTA_BYTES = 1L << 40;
  private static final Duration POLL = Duration.ofMillis(20);

  /** The server's life is limited to this many times the limit of one step. */
  private static final int STEPS = 5;

  private final ChildProcess server;
  private final Path socket;
  private final Duration limit;
  private final Etcdctl client;

  private ThrowAwayEtcd(ChildProcess server, Programs programs, Duration limit) {
    this.server = server;
    this.socket = programs.scratch().resolve(CLIENT_SOCKET);
    this.limit = limit;
    this.client = new Etcdctl(programs, CLIENT_URL, List.of(), limit);
  }

  /**
   * Restores a snapshot, which checks its digest, and starts the server.
   *
   * @param limit of the restore, of the start, and of each request
   */
  public static ThrowAwayEtcd start(Programs programs, Path snapshot, Duration limit)
      throws IOException {
    var restore = new ArrayList<>(List.of("snapshot", "restore", snapshot.toString()));
    restore.addAll(MEMBER);
    var restorer = programs.restorer();
    try (var child = programs.start(restorer, restorer + " snapshot restore", restore, "", limit)) {
      child.result(_ -> true);
    }
    var serve = new ArrayList<>(MEMBER);
    serve.addAll(
        List.of(
            "--listen-client-urls=" + CLIENT_URL,
            "--advertise-client-urls=" + CLIENT_URL,
            "--listen-peer-urls=" + PEER_URL,
            "--quota-backend-bytes=" + QUOTA_BYTES,
            "--unsafe-no-fsync",
            "--log-level=error"));
    var server = programs.start("etcd", "the temporary etcd", serve, "", limit.multipliedBy(STEPS));
    return new ThrowAwayEtcd(server, programs, limit);
  }

  /** Waits for the first linearizable read, and returns it. */
  public Etcdctl.Count awaitFirstRead(LongSupplier nanoTime) throws IOException {
    long start = nanoTime.getAsLong();
    var failure =
        new ProgramException(
            "the temporary etcd did not listen within " + limit.toSeconds() + " s");
    while (nanoTime.getAsLong() - start < limit.toNanos()) {
      if (!server.isAlive()) {
        throw server.failure();
      }
      // The socket appears before the server has read its data. A short request then notices soon
      // if the server has crashed.
      if (Files.exists(socket)) {
        try {
          return client.withLimit(Duration.ofSeconds(5)).count(0);
        } catch (ProgramException e) {
          failure = e;
        }
      }
      try {
        Thread.sleep(POLL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    throw failure;
  }

  public Etcdctl client() {
    return client;
  }

  /** The hash of all keys up to a revision, or nothing if it is compacted or in the future. */
  public Optional<KeyHash> hash(String version, long revision) {
    try {
      return Optional.of(client.hash(version, revision));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
