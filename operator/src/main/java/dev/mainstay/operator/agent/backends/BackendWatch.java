package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.endpoint.observe.NodeReport.LoadBalancer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Watches the API servers while this node has a virtual IP. Other nodes have no clients. Safe for
 * concurrent use.
 */
public final class BackendWatch {
  /** A dead node is noticed within this time, and known for certain 1.3 s later. */
  private static final int INTERVAL_MILLIS = 500;

  private final Machine machine;
  private final HeldAddresses held;
  private final Handshakes.Factory network;
  private final LoadBalancers loadBalancers;
  private final Executor threads;
  private final Map<Backend, Watched> watched = new HashMap<>();
  private volatile BackendStates states = BackendStates.NONE;
  private Set<String> configurations = Set.of();
  private Set<String> addresses = Set.of();

  /** {@code threads}: a server that is slow to answer must not delay the probes of the others. */
  public BackendWatch(
      Machine machine,
      HeldAddresses held,
      Handshakes.Factory network,
      LoadBalancers loadBalancers,
      Executor threads) {
    this.machine = machine;
    this.held = held;
    this.network = network;
    this.loadBalancers = loadBalancers;
    this.threads = threads;
  }

  /** Takes what the agent's round has learnt from the load balancers. For one thread. */
  public void update(Map<String, LoadBalancer> reports) {
    Set<String> running =
        reports.values().stream()
            .map(lb -> String.valueOf(lb.configHash()))
            .collect(Collectors.toSet());
    boolean known = running.equals(configurations) && !states.all().isEmpty();
    List<Backend> all = known ? states.all() : loadBalancers.backends();
    configurations = running;
    states = BackendStates.of(all, reports.values());
  }

  /** Starts the probes. Returns the milliseconds until it should run again. For one thread. */
  public long step() {
    Set<String> before = addresses;
    addresses = held.get();
    if (addresses.isEmpty()) {
      watched.clear();
      return Long.MAX_VALUE;
    }
    List<Backend> all = states.all();
    watched.keySet().retainAll(all);
    boolean gained = !before.containsAll(addresses);
    all.forEach(backend -> watched.computeIfAbsent(backend, Watched::new).probe(gained));
    return INTERVAL_MILLIS;
  }

  private interface Probe {
    void run() throws IOException;
  }

  private final class Watched {
    private final Backend backend;
    private final DeadNodeWatch node;
    private final FailingServerWatch server;
    private final AtomicBoolean probing = new AtomicBoolean();
    private final AtomicBoolean checking = new AtomicBoolean();
    private boolean wasDown;
    private volatile String problem = "";

    Watched(Backend backend) {
      this.backend = backend;
      node = new DeadNodeWatch(machine, backend, network, loadBalancers, () -> states);
      server = new FailingServerWatch(machine, backend, network, loadBalancers, () -> states);
    }

    void probe(boolean suspected) {
      if (!backend.name().equals(machine.files().active().node())) {
        var _ = start(probing, () -> node.probe(suspected));
      }
      // One more check after the server is up again, which makes the watch forget its failure.
      boolean down = !states.isUp(backend);
      if ((down || wasDown) && start(checking, server::check)) {
        wasDown = down;
      }
    }

    /** Returns false if the same probe is still running. */
    private boolean start(AtomicBoolean running, Probe probe) {
      if (running.getAndSet(true)) {
        return false;
      }
      threads.execute(
          () -> {
            try {
              probe.run();
            } catch (IOException e) {
              complain("%s cannot be probed: %s".formatted(backend.name(), e));
            } finally {
              running.set(false);
            }
          });
      return true;
    }

    private void complain(String text) {
      if (!text.equals(problem)) {
        machine.log().accept(text);
      }
      problem = text;
    }
  }
}
