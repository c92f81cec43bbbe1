package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Clients of client-go on one node, for one fault. Each has a connection of its own. Safe for
 * concurrent use; a node has one such group at a time.
 *
 * <pre>{@code
 * try (var clients = RealClients.on(cluster, worker, virtualIp, 6443, survivor)) {
 *   Watch watch = clients.quietWatch(clients.connect(Route.POD));
 *   clients.awaitSteady();
 *   cluster.faults().killNode(holder, clients::faultBegan);
 *   clients.awaitWorking(Duration.ofMinutes(1));
 *   // watch.ending(), clients.gap(watch)
 * }
 * }</pre>
 */
public final class RealClients implements AutoCloseable {
  private static final Duration CHANGES = Duration.ofMillis(100);
  private static final Duration WRITES = Duration.ofMillis(250);

  /** Real connections are hours old. The other nodes need a moment to learn of a new one. */
  private static final Duration AGE = Duration.ofSeconds(3);

  /** Events that were in flight at the fault have arrived after this time. */
  private static final Duration IN_FLIGHT = Duration.ofSeconds(2);

  /** Later attempts pause, about a minute in total, because a server may have just returned. */
  private static final int MOST_ATTEMPTS = 45;

  private final ClientNode node;
  private final String virtualIp;
  private final int port;
  private final Api source;
  private final String busy;
  private final String quiet;
  private final String written;
  private final List<GoClient> processes = new CopyOnWriteArrayList<>();
  private final List<Client> clients = new CopyOnWriteArrayList<>();
  private final List<Writer> changes = new CopyOnWriteArrayList<>();
  private volatile Instant lastConnected = Instant.now();
  private volatile @Nullable Instant steady;
  private volatile @Nullable Fault fault;
  private boolean changing;

  /** An open connection of client-go, for one watch or one writer. */
  public static final class Connection {
    private final GoClient client;

    private Connection(GoClient client) {
      this.client = client;
    }

    GoClient client() {
      return client;
    }
  }

  /** {@code changes}: of the quiet object, since {@code began}. */
  private record Fault(Instant began, Writer changes) {}

  private RealClients(ClientNode node, String virtualIp, int port, Api source, String name) {
    this.virtualIp = virtualIp;
    this.port = port;
    this.node = node;
    this.source = source;
    this.busy = "busy-" + name;
    this.quiet = "quiet-" + name;
    this.written = "written-" + name;
    List.of(busy, quiet, written)
        .forEach(map -> source.create("configmaps", "{\"metadata\":{\"name\":\"" + map + "\"}}"));
  }

  /**
   * Prepares a node for clients.
   *
   * @param node must survive the fault
   * @param survivor a control-plane node that the fault leaves alone. The watched objects are
   *     changed directly at its API server.
   */
  public static RealClients on(
      KubeadmCluster cluster, LabNode node, String virtualIp, int port, LabNode survivor) {
    return new RealClients(
        new ClientNode(cluster, node), virtualIp, port, Api.direct(cluster, survivor), node.name());
  }

  /** Opens a connection to the API server that the route leads to. */
  public Connection connect(Route route) {
    return connect(route, virtualIp);
  }

  /** The same through another virtual IP with the same port. */
  public Connection connect(Route route, String address) {
    GoClient client = start(route, address);
    var _ = client.apiServer();
    return new Connection(client);
  }

  /** Opens connections until one leads to the API server of this node, and returns that one. */
  public Connection connect(Route route, LabNode apiServer) {
    return connect(route, virtualIp, apiServer);
  }

  /** The same through another virtual IP with the same port. */
  public Connection connect(Route route, String address, LabNode apiServer) {
    // The others stay open meanwhile, because HAProxy prefers the server with fewest connections.
    List<GoClient> others = new ArrayList<>();
    while (others.size() < MOST_ATTEMPTS) {
      GoClient client = start(route, address);
      if (client.apiServer().equals(apiServer.address())) {
        others.forEach(GoClient::stop);
        return new Connection(client);
      }
      others.add(client);
      Waiting.sleep(CHANGES.multipliedBy(Math.max(0, others.size() - 10)));
    }
    throw new LabException(
        "none of %d connections by the route %s led to the API server of %s"
            .formatted(MOST_ATTEMPTS, route, apiServer.name()));
  }

  private GoClient start(Route route, String address) {
    GoClient client = node.start(route, "https://" + Family.hostPort(address, port));
    processes.add(client);
    return client;
  }

  /** Watches an object that changes ten times a second. */
  public Watch busyWatch(Connection connection) {
    changeBusyObject();
    return add(Watch.start(connection.client, busy));
  }

  private synchronized void changeBusyObject() {
    if (!changing) {
      changing = true;
      changes.add(new Writer(source, busy, CHANGES));
    }
  }

  /** Watches an object that changes only after {@link #faultBegan}. */
  public Watch quietWatch(Connection connection) {
    return add(Watch.start(connection.client, quiet));
  }

  /** Changes an object four times a second over this connection. */
  public Writer writer(Connection connection) {
    return add(new Writer(connection.client.api(), written, WRITES));
  }

  private <T extends Client> T add(T client) {
    clients.add(client);
    lastConnected = Instant.now();
    return client;
  }

  /** Waits until no connection is new any more. Call it right before the fault. */
  public void awaitSteady() {
    Duration rest = Duration.between(Instant.now(), lastConnected.plus(AGE));
    Waiting.sleep(rest.isNegative() ? Duration.ZERO : rest);
    steady = Instant.now();
  }

  /** Call it once, as soon as the fault is in place. From now on the quiet object changes, too. */
  public void faultBegan() {
    var began = new Fault(Instant.now(), new Writer(source, quiet, CHANGES));
    changes.add(began.changes());
    fault = began;
  }

  /**
   * Waits until all clients work at the same time. It can be called again after another fault.
   *
   * @return false if they did not within the limit
   */
  public boolean awaitWorking(Duration limit) {
    Instant end = Instant.now().plus(limit);
    Waiting.sleep(IN_FLIGHT);
    while (Instant.now().isBefore(end)) {
      Instant recently = Instant.now().minus(Gap.RECENT.dividedBy(2));
      if (clients.stream().allMatch(client -> client.succeededAfter(recently))) {
        return true;
      }
      Waiting.sleep(CHANGES);
    }
    return false;
  }

  /**
   * Returns the longest time without an event or an answered write. It counts from {@link
   * #awaitSteady}, because a switchover ends connections before it is complete. For a quiet watch
   * it counts from {@link #faultBegan}.
   */
  public Gap gap(Client client) {
    Instant began = fault().began();
    Instant before = steady;
    boolean isQuiet = client instanceof Watch watch && watch.configMap().equals(quiet);
    return client.longestGap(isQuiet || before == null ? began : before, Instant.now());
  }

  /** Returns the longest time since the fault in which even the survivor accepted no write. */
  public Gap etcdGap() {
    return fault().changes().longestGap(fault().began(), Instant.now());
  }

  private Fault fault() {
    Fault known = fault;
    if (known == null) {
      throw new LabException("there was no fault yet; call faultBegan first");
    }
    return known;
  }

  @Override
  public void close() {
    changes.forEach(Client::stop);
    clients.forEach(Client::stop);
    processes.forEach(process -> process.api().close());
    source.close();
    node.close();
  }

  /** The local ends of the connections from the node's own network to the virtual IP, sorted. */
  public List<String> localAddresses() {
    return node.connectionsTo(virtualIp);
  }
}
