package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.Node;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Asks kube-proxy's health ports. It has a thread of its own, because kube-proxy may hang. */
final class ProxyWatch {
  /** kube-proxy opens the port of a new Service a moment after the agent has heard of it. */
  private static final int NEW_MILLIS = 5000;

  /** Sends one request. Returns empty if there is no answer. */
  interface Client {
    Optional<Answer> ask(InetSocketAddress server, String path);
  }

  private final IpAddress hostIp;
  private final Client client;
  private final Time time;
  private final Map<Integer, Fitness.Result> results = new ConcurrentHashMap<>();

  /** By port, since when it is asked. */
  private volatile Map<Integer, Long> ports = Map.of();

  /** {@code hostIp}: in its mode nftables, kube-proxy opens a Service's port only there. */
  ProxyWatch(IpAddress hostIp, Client client, Time time) {
    this.hostIp = hostIp;
    this.client = client;
    this.time = time;
  }

  void watch(List<Duty> duties) {
    Map<Integer, Long> wanted = new HashMap<>();
    for (Duty duty : duties) {
      if (duty.isOffered()) {
        Fitness.ports(duty.use().orElseThrow())
            .forEach(port -> wanted.merge(port, duty.since(), Math::min));
      }
    }
    ports = wanted;
  }

  Map<Integer, Fitness.Result> results() {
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
    Map<Integer, Long> asked = ports;
    results.keySet().retainAll(asked.keySet());
    boolean changed = false;
    for (Map.Entry<Integer, Long> port : asked.entrySet()) {
      Optional<Boolean> good =
          all || isNew(port.getValue()) ? isGood(port.getKey()) : Optional.empty();
      if (good.isPresent()) {
        var before = results.put(port.getKey(), new Fitness.Result(good.get(), time.millis()));
        changed |= before == null || before.good() != good.get();
      }
    }
    return changed;
  }

  private Optional<Boolean> isGood(int port) {
    if (port == Fitness.PROXY_PORT) {
      // No answer is a good one, because the cluster may have no kube-proxy.
      Optional<Answer> answer = client.ask(Node.LOOPBACK.socket(port), "/livez");
      return Optional.of(answer.isEmpty() || answer.get().status() != 503);
    }
    return client.ask(hostIp.socket(port), "/healthz").map(Answer::body).flatMap(Fitness::hasPods);
  }
}
