package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.backends.Backend;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.Time;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Finds out whether this node reaches any API server right now. The load balancers' own results can
 * be 11 s old. Each check costs a TLS handshake, so they run only while something is in doubt.
 */
final class ApiChecks {
  /** An API server without etcd needs two seconds to say so. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final int QUICK_MILLIS = 400;
  private static final int QUICK_IN_A_ROW = 3;
  private static final int FRESH_MILLIS = 2500;
  private static final int UNSERVED_MILLIS = 4000;

  /** HAProxy's own answers, if the server gives none. */
  private static final Pattern NO_ANSWER = Pattern.compile("HTTP/1\\.. 50[234]|$");

  private final BiFunction<Backend, Duration, String> healthCheck;
  private final Time time;
  private final Executor threads;
  private final Set<Backend> running = new HashSet<>();
  private final Map<Backend, Result> results = new HashMap<>();
  private long servedAt;

  /** {@code quick}: checks in a row that it has passed quickly. */
  private record Result(boolean serves, int quick, long millis) {}

  ApiChecks(BiFunction<Backend, Duration, String> healthCheck, Time time, Executor threads) {
    this.healthCheck = healthCheck;
    this.time = time;
    this.threads = threads;
    servedAt = time.millis();
  }

  /** Starts checks of these servers, without waiting. With none, all results are forgotten. */
  synchronized void step(List<Backend> backends, String node) {
    results.keySet().retainAll(backends);
    if (backends.isEmpty()) {
      servedAt = time.millis();
    }
    // One good server is enough.
    Optional<Backend> good =
        backends.stream().filter(b -> quick(b) > 0 && !running.contains(b)).findFirst();
    for (Backend backend : good.map(List::of).orElse(backends)) {
      if (running.add(backend)) {
        threads.execute(() -> check(backend, backend.name().equals(node)));
      }
    }
  }

  private void check(Backend backend, boolean own) {
    long begun = time.millis();
    String answer = healthCheck.apply(backend, PATIENCE);
    // An error from another node shows that the way there works. A server that refuses the check
    // may be ready.
    boolean serves =
        !NO_ANSWER.matcher(answer).lookingAt() && !(own && answer.startsWith(" 500", 8));
    synchronized (this) {
      long now = time.millis();
      boolean quick = HttpResponses.ok(answer) && now - begun <= QUICK_MILLIS;
      results.put(backend, new Result(serves, quick ? quick(backend) + 1 : 0, now));
      servedAt = serves ? now : servedAt;
      running.remove(backend);
    }
  }

  private int quick(Backend backend) {
    Result last = results.get(backend);
    return last == null || time.millis() - last.millis() > FRESH_MILLIS ? 0 : last.quick();
  }

  /** Whether one server keeps passing its checks quickly. Overloaded ones do not. */
  synchronized boolean isProven() {
    return results.keySet().stream().anyMatch(backend -> quick(backend) >= QUICK_IN_A_ROW);
  }

  /** See {@link Diagnosis.Self}. */
  synchronized boolean isUnserved() {
    return !results.isEmpty()
        && results.keySet().containsAll(running)
        && results.values().stream().noneMatch(Result::serves)
        && time.millis() - servedAt >= UNSERVED_MILLIS;
  }
}
