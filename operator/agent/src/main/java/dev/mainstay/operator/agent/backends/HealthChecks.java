package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Time;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Makes the health checks that any decision of the agent needs. A server that runs but cannot serve
 * still answers the pings of its clients, so they would stay. The load balancers check each server
 * at another time, and take a slow TLS handshake for a failure, so their results prove nothing.
 * Safe for concurrent use.
 */
public final class HealthChecks {
  /** A little below a second, so that each of the agent's rounds gets a check. */
  private static final int PAUSE_MILLIS = 900;

  /** The first check tells a slow server from a failing one. The others must not delay the end. */
  private static final Duration NEXT_CHECK = Duration.ofMillis(2200);

  private final Time time;
  private final LoadBalancers loadBalancers;
  private final Executor threads;
  private final List<Consumer<Answer>> listeners = new CopyOnWriteArrayList<>();
  private final Map<Backend, Long> runningSince = new ConcurrentHashMap<>();
  private final Map<Backend, CheckResult> results = new ConcurrentHashMap<>();

  /** {@code text}: see {@link LoadBalancers#check}. */
  public record Answer(Backend backend, String text, long tookMillis) {}

  public HealthChecks(Time time, LoadBalancers loadBalancers, Executor threads) {
    this.time = time;
    this.loadBalancers = loadBalancers;
    this.threads = threads;
  }

  /** The listener gets the answer to each check of {@link #start}, whoever has started it. */
  public void onAnswer(Consumer<Answer> listener) {
    listeners.add(listener);
  }

  /** For how long the server's check has been running; 0 without one. */
  public long waitingMillis(Backend backend) {
    long now = time.millis();
    return now - runningSince.getOrDefault(backend, now);
  }

  CheckResult last(Backend backend) {
    return results.getOrDefault(backend, CheckResult.NONE);
  }

  void retain(Collection<Backend> backends) {
    results.keySet().retainAll(backends);
  }

  /** Starts the checks that are due, without waiting. */
  public void start(Collection<Backend> backends) {
    for (Backend backend : backends) {
      long now = time.millis();
      if (now - last(backend).begun() >= PAUSE_MILLIS
          && runningSince.putIfAbsent(backend, now) == null) {
        try {
          threads.execute(() -> check(backend));
        } catch (RuntimeException | OutOfMemoryError e) {
          runningSince.remove(backend); // the node has no room for another thread now
          throw e;
        }
      }
    }
  }

  private void check(Backend backend) {
    long begun = time.millis();
    boolean failed = last(backend).is(Readiness.FAILING, begun);
    Duration timeout = failed ? NEXT_CHECK : LoadBalancers.LONGEST_CHECK;
    Answer answer;
    try {
      answer = answer(backend, timeout);
      note(backend, Readiness.of(answer.text(), answer.tookMillis(), timeout.toMillis()), begun);
    } finally {
      runningSince.remove(backend);
    }
    listeners.forEach(listener -> listener.accept(answer));
  }

  /** Makes one check on the caller's thread, and does not note its result. */
  Readiness ask(Backend backend, Duration timeout) {
    Answer answer = answer(backend, timeout);
    return Readiness.of(answer.text(), answer.tookMillis(), timeout.toMillis());
  }

  private Answer answer(Backend backend, Duration timeout) {
    long begun = time.millis();
    String text = loadBalancers.check(backend, timeout);
    return new Answer(backend, text, time.millis() - begun);
  }

  /** Notes a check that has just ended. */
  void note(Backend backend, Readiness found, long begun) {
    results.compute(backend, (_, _) -> last(backend).after(found, begun, time.millis()));
  }
}
