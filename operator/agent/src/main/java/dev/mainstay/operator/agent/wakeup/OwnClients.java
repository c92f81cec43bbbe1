package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.agent.kernel.Tcp;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists this node's client connections for the other nodes. Safe for concurrent use. */
public final class OwnClients {
  /** All other nodes ask at the same moment of each second, and share one look at the kernel. */
  private static final int REUSE_MILLIS = 500;

  /** When all clients have reconnected after a move, every second answer repeats the last one. */
  private static final int IDLE_REUSE_MILLIS = 1500;

  private static final int RECONNECT_MILLIS = 15_000;

  /** The new holder asks every second. After a split, it may need some seconds to get through. */
  private static final int REMEMBER_MILLIS = 15_000;

  private record Remembered(Clients clients, long until) {}

  private final Map<IpAddress, Remembered> remembered = new HashMap<>();
  private final EndpointAgentContext machine;
  private final Tcp tcp;
  private final HeldAddresses held;
  private Map<IpAddress, Clients> clients = Map.of();
  private long readAt = -IDLE_REUSE_MILLIS;
  private final ProblemLog problems;
  private boolean overLimit;

  /** When this node last got or lost an address. */
  private volatile long changedAt;

  public OwnClients(EndpointAgentContext machine, Tcp tcp, HeldAddresses held) {
    this.machine = machine;
    this.problems = new ProblemLog(machine.log());
    this.tcp = tcp;
    this.held = held;
    held.onChange(() -> changedAt = machine.time().millis());
  }

  /** The lists of the virtual IPs that the asking node may hold; empty if it may hold none. */
  public synchronized Optional<String> page(IpAddress asking) {
    AgentConfig config = machine.files().active();
    List<IpAddress> shared =
        config.wakeUps().stream()
            .filter(instance -> instance.others().contains(asking))
            .map(Peers::address)
            .toList();
    if (shared.isEmpty()) {
      return Optional.empty();
    }
    long now = machine.time().millis();
    boolean mayHaveClients = readAt <= changedAt || !held.get().isEmpty() || !clients.isEmpty();
    int reuse = now - changedAt < RECONNECT_MILLIS ? REUSE_MILLIS : IDLE_REUSE_MILLIS;
    if (mayHaveClients && now - readAt >= reuse) {
      read(config);
    }
    return Optional.of(ClientList.format(shared.stream().map(this::list).toList()));
  }

  private ClientList list(IpAddress address) {
    boolean here = held.get().contains(address);
    Remembered closed = remembered.get(address);
    if (closed != null && !here && machine.time().millis() < closed.until) {
      return new ClientList(address, false, closed.clients);
    }
    remembered.remove(address);
    return new ClientList(address, here, clients.getOrDefault(address, Clients.NONE));
  }

  /** Goes on listing the clients of a lost address for a while, although their sockets close. */
  synchronized void remember(IpAddress address) {
    read(machine.files().active());
    remembered.put(
        address,
        new Remembered(
            clients.getOrDefault(address, Clients.NONE),
            machine.time().millis() + REMEMBER_MILLIS));
  }

  /** Number of connections in the lists. */
  public synchronized int listed() {
    return clients.values().stream().mapToInt(Clients::size).sum();
  }

  /** Whether the node has more connections than it lists. */
  public synchronized boolean overLimit() {
    return overLimit;
  }

  private void read(AgentConfig config) {
    readAt = machine.time().millis();
    var found = new Collector(config);
    int redirected = machine.slot().redirectTarget();
    try {
      tcp.established(
          List.of(config.ports().client(), config.ports().api(), redirected), found::add);
      overLimit = found.count > ClientList.LIMIT;
      problems.report(
          overLimit
              ? "more than %d client connections: after a failover, the others are not reset"
                  .formatted(ClientList.LIMIT)
              : "");
    } catch (IOException e) {
      problems.report(
          "client connections cannot be listed, so a failover resets none (%s). Load the kernel module tcp_diag"
              .formatted(e.getMessage()));
    }
    clients = found.byAddress();
  }

  /** Sorts connections by virtual IP. The keys are the JDK's, because thousands are looked up. */
  private static final class Collector {
    private final Map<InetAddress, Clients.Builder> entries = new HashMap<>();
    private int count;

    Collector(AgentConfig config) {
      config.wakeUps().forEach(vip -> entries.put(vip.address().inet(), new Clients.Builder()));
    }

    /** Returns false at the first client above the limit. */
    boolean add(Tcp.Connection connection) {
      InetAddress address = connection.local().getAddress();
      Clients.Builder list = entries.get(address);
      // A client on this node has the virtual IP as its own address, so no packet can reach it.
      if (list == null || address.equals(connection.remote().getAddress())) {
        return true;
      }
      if (++count > ClientList.LIMIT) {
        return false;
      }
      list.add(connection.remote(), connection.local().getPort());
      return true;
    }

    /** Without addresses that have no client. */
    Map<IpAddress, Clients> byAddress() {
      Map<IpAddress, Clients> all = new HashMap<>();
      entries.forEach((ip, list) -> all.put(IpAddress.of(ip.getAddress()), list.build()));
      all.values().removeIf(list -> list.size() == 0);
      return all;
    }
  }
}
