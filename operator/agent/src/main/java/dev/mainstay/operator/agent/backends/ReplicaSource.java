package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads one page of the operator's replicas, because the agent has no credentials for etcd or the
 * API. It needs no API server: that of a restored node has other data. For one thread.
 */
public final class ReplicaSource<T> {
  /** Where there is no EtcdTopology, the other replicas are asked all the time. */
  static final int OTHERS_MILLIS = 5000;

  /** The last answer outlasts a restart of the replicas. */
  static final int KEEP_MILLIS = 30_000;

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private final EndpointAgentContext machine;
  private final int port;
  private final Supplier<List<Backend>> backends;
  private final String path;
  private final Function<String, Optional<T>> parser;
  private final T none;

  /** Whether an answer of other nodes can be true. */
  private final BiPredicate<T, List<Backend>> credible;

  private T known;
  private long knownSince;
  private long othersAsked = -OTHERS_MILLIS;

  /** {@code port}: of the replicas, which run on the nodes of the {@code backends}. */
  public static ReplicaSource<ExcludedNodes> excluded(
      EndpointAgentContext machine, int port, Supplier<List<Backend>> backends) {
    return new ReplicaSource<>(
        machine,
        port,
        backends,
        ExcludedNodes.PATH,
        ExcludedNodes::parse,
        ExcludedNodes.NONE,
        (nodes, all) -> !namesMajority(nodes, all));
  }

  public static ReplicaSource<LeavingNodes> leaving(
      EndpointAgentContext machine, int port, Supplier<List<Backend>> backends) {
    return new ReplicaSource<>(
        machine,
        port,
        backends,
        LeavingNodes.PATH,
        LeavingNodes::parse,
        LeavingNodes.NONE,
        (_, _) -> true);
  }

  /**
   * A replica excludes only nodes outside etcd's majority. So such a list comes from somebody who
   * answers in its place, for example through a Service with the nodes' addresses.
   */
  private static boolean namesMajority(ExcludedNodes nodes, List<Backend> all) {
    return 2 * all.stream().map(Backend::name).filter(nodes.names()::contains).count() > all.size();
  }

  private ReplicaSource(
      EndpointAgentContext machine,
      int port,
      Supplier<List<Backend>> backends,
      String path,
      Function<String, Optional<T>> parser,
      T none,
      BiPredicate<T, List<Backend>> credible) {
    this.machine = machine;
    this.port = port;
    this.backends = backends;
    this.path = path;
    this.parser = parser;
    this.none = none;
    this.credible = credible;
    this.known = none;
  }

  public T next() {
    long now = machine.time().millis();
    Optional<T> answer = fromOwnReplica().or(() -> fromOtherReplicas(now));
    if (answer.isPresent() || now - knownSince >= KEEP_MILLIS) {
      known = answer.orElse(none);
      knownSince = now;
    }
    return known;
  }

  private Optional<T> fromOwnReplica() {
    return machine.node().page(port, path, TIMEOUT).flatMap(parser);
  }

  /**
   * Two of them must agree. Any user of a node can take the port while its replica is away, and
   * must not be able to stop the other nodes.
   */
  private Optional<T> fromOtherReplicas(long now) {
    if (now - othersAsked < OTHERS_MILLIS) {
      return Optional.empty();
    }
    othersAsked = now;
    String self = machine.files().active().node();
    List<Backend> all = backends.get();
    List<T> answers =
        all.stream()
            .filter(backend -> !backend.name().equals(self))
            .map(Backend::host)
            .distinct()
            .map(host -> machine.node().ask(host, port, path, TIMEOUT))
            .flatMap(answer -> parser.apply(HttpResponses.body(answer)).stream())
            .filter(answer -> credible.test(answer, all))
            .toList();
    return answers.stream().filter(one -> Collections.frequency(answers, one) >= 2).findFirst();
  }
}
