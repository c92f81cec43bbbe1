package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * All probes of this replica. They run whether or not the replica leads, and whether or not an API
 * server answers. The observed targets stay the same until the next call of {@link #watch}.
 */
public final class EndpointObserver implements AutoCloseable {
  /**
   * Transitions kept for each resource. That is enough for a day of trouble, and small enough to
   * send all of them.
   */
  static final int KEPT = 100;

  /** One move often follows another: in a roll-out, or when the node comes back. */
  private static final Duration CALM = Duration.ofMinutes(1);

  private final String self;
  private final ExecutorService threads;
  private final Fetcher fetcher;
  private final Clock clock;
  private final LongSupplier nanos;
  private final Map<String, WatchedEndpoint> watched = new HashMap<>();
  private final DrainExchange drains = new DrainExchange();
  private volatile Consumer<String> onChange = endpoint -> {};
  private volatile BiConsumer<String, Transition> onTransition = (endpoint, transition) -> {};

  /**
   * Creates an observer. It starts no probe before {@link #watch} is called.
   *
   * @param self name of the node that this replica runs on
   * @param threads one virtual thread per task
   * @param nanos monotonic nanoseconds
   */
  public EndpointObserver(
      String self, ExecutorService threads, Fetcher fetcher, Clock clock, LongSupplier nanos) {
    this.self = self;
    this.threads = threads;
    this.fetcher = fetcher;
    this.clock = clock;
    this.nanos = nanos;
  }

  /**
   * Sets the listener that gets the name of each resource whose observations changed. Replaces the
   * old listener.
   */
  public void onChange(Consumer<String> listener) {
    onChange = listener;
  }

  /**
   * Sets the listener that gets each transition once, with its resource's name. Replaces the old
   * listener.
   */
  public void onTransition(BiConsumer<String, Transition> listener) {
    onTransition = listener;
  }

  /** Notifies the listener of a change that another probe observed. */
  public void changed(String endpoint) {
    onChange.accept(endpoint);
  }

  public DrainExchange drains() {
    return drains;
  }

  /** Name of the node that this replica runs on. */
  public String self() {
    return self;
  }

  /** Observes exactly these targets from now on. Probes of unchanged targets continue. */
  public synchronized void watch(Collection<EndpointTargets> targets) {
    Map<String, EndpointTargets> wanted = new HashMap<>();
    targets.forEach(t -> wanted.put(t.endpoint(), t));
    for (Iterator<Map.Entry<String, WatchedEndpoint>> it = watched.entrySet().iterator();
        it.hasNext(); ) {
      Map.Entry<String, WatchedEndpoint> entry = it.next();
      if (!wanted.containsKey(entry.getKey())) {
        entry.getValue().close();
        it.remove();
      }
    }
    wanted.forEach((name, t) -> watched.computeIfAbsent(name, this::watched).aim(t));
  }

  private WatchedEndpoint watched(String endpoint) {
    return new WatchedEndpoint(
        self,
        threads,
        fetcher,
        clock,
        nanos,
        () -> onChange.accept(endpoint),
        transition -> onTransition.accept(endpoint, transition));
  }

  /** Current observations of a resource; {@link EndpointView#NOTHING} if it is not watched. */
  public synchronized EndpointView view(String endpoint) {
    WatchedEndpoint seen = watched.get(endpoint);
    return seen == null ? EndpointView.NOTHING : seen.view();
  }

  /** Takes the result of {@link ServedCertificate#refused}. Returns whether that is news. */
  public synchronized boolean refuseCertificates(String endpoint, Map<String, String> flaws) {
    WatchedEndpoint seen = watched.get(endpoint);
    return seen != null && seen.refuseCertificates(flaws);
  }

  /** Asks the agent of a node that is not watched, once. Empty if it gives no report. */
  public Optional<NodeReport> ask(IpAddress address, int statusPort) {
    return fetcher.report(address, statusPort).map(NodeReport.Answer::report);
  }

  /** Whether no address has moved or stopped answering recently. */
  public synchronized boolean calm() {
    Instant then = clock.instant().minus(CALM);
    return watched.values().stream().noneMatch(seen -> seen.view().disturbedSince(then));
  }

  /** Names of all resources that are watched. */
  public synchronized List<String> endpoints() {
    return watched.keySet().stream().sorted().toList();
  }

  @Override
  public synchronized void close() {
    watch(List.of());
  }
}
