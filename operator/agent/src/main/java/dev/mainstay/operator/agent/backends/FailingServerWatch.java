package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Time;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Makes the health checks that a decision needs. A server that runs but cannot serve still answers
 * the pings of its clients, so they would stay. The load balancers check each server at another
 * time, and take a slow TLS handshake for a failure, so their results prove nothing. Safe for
 * concurrent use.
 */
final class FailingServerWatch {
  /** A little below a second, so that each of the agent's rounds gets a check. */
  private static final int PAUSE_MILLIS = 900;

  /** The first check tells a slow server from a failing one. The others must not delay the end. */
  private static final Duration NEXT_CHECK = Duration.ofMillis(2200);

  private final Time time;
  private final LoadBalancers loadBalancers;
  private final Executor threads;
  private final Runnable onResult;
  private final Set<Backend> running = ConcurrentHashMap.newKeySet();
  private final Map<Backend, CheckResult> results = new ConcurrentHashMap<>();

  FailingServerWatch(Time time, LoadBalancers loadBalancers, Executor threads, Runnable onResult) {
    this.time = time;
    this.loadBalancers = loadBalancers;
    this.threads = threads;
    this.onResult = onResult;
  }

  CheckResult last(Backend backend) {
    return results.getOrDefault(backend, CheckResult.NONE);
  }

  void retain(Collection<Backend> backends) {
    results.keySet().retainAll(backends);
  }

  /** Starts the checks that are due, without waiting. */
  void start(Set<Backend> backends) {
    for (Backend backend : backends) {
      if (time.millis() - last(backend).begun() >= PAUSE_MILLIS && running.add(backend)) {
        try {
          threads.execute(() -> check(backend));
        } catch (RuntimeException | OutOfMemoryError e) {
          running.remove(backend); // the node has no room for another thread now
          throw e;
        }
      }
    }
  }

  private void check(Backend backend) {
    try {
      long begun = time.millis();
      boolean failed = last(backend).is(Readiness.FAILING, begun);
      note(backend, ask(backend, failed ? NEXT_CHECK : LoadBalancers.LONGEST_CHECK), begun);
    } finally {
      running.remove(backend);
    }
    onResult.run();
  }

  /** Makes one check on the caller's thread, and does not note its result. */
  Readiness ask(Backend backend, Duration timeout) {
    long begun = time.millis();
    String answer = loadBalancers.check(backend, timeout);
    return Readiness.of(answer, time.millis() - begun, timeout.toMillis());
  }

  /** Notes a check that has just ended. */
  void note(Backend backend, Readiness found, long begun) {
    results.compute(backend, (_, _) -> last(backend).after(found, begun, time.millis()));
  }
}
