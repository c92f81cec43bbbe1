package dev.mainstay.operator.endpoint.observe;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The probes of one resource. */
final class WatchedEndpoint {
  private final String self;
  private final ExecutorService threads;
  private final Fetcher fetcher;
  private final Clock clock;
  private final LongSupplier nanos;
  private final Runnable onChange;
  private final Consumer<Transition> onTransition;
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

  /** See {@link EndpointObserver} for the arguments. */
  WatchedEndpoint(
      String self,
      ExecutorService threads,
      Fetcher fetcher,
      Clock clock,
      LongSupplier nanos,
      Runnable onChange,
      Consumer<Transition> onTransition) {
    this.self = self;
    this.threads = threads;
    this.fetcher = fetcher;
    this.clock = clock;
    this.nanos = nanos;
    this.onChange = onChange;
    this.onTransition = onTransition;
  }

  synchronized void aim(EndpointTargets t) {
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
                        onChange)));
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
                        onChange)));
  }

  private static String address(String key) {
    return key.substring(0, key.indexOf(' '));
  }

  private void nodeChanged() {
    synchronized (this) {
      fit =
          pollers.values().stream()
              .map(NodePoller::sight)
              .filter(NodeSight::mayHold)
              .map(NodeSight::node)
              .collect(Collectors.toSet());
      judge();
    }
    onChange.run();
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
      if (transitions.size() == EndpointObserver.KEPT) {
        transitions.removeFirst();
      }
      transitions.addLast(transition);
    }
    onTransition.accept(transition);
    onChange.run();
  }

  synchronized EndpointView view() {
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

  synchronized void close() {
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
