package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Checks an API server as soon as the etcd member on its node refuses connections, and ends its
 * connections if it cannot serve. The cause is known, so this needs less proof than {@link
 * FailingServerWatch}. It also runs on nodes without a virtual IP, because their kube-vip is a
 * client too.
 */
public final class StoppedMemberWatch {
  /**
   * An API server repeats its last result about etcd for up to three seconds. One that is ready for
   * longer uses other members too.
   */
  static final int WATCH_MILLIS = 6000;

  /** It asks etcd once a second, so a failure that an election left behind is gone by then. */
  private static final Duration FAILING = Duration.ofMillis(1100);

  private static final int PAUSE_MILLIS = 200;

  private final Machine machine;
  private final Network network;
  private final LoadBalancers loadBalancers;
  private final Supplier<BackendStates> states;
  private final Executor threads;
  private volatile Set<String> refusing = Set.of();

  public StoppedMemberWatch(
      Machine machine,
      Network network,
      LoadBalancers loadBalancers,
      Supplier<BackendStates> states,
      Executor threads) {
    this.machine = machine;
    this.network = network;
    this.loadBalancers = loadBalancers;
    this.states = states;
    this.threads = threads;
  }

  /** {@code now}: nodes whose member refuses connections. For one thread. */
  public void step(Set<String> now) {
    Set<String> before = refusing;
    refusing = now;
    for (Backend backend : states.get().all()) {
      if (now.contains(backend.name()) && !before.contains(backend.name())) {
        threads.execute(() -> watch(backend));
      }
    }
  }

  private void watch(Backend backend) {
    long end = machine.time().millis() + WATCH_MILLIS;
    boolean ended = false;
    try {
      while (machine.time().millis() < end) {
        if (isSuspect(backend, ended) && failsAlone(backend) && isSuspect(backend, ended)) {
          ended = true;
          machine.log(
              "the API server of %s has lost its etcd member while another one is ready: closing its connections"
                  .formatted(backend.name()));
          loadBalancers.markDown(backend);
          loadBalancers.endConnections(backend);
        }
        machine.time().sleep(PAUSE_MILLIS);
      }
    } catch (IOException e) {
      machine.log("%s cannot be probed: %s".formatted(backend.name(), e));
    }
  }

  /** A repeated good result may bring the server back into the load balancers. */
  private boolean isSuspect(Backend backend, boolean ended) {
    return refusing.contains(backend.name()) && (!ended || states.get().isUp(backend));
  }

  /** The other server must answer quickly, so that a cluster that is only slow loses nothing. */
  private boolean failsAlone(Backend backend) throws IOException {
    long again = machine.time().millis() + FAILING.toMillis();
    if (check(backend, FAILING) != Readiness.FAILING) {
      return false;
    }
    machine.time().sleep(Math.max(0, again - machine.time().millis()));
    return check(backend, FailingServerWatch.SHORT_CHECK) == Readiness.FAILING
        && states.get().othersUp(backend).stream()
            .filter(other -> !refusing.contains(other.name()))
            .anyMatch(other -> check(other, FailingServerWatch.SHORT_CHECK) == Readiness.READY)
        && !FailingServerWatch.isRefused(network, backend); // it would be shutting down
  }

  private Readiness check(Backend backend, Duration timeout) {
    return Readiness.of(loadBalancers.check(backend, timeout), false);
  }
}
