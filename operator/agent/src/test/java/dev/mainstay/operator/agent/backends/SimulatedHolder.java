package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.Handshakes.Result;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes.Avoided;
import dev.mainstay.operator.protocol.report.LeavingNodes.Flaw;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The agent and a model of HAProxy on cp-1, which has the address. A fault such as "dead:23" holds
 * for cp-2 and cp-3. The local API server stays ready without its link, which is the worst case.
 */
final class SimulatedHolder implements LoadBalancers, AutoCloseable {
  private static final String NO_CONNECTION = "HTTP/1.1 503 Service Unavailable";
  private static final int CONNECT_MILLIS = 500;
  private static final int CHECK_MILLIS = 3000;

  final SimulatedThreads threads = new SimulatedThreads();

  /** Names of the servers whose connections were closed. */
  final List<String> closed = new ArrayList<>();

  private final RunFolder files;
  private final List<Backend> backends;
  private final Set<String> faults = new HashSet<>();
  private final Set<Backend> down = new HashSet<>();
  private final Set<Backend> drained = new HashSet<>();
  private int agents;

  SimulatedHolder(RunFolder files, int nodes) {
    this.files = files;
    backends =
        Backend.parse(
            IntStream.rangeClosed(1, nodes)
                .mapToObj(i -> "cp-%d 192.0.2.1%d 6443\n".formatted(i, i))
                .collect(Collectors.joining()));
    backends.forEach(backend -> threads.execute(() -> runHealthChecks(backend)));
    startAgent();
  }

  void set(String list, boolean on) {
    for (String fault : list.split(",", -1)) {
      String[] parts = fault.split(":", -1);
      List<String> each = parts[1].chars().mapToObj(n -> parts[0] + " cp-" + (char) n).toList();
      var _ = on ? faults.addAll(each) : faults.removeAll(each);
    }
    if (faults.remove("agent restart cp-1")) {
      startAgent();
    }
  }

  /** The servers that get new connections. */
  List<String> used() {
    return backends.stream()
        .filter(backend -> !down.contains(backend) && !drained.contains(backend))
        .map(Backend::name)
        .toList();
  }

  private boolean has(String fault, Backend backend) {
    return faults.contains(fault + " " + backend.name());
  }

  private boolean has(String fault) {
    return has(fault, backends.getFirst());
  }

  private boolean reaches(Backend backend, int port) {
    return backend.equals(backends.getFirst())
        || !(has("link down") || has("dead", backend) || has("port " + port + " blocked", backend));
  }

  /** Takes as long as the server needs, within the limits of the check. */
  private String ask(Backend backend, int handshakeLimit) {
    int handshake = has("slow", backend) ? 900 : has("very slow", backend) ? 2500 : 10;
    if (!reaches(backend, backend.port()) || handshake > handshakeLimit) {
      threads.sleep(handshakeLimit);
      return NO_CONNECTION;
    }
    threads.sleep(handshake);
    if (has("no anonymous access", backend)) {
      return "HTTP/1.1 401 Unauthorized";
    }
    return has("no etcd", backend) ? "HTTP/1.1 500 x" : "HTTP/1.1 200 OK";
  }

  private void runHealthChecks(Backend backend) {
    int contrary = 0;
    while (true) {
      boolean passes = !ask(backend, CONNECT_MILLIS).startsWith("HTTP/1.1 5");
      contrary = passes == down.contains(backend) ? contrary + 1 : 0;
      if (contrary == 2) {
        var _ = passes ? down.remove(backend) : down.add(backend);
        contrary = 0;
      }
      threads.sleep(contrary > 0 ? 250 : down.contains(backend) ? 1000 : 5000);
    }
  }

