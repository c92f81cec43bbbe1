package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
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
  private final Map<Target, VipProber> probers = new HashMap<>();
  private final Map<Target, PortProber> portProbers = new HashMap<>();
  private final Map<NodeTarget, NodePoller> pollers = new HashMap<>();
  private final ClusterClock cluster = new ClusterClock();
  private final Deque<Transition> transitions = new ArrayDeque<>();

  /** By virtual IP, the nodes that may hold it, the highest priority first. */
  private Map<IpAddress, List<String>> candidates = Map.of();

  /** By virtual IP. Each question needs one, so they are kept until something changes. */
  private volatile Map<IpAddress, Viewpoint> viewpoints = Map.of();

  private Map<String, String> refusedCertificates = Map.of();

  /** {@code clientPort}: 0 for the probe of the answer port itself. */
  private record Target(IpAddress address, int answerPort, int clientPort) {}

  private record NodeTarget(String node, IpAddress address, int port) {}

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
    List<Target> addresses =
        t.addresses().stream().map(address -> new Target(address, t.answerPort(), 0)).toList();
    drop(probers, addresses);
    addresses.forEach(
        target ->
            probers.computeIfAbsent(
                target,
                key ->
                    new VipProber(
                        key.address(),
                        key.answerPort(),
                        () -> viewpoint(key.address()),
                        threads,
                        clock,
                        nanos,
                        seen -> add(cluster.date(seen)),
                        onChange)));
    List<NodeTarget> nodes =
        t.nodes().entrySet().stream()
            .map(n -> new NodeTarget(n.getKey(), n.getValue(), t.statusPort()))
            .toList();
    drop(pollers, nodes);
    cluster.retain(t.nodes().keySet());
    nodes.forEach(
        target ->
            pollers.computeIfAbsent(
                target,
                key ->
                    new NodePoller(
                        key.node(),
                        key.address(),
                        key.port(),
                        fetcher,
                        clock,
                        cluster,
                        this::nodeChanged)));
    aimAtClientPort(t.clientPort());
  }

  private void aimAtClientPort(int port) {
    Map<Target, VipProber> wanted = new HashMap<>();
    if (port > 0) {
      probers.forEach(
          (key, prober) -> wanted.put(new Target(key.address(), key.answerPort(), port), prober));
    }
    drop(portProbers, wanted.keySet());
    wanted.forEach(
        (key, prober) ->
            portProbers.computeIfAbsent(
                key,
                k ->
                    new PortProber(
                        key.address().socket(port),
                        prober::holder,
                        threads,
                        clock,
                        nanos,
                        onChange)));
  }

  private void nodeChanged() {
    synchronized (this) {
      judge();
    }
    onChange.run();
  }

  private void judge() {
    Map<IpAddress, Viewpoint> all = new HashMap<>();
    candidates.forEach(
        (address, nodes) ->
            all.put(
                address,
                new Viewpoint(self, nodes.stream().filter(fit(address)::contains).toList())));
    viewpoints = all;
  }

  /** Nodes that could hold the address now. */
  private Set<String> fit(IpAddress address) {
    return pollers.values().stream()
        .map(NodePoller::observation)
        .filter(observation -> observation.mayHold(address.family()))
        .map(NodeObservation::node)
        .collect(Collectors.toSet());
  }

  private Viewpoint viewpoint(IpAddress address) {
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

  /** Returns whether that is news. */
  synchronized boolean refuseCertificates(Map<String, String> flaws) {
    boolean news = !flaws.equals(refusedCertificates);
    refusedCertificates = flaws;
    return news;
  }

  synchronized EndpointView view() {
    Map<IpAddress, EndpointView.AddressView> addresses = new HashMap<>();
    probers.forEach((key, p) -> addresses.put(key.address(), p.view()));
    Map<IpAddress, PortCheck> ports = new HashMap<>();
    portProbers.forEach((key, p) -> p.check(self).ifPresent(c -> ports.put(key.address(), c)));
    Map<String, NodeObservation> nodes = new HashMap<>();
    pollers.values().forEach(p -> nodes.put(p.observation().node(), p.observation()));
    synchronized (transitions) {
      transitions.removeAll(FalseMoves.ended(List.copyOf(transitions), nodes));
      return new EndpointView(
          addresses, nodes, List.copyOf(transitions), ports, refusedCertificates);
    }
  }

  synchronized void close() {
    drop(probers, List.of());
    drop(portProbers, List.of());
    drop(pollers, List.of());
  }

  private static <K, T extends AutoCloseable> void drop(Map<K, T> probes, Collection<K> wanted) {
    for (Iterator<Map.Entry<K, T>> it = probes.entrySet().iterator(); it.hasNext(); ) {
      Map.Entry<K, T> entry = it.next();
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
