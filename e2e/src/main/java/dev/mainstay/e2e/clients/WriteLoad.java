package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.clients.Writes.Write;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Six connections of client-go through the virtual IP, with 30 writes a second in all. No write is
 * repeated. Use it from one thread, and not beside other {@link RealClients} on the same node.
 */
public final class WriteLoad implements AutoCloseable {
  private static final int CONNECTIONS = 6;
  private static final Duration PACE = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final KubeadmCluster cluster;
  private final RealClients clients;
  private final Duration pace;
  private final Duration timeout;
  private final List<Writer> writers = new ArrayList<>();
  private List<GoClient> connections = List.of();

  private WriteLoad(KubeadmCluster cluster, RealClients clients, Duration pace, Duration timeout) {
    this.cluster = cluster;
    this.clients = clients;
    this.pace = pace;
    this.timeout = timeout;
  }

  /** Returns when all connections work. A write has 3 s. {@code node} must keep running. */
  public static WriteLoad start(KubeadmCluster cluster, LabNode node, String virtualIp, int port) {
    return start(cluster, node, virtualIp, port, PACE, TIMEOUT);
  }

  /** The same with another time between two writes of a connection, and for each write. */
  public static WriteLoad start(
      KubeadmCluster cluster,
      LabNode node,
      String virtualIp,
      int port,
      Duration pace,
      Duration timeout) {
    var clients = RealClients.on(cluster, node, virtualIp, port, cluster.liveControlPlaneNode());
    var load = new WriteLoad(cluster, clients, pace, timeout);
    try {
      load.connect(_ -> clients.connect(Route.HOST));
      return load;
    } catch (RuntimeException e) {
      load.close();
      throw e;
    }
  }

  /**
   * Connects anew, to each API server in turn. Without this, a server that has restarted has no
   * connection. It needs a load balancer that uses all servers. No write is sent meanwhile.
   */
  public void spread() {
    writers.forEach(Writer::stop);
    Waiting.sleep(pace); // A writer may be about to send.
    var _ = sentSince(Instant.now());
    connections.forEach(GoClient::stop);
    List<LabNode> servers = cluster.controlPlaneNodes();
    connect(i -> clients.connect(Route.HOST, servers.get(i % servers.size())));
  }

  private void connect(IntFunction<RealClients.Connection> open) {
    connections = IntStream.range(0, CONNECTIONS).mapToObj(i -> open.apply(i).client()).toList();
    boolean first = writers.isEmpty();
    for (int i = 0; i < CONNECTIONS; i++) {
      Api api = connections.get(i).api();
      List<String> names = configMaps(i);
      if (first) {
        names.forEach(n -> api.create("configmaps", "{\"metadata\":{\"name\":\"" + n + "\"}}"));
      }
      writers.add(new Writer(api, names, pace, timeout));
    }
    awaitWorking();
  }

  /**
   * One for each write that can be in flight. The API server repeats overlapping patches of one
   * object until each has won. After a stall, that work alone would make later writes fail.
   */
  private List<String> configMaps(int connection) {
    return LongStream.rangeClosed(0, timeout.dividedBy(pace))
        .mapToObj(i -> "load-" + connection + "-" + i)
        .toList();
  }

  /** Waits until a further write has succeeded on each connection, for at most two minutes. */
  public void awaitWorking() {
    if (!worksWithin(LIMIT)) {
      throw new LabException(
          "a connection had no successful write in %d s; the last failures: %s"
              .formatted(LIMIT.toSeconds(), sentSince(Instant.now().minus(pace)).failed()));
    }
  }

  /** Waits until a further write has succeeded on each connection. False after the limit. */
  public boolean worksWithin(Duration limit) {
    Instant began = Instant.now();
    while (!writers.reversed().stream().limit(CONNECTIONS).allMatch(w -> w.succeededAfter(began))) {
      if (Instant.now().isAfter(began.plus(limit))) {
        return false;
      }
      Waiting.sleep(pace);
    }
    return true;
  }

  /** Returns the writes that were sent from then until now. Waits until they have ended. */
  public Writes sentSince(Instant from) {
    List<CompletableFuture<Write>> sent =
        writers.stream().flatMap(writer -> writer.writes().stream()).toList();
    return new Writes(sent.stream().map(CompletableFuture::join).toList())
        .between(from, Instant.MAX);
  }

  @Override
  public void close() {
    writers.forEach(Writer::stop);
    clients.close();
  }
}
