package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Watches the API servers while this node's load balancers have clients: on a holder, and on every
 * node with kube-vip, which asks for its Lease through them. Safe for concurrent use.
 */
public final class BackendWatch {
  /** A dead node is noticed within this time, and known for certain 1.3 s later. */
  public static final int INTERVAL_MILLIS = 500;

  private static final int FIRST_PROBES_MILLIS = 400;
  private static final int POLL_MILLIS = 5;

  private final EndpointAgentContext machine;
  private final HeldAddresses held;
  private final Network network;
  private final LoadBalancers loadBalancers;
  private final ApiServers servers;
  private final Executor threads;
  private final Map<Backend, Watched> watched = new HashMap<>();
  private Set<String> configurations = Set.of();
  private volatile Set<IpAddress> addresses = Set.of();

  /** Servers that were probed because this node got an address, and have no result yet. */
  private final Set<Backend> suspects = ConcurrentHashMap.newKeySet();

  /** {@code threads}: a server that is slow to answer must not delay the probes of the others. */
  public BackendWatch(
      EndpointAgentContext machine,
      HeldAddresses held,
      Network network,
      LoadBalancers loadBalancers,
      ApiServers servers,
      Executor threads) {
    this.machine = machine;
    this.held = held;
    this.network = network;
    this.loadBalancers = loadBalancers;
    this.servers = servers;
    this.threads = threads;
  }

  /** Takes what the agent's round has learnt from the load balancers. For one thread. */
  public void update(Map<String, LoadBalancer> reports) {
    Set<String> running =
        reports.values().stream()
            .map(lb -> String.valueOf(lb.configHash()))
            .collect(Collectors.toSet());
    boolean known = running.equals(configurations) && !all().isEmpty();
    List<Backend> read = known ? all() : loadBalancers.backends();
    // Load balancers that stand still have the same servers afterwards.
    if (!read.isEmpty()) {
      configurations = running;
    }
    servers.update(BackendStates.of(read.isEmpty() ? all() : read, reports.values()));
  }

  /** The API servers of the load balancers, as of the last {@link #update}. */
  public List<Backend> all() {
    return servers.states().all();
  }

  /** Starts the probes. Returns false if there is nothing to watch. For one thread. */
  public boolean step() {
    Set<IpAddress> now = held.get();
    boolean hasClients = !now.isEmpty() || !machine.files().active().isKeepalived();
    servers.hasClients(hasClients);
    String self = machine.files().active().node();
    List<Backend> all =
        hasClients ? all().stream().filter(b -> !b.name().equals(self)).toList() : List.of();
    watched.keySet().retainAll(all);
    boolean gained = !addresses.containsAll(now);
    all.forEach(backend -> watched.computeIfAbsent(backend, Watched::new).probe(gained));
    addresses = now;
    if (hasClients && !servers.states().down().isEmpty()) {
      servers.decide();
    }
    return hasClients;
  }

  /**
   * Waits briefly until the server of a dead former holder is marked down. It has the fewest
   * connections, so a client that reconnects earlier is sent there, and loses half a second.
   */
  public void awaitFirstProbes() {
    long end = machine.time().millis() + FIRST_PROBES_MILLIS;
    while ((!addresses.containsAll(held.get()) || !suspects.isEmpty())
        && machine.time().millis() < end) {
      machine.time().sleep(POLL_MILLIS);
    }
  }

  private final class Watched {
    private final Backend backend;
    private final DeadNodeWatch node;
    private final AtomicBoolean probing = new AtomicBoolean();
    private final ProblemLog problems = new ProblemLog(machine.log());

    Watched(Backend backend) {
      this.backend = backend;
      node = new DeadNodeWatch(machine, backend, network, servers);
    }

    /** {@code suspected}: whether this node has just got an address, perhaps from a dead one. */
    void probe(boolean suspected) {
      if (!probing.get() && (suspected || !answers())) {
        if (suspected) {
          suspects.add(backend);
        }
        probing.set(true);
        try {
          threads.execute(this::investigate);
        } catch (RuntimeException | OutOfMemoryError e) {
          endProbe(); // the node has no room for another thread now
          throw e;
        }
      }
    }

    private void investigate() {
      try {
        node.investigate(() -> suspects.remove(backend));
      } catch (IOException e) {
        problems.report("%s cannot be probed: %s".formatted(backend.name(), e));
      } finally {
        endProbe();
      }
    }

    private void endProbe() {
      suspects.remove(backend);
      probing.set(false);
    }

    /** On the caller's thread, because waking another one would cost more than the probe. */
    private boolean answers() {
      try {
        return node.answers();
      } catch (IOException e) {
        return false; // the investigation says why
      }
    }
  }
}
