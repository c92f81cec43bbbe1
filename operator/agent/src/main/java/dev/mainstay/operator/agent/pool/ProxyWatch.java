package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.agent.pool.LocalPodReadiness.Port;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Asks the health ports of Services. It has a thread of its own, because kube-proxy may hang. */
final class ProxyWatch {
  /** kube-proxy opens the port of a new Service a moment after the agent has heard of it. */
  private static final int NEW_MILLIS = 5000;

  /** Sends one request. Returns empty if there is no answer. */
  interface Client {
    Optional<Answer> ask(InetSocketAddress server, String path);
  }

  private final List<IpAddress> hostIps;
  private final Client client;
  private final Time time;
  private final Map<Port, LocalPodReadiness.Result> results = new ConcurrentHashMap<>();

  /** By port, since when it is asked. */
  private volatile Map<Port, Long> ports = Map.of();

  /**
   * {@code hostIps}: in its mode nftables, kube-proxy opens a Service's port only on those of the
   * Service's families.
   */
  ProxyWatch(List<IpAddress> hostIps, Client client, Time time) {
    this.hostIps = hostIps;
    this.client = client;
    this.time = time;
  }

  void watch(List<AssignedAddress> assignments) {
    Map<Port, Long> wanted = new HashMap<>();
    for (AssignedAddress assignment : assignments) {
      if (assignment.isOffered()) {
        LocalPodReadiness.ports(assignment.use().orElseThrow())
            .forEach(port -> wanted.merge(port, assignment.since(), Math::min));
      }
    }
    ports = wanted;
  }

  Map<Port, LocalPodReadiness.Result> results() {
    return results;
  }

  boolean hasNewPorts() {
    return ports.values().stream().anyMatch(this::isNew);
  }

  private boolean isNew(long since) {
    return time.millis() - since < NEW_MILLIS;
  }

  /** Asks all ports, or only the new ones. Returns whether a result has changed. */
  boolean ask(boolean all) {
    Map<Port, Long> asked = ports;
    results.keySet().retainAll(asked.keySet());
    boolean changed = false;
    for (Map.Entry<Port, Long> port : asked.entrySet()) {
      Optional<Boolean> good =
          all || isNew(port.getValue()) ? isGood(port.getKey()) : Optional.empty();
      if (good.isPresent()) {
        var before =
            results.put(port.getKey(), new LocalPodReadiness.Result(good.get(), time.millis()));
        changed |= before == null || before.good() != good.get();
      }
    }
    return changed;
  }

  private Optional<Boolean> isGood(Port port) {

    // In its other modes, kube-proxy listens on all addresses.
    IpAddress host =
        hostIps.stream()
            .filter(ip -> ip.family() == port.family())
            .findFirst()
            .orElse(HostSystem.LOOPBACK);
    return client
        .ask(host.socket(port.number()), "/healthz")
        .map(Answer::body)
        .flatMap(LocalPodReadiness::hasPods);
  }
}
