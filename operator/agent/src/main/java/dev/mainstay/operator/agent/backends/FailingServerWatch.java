package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Ends the connections to one API server that runs but cannot serve, for example without its etcd
 * member. It still answers the pings of its clients, so they would stay. For one thread.
 *
 * <p>While etcd has no leader, all servers fail, and ending connections helps nobody. The load
 * balancers notice that at different times, so a server that they consider up proves nothing. This
 * class makes checks of its own.
 */
final class FailingServerWatch {
  /** Servers recover within this time of each other after an election or a lost quorum. */
  static final int FAILING_MILLIS = 5000;

  private static final int HANDSHAKE_MILLIS = 200;
  static final Duration SHORT_CHECK = Duration.ofMillis(400);
  private static final long NEVER = -1;

  private final Machine machine;
  private final Backend backend;
  private final Network network;
  private final LoadBalancers loadBalancers;
  private final Supplier<BackendStates> states;

  /** Since when the server fails while another one is ready. */
  private long since = NEVER;

  private boolean ended;

  FailingServerWatch(
      Machine machine,
      Backend backend,
      Network network,
      LoadBalancers loadBalancers,
      Supplier<BackendStates> states) {
    this.machine = machine;
    this.backend = backend;
    this.network = network;
    this.loadBalancers = loadBalancers;
    this.states = states;
  }

  /** Does nothing while the load balancers consider the server up. May take some seconds. */
  void check() throws IOException {
    BackendStates now = states.get();
    if (now.isUp(backend) || now.othersUp(backend).isEmpty()) {
      reset();
      return;
    }
    if (ended) {
      return; // it gets no new connections while another one is up
    }
    if (now.othersUp(backend).stream().noneMatch(this::isReady)) {
      reset();
      return;
    }
    long begun = machine.time().millis();
    // The first check tells a slow server from a failing one. The others must not delay the end.
    Duration timeout = since == NEVER ? LoadBalancers.LONGEST_CHECK : SHORT_CHECK;
    if (Readiness.of(loadBalancers.check(backend, timeout), isRefused(network, backend))
        != Readiness.FAILING) {
      reset();
      return;
    }
    since = since == NEVER ? begun : since;
    if (machine.time().millis() - since >= FAILING_MILLIS) {
      ended = true;
      machine.log(
          "the API server of %s has failed for %d s while another one was ready: closing its connections"
              .formatted(backend.name(), FAILING_MILLIS / 1000));
      // One of the load balancers may not have noticed yet, and would send the clients back.
      loadBalancers.markDown(backend);
      loadBalancers.endConnections(backend);
    }
  }

  private void reset() {
    since = NEVER;
    ended = false;
  }

  private boolean isReady(Backend other) {
    return Readiness.of(loadBalancers.check(other, LoadBalancers.LONGEST_CHECK), false)
        == Readiness.READY;
  }

  static boolean isRefused(Network network, Backend backend) throws IOException {
    return network.handshake(backend.host().socket(backend.port()), HANDSHAKE_MILLIS)
        == Handshakes.Result.REFUSED;
  }
}