  /** As {@code DeadConnections} does. */
  private void startAgent() {
    var node = new FakeNode();
    var time = new AgentTime(++agents);
    var machine = new EndpointAgentContext(node, files, new PortSlot(0), time, node.log::add);
    var held = new HeldAddresses(machine);
    node.add("192.0.2.100/32", "eth0");
    held.update(node.links());
    var servers = new ApiServers(machine, this, threads);
    var network = new FakeNetwork(time, this::handshake);
    var watch = new BackendWatch(machine, held, network, this, servers, threads);
    var drains = new DrainWatch(machine, this, servers);
    time.every(1000, () -> watch.update(Map.of("a", report())));
    time.every(BackendWatch.INTERVAL_MILLIS, watch::step);
    time.every(
        1000,
        () -> {
          Set<String> permit =
              backends.stream()
                  .filter(backend -> has("drained", backend))
                  .map(Backend::name)
                  .collect(Collectors.toSet());
          drains.step(new LeavingNodes(permit, Set.of(), Set.of(), avoided()), Set.of());
          servers.enforce();
        });
  }

  private Set<Avoided> avoided() {
    Set<Avoided> avoided = new HashSet<>();
    for (Backend backend : backends) {
      if (has("bad certificate", backend)) {
        avoided.add(new Avoided(9444, backend.name(), Flaw.CERTIFICATE));
      }
      if (has("slow disk", backend)) {
        avoided.add(new Avoided(9444, backend.name(), Flaw.DISK));
      }
      if (has("slow disk of another endpoint", backend)) {
        avoided.add(new Avoided(9454, backend.name(), Flaw.DISK));
      }
    }
    return avoided;
  }

  private Result handshake(InetSocketAddress to) {
    Backend peer = backends.get(to.getAddress().getAddress()[3] - 11);
    return reaches(peer, to.getPort()) ? Result.ACCEPTED : Result.SILENT;
  }

  private LoadBalancer report() {
    return has("HAProxy paused")
        ? new LoadBalancer(false, 0, "", null, Map.of(), List.of())
        : new LoadBalancer(
            true, 1, "hash", true, Map.of(), down.stream().map(Backend::name).toList());
  }

  @Override
  public List<Backend> backends() {
    return has("HAProxy paused") ? List.of() : backends;
  }

  @Override
  public String check(Backend backend, Duration timeout) {
    if (has("HAProxy paused")) {
      threads.sleep(600);
      return "";
    }
    int limit = has("older HAProxy") ? CONNECT_MILLIS : CHECK_MILLIS;
    return ask(backend, (int) Math.min(limit, timeout.toMillis()));
  }

  @Override
  public void markDown(Backend backend) {
    var _ = command(() -> down.add(backend));
  }

  @Override
  public void markUp(Backend backend) {
    var _ = command(() -> down.remove(backend));
  }

  @Override
  public boolean disable(Backend backend) {
    throw new AssertionError("all servers belong to one cluster");
  }

  @Override
  public boolean drain(Backend backend) {
    return command(() -> drained.add(backend));
  }

  @Override
  public boolean allowRoutes(boolean allowed) {
    throw new AssertionError("the address has no route");
  }

  @Override
  public boolean enable(Backend backend) {
    return command(() -> drained.remove(backend));
  }

  @Override
  public boolean endConnections(Backend backend) {
    return command(() -> closed.add(backend.name()));
  }

  private boolean command(Runnable effect) {
    if (!has("HAProxy paused")) {
      effect.run();
    }
    return !has("HAProxy paused");
  }

  @Override
  public void close() {
    threads.close();
  }

  /** Holds the agent's threads back while it is paused, and ends them when it is replaced. */
  private final class AgentTime implements Time {
    private final int number;

    AgentTime(int number) {
      this.number = number;
    }

    void every(int interval, Runnable work) {
      threads.execute(
          () -> {
            while (true) {
              long next = millis() + interval;
              work.run();
              sleep(Math.max(0, next - millis()));
            }
          });
    }

    @Override
    public long millis() {
      return threads.millis();
    }

    @Override
    public String now() {
      return threads.now();
    }

    @Override
    public void sleep(long millis) {
      threads.sleep(millis);
      while (has("agent paused")) {
        threads.sleep(100);
      }
      if (number != agents) {
        throw new CancellationException();
      }
    }
  }
}
