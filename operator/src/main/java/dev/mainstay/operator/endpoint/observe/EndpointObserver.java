package dev.mainstay.operator.endpoint.observe;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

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
  private final Map<String, Watched> watched = new HashMap<>();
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

  /** Name of the node that this replica runs on. */
  public String self() {
    return self;
  }

  /** Observes exactly these targets from now on. Probes of unchanged targets continue. */
  public synchronized void watch(Collection<EndpointTargets> targets) {
    Map<String, EndpointTargets> wanted = new HashMap<>();
    targets.forEach(t -> wanted.put(t.endpoint(), t));
    for (Iterator<Map.Entry<String, Watched>> it = watched.entrySet().iterator(); it.hasNext(); ) {
      Map.Entry<String, Watched> entry = it.next();
      if (!wanted.containsKey(entry.getKey())) {
        entry.getValue().close();
        it.remove();
      }
    }
    wanted.forEach((name, t) -> watched.computeIfAbsent(name, Watched::new).aim(t));
  }

  /** Current observations of a resource; {@link EndpointView#NOTHING} if it is not watched. */
  public synchronized EndpointView view(String endpoint) {
    Watched seen = watched.get(endpoint);
    return seen == null ? EndpointView.NOTHING : seen.view();
  }

  /** Asks the agent of a node that is not watched, once. Empty if it gives no report. */
  public Optional<NodeReport> ask(String address, int statusPort) {
    return fetcher
        .text(address, statusPort, "/status")
        .flatMap(new ReportReader(fetcher)::read)
        .map(NodeReport.Answer::report);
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

  private final class Watched {
    private final String endpoint;
    private final Map<String, VipProber> probers = new HashMap<>();
    private final Map<String, PortProber> portProbers = new HashMap<>();
    private final Map<String, NodePoller> pollers = new HashMap<>();
    private final Deque<Transition> transitions = new ArrayDeque<>();

    /** By virtual IP, the nodes that may hold it, the highest priority first. */
    private Map<String, List<String>> candidates = Map.of();

    /** Nodes that could hold an address now. */
    private Set<String> fit = Set.of();

    /** By virtual IP. Each question needs one, so they are kept until something changes. */
    private volatile Map<String, Viewpoint> viewpoints = Map.of();

    Watched(String endpoint) {
      this.endpoint = endpoint;
    }

    void aim(EndpointTargets t) {
      candidates = t.candidates();
      judge();
      Map<String, String> wantedProbers = new HashMap<>();
      t.addresses().forEach(a -> wantedProbers.put(a + " " + t.answerPort(), a));
      Map<String, String> wantedPollers = new HashMap<>();
      t.nodes().forEach((n, a) -> wantedPollers.put(n + " " + a + " " + t.statusPort(), n));
      drop(probers, wantedProbers.keySet());
      drop(pollers, wantedPollers.keySet());
      wantedProbers.forEach(
          (key, address) ->
              probers.computeIfAbsent(
                  key,
                  k ->
                      new VipProber(
                          address,
                          t.answerPort(),
                          () -> viewpoint(address),
                          threads,
                          clock,
                          nanos,
                          this::add,
                          () -> onChange.accept(endpoint))));
      wantedPollers.forEach(
          (key, node) ->
              pollers.computeIfAbsent(
                  key,
                  k ->
                      new NodePoller(
                          node,
                          t.nodes().getOrDefault(node, ""),
                          t.statusPort(),
                          fetcher,
                          clock,
                          this::nodeChanged)));
      aimAtClientPort(t.clientPort());
    }

    private void aimAtClientPort(int port) {
      Map<String, VipProber> wanted = new HashMap<>();
      if (port > 0) {
        probers.forEach((key, prober) -> wanted.put(key + " " + port, prober));
      }
      drop(portProbers, wanted.keySet());
      wanted.forEach(
          (key, prober) ->
              portProbers.computeIfAbsent(
                  key,
                  k ->
                      new PortProber(
                          new InetSocketAddress(address(key), port),
                          prober::holder,
                          threads,
                          clock,
                          nanos,
                          () -> onChange.accept(endpoint))));
    }

    private static String address(String key) {
      return key.substring(0, key.indexOf(' '));
    }

    private void nodeChanged() {
      synchronized (EndpointObserver.this) {
        fit =
            pollers.values().stream()
                .map(NodePoller::sight)
                .filter(NodeSight::mayHold)
                .map(NodeSight::node)
                .collect(Collectors.toSet());
        judge();
      }
      onChange.accept(endpoint);
    }

    private void judge() {
      Map<String, Viewpoint> all = new HashMap<>();
      candidates.forEach(
          (address, nodes) ->
              all.put(address, new Viewpoint(self, nodes.stream().filter(fit::contains).toList())));
      viewpoints = all;
    }

    private Viewpoint viewpoint(String address) {
      return viewpoints.getOrDefault(address, new Viewpoint(self, List.of()));
    }

    private void add(Transition transition) {
      synchronized (transitions) {
        if (transitions.size() == KEPT) {
          transitions.removeFirst();
        }
        transitions.addLast(transition);
      }
      onTransition.accept(endpoint, transition);
      onChange.accept(endpoint);
    }

    EndpointView view() {
      Map<String, EndpointView.AddressView> addresses = new HashMap<>();
      probers.forEach((key, p) -> addresses.put(address(key), p.view()));
      Map<String, PortCheck> ports = new HashMap<>();
      portProbers.forEach((key, p) -> p.check(self).ifPresent(c -> ports.put(address(key), c)));
      Map<String, NodeSight> nodes = new HashMap<>();
      pollers.values().forEach(p -> nodes.put(p.sight().node(), p.sight()));
      synchronized (transitions) {
        return new EndpointView(addresses, nodes, List.copyOf(transitions), ports);
      }
    }

    void close() {
      drop(probers, List.of());
      drop(portProbers, List.of());
      drop(pollers, List.of());
    }

    private static <T extends AutoCloseable> void drop(
        Map<String, T> probes, Collection<String> wanted) {
      for (Iterator<Map.Entry<String, T>> it = probes.entrySet().iterator(); it.hasNext(); ) {
        Map.Entry<String, T> entry = it.next();
        if (!wanted.contains(entry.getKey())) {
          try {
            entry.getValue().close();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
          it.remove();
        }
      }
    }
  }
}
