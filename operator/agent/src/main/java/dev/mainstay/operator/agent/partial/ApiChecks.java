package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.backends.Backend;
import dev.mainstay.operator.agent.backends.HealthChecks;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.Time;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds out whether this node reaches any API server right now. The load balancers' own results can
 * be 11 s old. Each check costs a TLS handshake, so they run only while something is in doubt.
 */
final class ApiChecks {
  /** An API server without etcd needs two seconds to say so. */
  private static final int PATIENCE_MILLIS = 2900;

  private static final int QUICK_MILLIS = 400;
  private static final int QUICK_IN_A_ROW = 3;
  private static final int FRESH_MILLIS = 2500;
  private static final int UNSERVED_MILLIS = 4000;

  /** HAProxy's own answers, if the server gives none. */
  private static final Pattern NO_ANSWER = Pattern.compile("HTTP/1\\.. 50[234]|$");

  private final HealthChecks checks;
  private final Time time;
  private final Map<Backend, Result> results = new HashMap<>();
  private List<Backend> asked = List.of();
  private String node = "";
  private long servedAt;

  /** {@code quick}: checks in a row that it has passed quickly. */
  private record Result(boolean serves, int quick, long millis) {}

  ApiChecks(HealthChecks checks, Time time) {
    this.checks = checks;
    this.time = time;
    servedAt = time.millis();
    checks.onAnswer(this::note);
  }

  /** Starts checks of these servers, without waiting. With none, all results are forgotten. */
  void step(List<Backend> backends, String node) {
    checks.start(toCheck(backends, node));
  }

  private synchronized List<Backend> toCheck(List<Backend> backends, String self) {
    asked = backends;
    node = self;
    results.keySet().retainAll(backends);
    if (backends.isEmpty()) {
      servedAt = time.millis();
    }
    backends.stream()
        .filter(backend -> checks.waitingMillis(backend) > PATIENCE_MILLIS)
        .forEach(backend -> results.put(backend, new Result(false, 0, time.millis())));
    // One good server is enough.
    Optional<Backend> good =
        backends.stream()
            .filter(backend -> quick(backend) > 0 && checks.waitingMillis(backend) <= QUICK_MILLIS)
            .findFirst();
    return good.map(List::of).orElse(backends);
  }

  private synchronized void note(HealthChecks.Answer answer) {
    Backend backend = answer.backend();
    if (!asked.contains(backend)) {
      return;
    }
    // An error from another node shows that the way there works. A server that refuses the check
    // may be ready.
    boolean serves =
        answer.tookMillis() <= PATIENCE_MILLIS
            && !NO_ANSWER.matcher(answer.text()).lookingAt()
            && !(backend.name().equals(node) && answer.text().startsWith(" 500", 8));
    boolean quick = HttpResponses.ok(answer.text()) && answer.tookMillis() <= QUICK_MILLIS;
    results.put(backend, new Result(serves, quick ? quick(backend) + 1 : 0, time.millis()));
    servedAt = serves ? time.millis() : servedAt;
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
    return !asked.isEmpty()
        && results.keySet().containsAll(asked)
        && results.values().stream().noneMatch(Result::serves)
        && time.millis() - servedAt >= UNSERVED_MILLIS;
  }
}
