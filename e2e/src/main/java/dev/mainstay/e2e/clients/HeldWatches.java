package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.KubeadmCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Open watches without any events, and the number of them that the other side has closed. */
public final class HeldWatches implements AutoCloseable {
  private static final String PATH =
      "/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=3600";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** Number of simultaneous handshakes. More would only wait in the API servers' queue. */
  private static final int HANDSHAKES = 16;

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue<HeldConnection> open = new ConcurrentLinkedQueue<>();
  private final AtomicInteger lost = new AtomicInteger();
  private final AtomicBoolean closing = new AtomicBoolean();

  /**
   * Opens {@code wanted} watches, or as many as possible in five minutes.
   *
   * @param token for an account that may watch ConfigMaps in the namespace default
   */
  public HeldWatches(String address, int port, String token, int wanted)
      throws InterruptedException {
    var handshakes = new Semaphore(HANDSHAKES);
    long end = System.nanoTime() + LIMIT.toNanos();
    for (int i = 0; i < wanted && System.nanoTime() < end; i++) {
      handshakes.acquire(); // Every handshake ends by its time-out and releases its permit.
      executor.execute(() -> hold(address, port, token, handshakes));
    }
    handshakes.acquire(HANDSHAKES);
  }

  /** Makes an account that may watch ConfigMaps, and returns its token. */
  public static String token(KubeadmCluster cluster) {
    cluster.apply(
        """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: bench, namespace: default}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: bench, namespace: default}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
        subjects: [{kind: ServiceAccount, name: bench, namespace: default}]
        """);
    return cluster
        .kubectl("create", "token", "bench", "-n", "default", "--duration", "2h")
        .orThrow("create token");
  }

  private void hold(String address, int port, String token, Semaphore handshakes) {
    HeldConnection watch;
    try {
      watch = begin(address, port, token);
      open.add(watch);
    } catch (IOException e) {
      return; // opened() does not count this watch.
    } finally {
      handshakes.release();
    }
    try {
      watch.awaitEnd();
    } catch (IOException e) {
      // A reset counts as a lost watch, like an orderly end.
    }
    if (!closing.get()) {
      lost.incrementAndGet();
    }
  }

  private static HeldConnection begin(String address, int port, String token) throws IOException {
    HeldConnection watch = HeldConnection.openOneOfMany(address, port, TIMEOUT);
    try {
      var _ = watch.get(PATH, token);
      return watch;
    } catch (IOException e) {
      watch.close();
      throw e;
    }
  }

  /** Returns how many watches the API server answered with 200. */
  public int opened() {
    return open.size();
  }

  /** Returns how many watches the other side has closed so far. */
  public int lost() {
    return lost.get();
  }

  @Override
  public void close() {
    closing.set(true);
    open.forEach(HeldConnection::close);
    executor.close();
  }
}
