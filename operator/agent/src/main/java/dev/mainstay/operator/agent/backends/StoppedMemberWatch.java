package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Mark;
import dev.mainstay.operator.agent.node.Time;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Checks an API server as soon as the etcd member on its node refuses connections. It also runs on
 * nodes without a virtual IP, because their kube-vip is a client too.
 */
public final class StoppedMemberWatch {
  /**
   * An API server repeats its last result about etcd for up to three seconds. One that is ready for
   * longer uses other members too.
   */
  static final int WATCH_MILLIS = 6000;

  /** It asks etcd once a second, so a failure that an election left behind is gone by then. */
  private static final Duration FAILING = Duration.ofMillis(1100);

  private static final Duration QUICK = Duration.ofMillis(ServerPolicy.QUICK_MILLIS);
  private static final int PAUSE_MILLIS = 200;

  private final Time time;
  private final ApiServers servers;
  private final Executor threads;
  private volatile Set<String> refusing = Set.of();

  public StoppedMemberWatch(Time time, ApiServers servers, Executor threads) {
    this.time = time;
    this.servers = servers;
    this.threads = threads;
  }

  /** {@code now}: nodes whose member refuses connections. For one thread. */
  public void step(Set<String> now) {
    Set<String> before = refusing;
    refusing = now;
    servers.mark(Mark.MEMBER_REFUSES, backend -> now.contains(backend.name()));
    for (Backend backend : servers.states().all()) {
      if (now.contains(backend.name()) && !before.contains(backend.name())) {
        threads.execute(() -> watch(backend));
      }
    }
  }

  /** It goes on after a closing, because a repeated good result may bring the server back. */
  private void watch(Backend backend) {
    long end = time.millis() + WATCH_MILLIS;
    while (time.millis() < end) {
      if (refusing.contains(backend.name()) && !servers.isClosed(backend) && failsTwice(backend)) {
        servers.failedWithoutMember(backend);
        askOthers(backend);
      }
      time.sleep(PAUSE_MILLIS);
    }
  }

  private boolean failsTwice(Backend backend) {
    long again = time.millis() + FAILING.toMillis();
    if (servers.checks().ask(backend, FAILING) != Readiness.FAILING) {
      return false;
    }
    time.sleep(Math.max(0, again - time.millis()));
    return servers.checks().ask(backend, QUICK) == Readiness.FAILING;
  }

  /** So short a check says nothing about a server that misses it. */
  private void askOthers(Backend failing) {
    for (Backend other : servers.states().all()) {
      long begun = time.millis();
      if (!servers.isClosed(failing)
          && !refusing.contains(other.name())
          && servers.states().health(other) == ServerEvidence.Health.UP
          && servers.checks().ask(other, QUICK) == Readiness.READY) {
        servers.checks().note(other, Readiness.READY, begun);
        servers.decide();
      }
    }
  }
}
