package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Learns from the operator's replicas which nodes are excluded, because the agent has no
 * certificate for etcd. It needs no API server: that of a restored node has other data. For one
 * thread.
 */
public final class ExclusionSource {
  /** Where there is no EtcdTopology, the other replicas are asked all the time. */
  static final int OTHERS_MILLIS = 5000;

  /** The last answer outlasts a restart of the replicas. */
  static final int KEEP_MILLIS = 30_000;

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private final Machine machine;
  private final int port;
  private final Supplier<List<Backend>> backends;
  private ExcludedNodes known = ExcludedNodes.NONE;
  private long knownSince;
  private long othersAsked = -OTHERS_MILLIS;

  /** {@code port}: of the replicas, which run on the nodes of the {@code backends}. */
  public ExclusionSource(Machine machine, int port, Supplier<List<Backend>> backends) {
    this.machine = machine;
    this.port = port;
    this.backends = backends;
  }

  public ExcludedNodes next() {
    long now = machine.time().millis();
    Optional<ExcludedNodes> answer = fromOwnReplica().or(() -> fromOtherReplicas(now));
    if (answer.isPresent() || now - knownSince >= KEEP_MILLIS) {
      known = answer.orElse(ExcludedNodes.NONE);
      knownSince = now;
    }
    return known;
  }

  private Optional<ExcludedNodes> fromOwnReplica() {
    return machine.node().page(port, ExcludedNodes.PATH, TIMEOUT).flatMap(ExcludedNodes::parse);
  }

  /**
   * Two of them must agree. Any user of a node can take the port while its replica is away, and
   * must not be able to stop the other nodes.
   */
  private Optional<ExcludedNodes> fromOtherReplicas(long now) {
    if (now - othersAsked < OTHERS_MILLIS) {
      return Optional.empty();
    }
    othersAsked = now;
    String self = machine.files().active().node();
    List<ExcludedNodes> answers =
        backends.get().stream()
            .filter(backend -> !backend.name().equals(self))
            .map(Backend::host)
            .distinct()
            .map(host -> machine.node().ask(host, port, ExcludedNodes.PATH, TIMEOUT))
            .flatMap(answer -> ExcludedNodes.parse(HttpResponses.body(answer)).stream())
            .toList();
    return answers.stream().filter(one -> Collections.frequency(answers, one) >= 2).findFirst();
  }
}
