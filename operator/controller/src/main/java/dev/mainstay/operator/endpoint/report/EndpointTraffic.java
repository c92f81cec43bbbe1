package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.observe.DrainExchange.Answer;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes.Avoided;
import dev.mainstay.operator.protocol.report.LeavingNodes.Flaw;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.NodeTraffic;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells node agents and reconciler which node is drained, and collects their results. */
public final class EndpointTraffic implements NodeTraffic {
  /** An endpoint at rest is seldom reconciled, so a question starts a reconcile this often. */
  private static final Duration REFRESH = Duration.ofMillis(400);

  /** An older answer is from an earlier term as leader, or the reconciles fail. */
  static final Duration VALID = Duration.ofSeconds(10);

  private final EndpointObserver observer;
  private final Clock clock;
  private volatile boolean guardKnown;

  public EndpointTraffic(EndpointObserver observer, Clock clock) {
    this.observer = observer;
    this.clock = clock;
  }

  /**
   * Takes note of the guard's state in the resource. Every replica calls this, so that one which
   * leads again does not act on the drains of its earlier term.
   */
  public void recorded(Optional<GuardStatus> guard) {
    Drain drain = guard.map(Drain::of).orElse(Drain.NONE);
    if (observer.drains().change(drain)) {
      observer.endpoints().forEach(observer::changed);
    }
    guardKnown = true;
  }

  @Override
  public NodeTraffic.Progress progress(String node) {
    List<String> waiting = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (String endpoint : observer.endpoints()) {
      Optional<Answer> answer =
          observer.drains().answer(endpoint, node).filter(a -> isYounger(a, VALID));
      if (answer.isPresent()) {
        waiting.addAll(answer.get().progress().waiting());
        skipped.addAll(answer.get().progress().skipped());
      } else {
        waiting.add(
            ("ControlPlaneEndpoint %s has not been reconciled yet. If this persists, check"
                    + " its conditions.")
                .formatted(endpoint));
      }
      if (answer.filter(a -> isYounger(a, REFRESH)).isEmpty()) {
        observer.changed(endpoint);
      }
    }
    return new NodeTraffic.Progress(waiting, skipped);
  }

  private boolean isYounger(Answer answer, Duration age) {
    return Duration.between(answer.at(), clock.instant()).abs().compareTo(age) < 0;
  }

  /**
   * The page for the node agents. It is empty until the permit is known, or a replica that starts
   * would bring the drained API server back.
   *
   * @param refusing nodes whose etcd member refuses connections
   * @param slow nodes whose etcd member is a follower with a slow disk
   */
  public Optional<String> page(
      List<EndpointTargets> endpoints, Set<String> refusing, Set<String> slow) {
    if (!guardKnown) {
      return Optional.empty();
    }
    Drain drain = observer.drains().current();
    Set<IpAddress> announced =
        drain.permit().isEmpty()
            ? Set.of()
            : observer.endpoints().stream()
                .flatMap(name -> announcedElsewhere(observer.view(name), drain, clock.instant()))
                .collect(Collectors.toSet());
    Set<String> drained = drain.permit().map(Set::of).orElse(Set.of());
    return Optional.of(
        new LeavingNodes(drained, announced, refusing, avoided(endpoints, slow)).page());
  }

  private Set<Avoided> avoided(List<EndpointTargets> endpoints, Set<String> slow) {
    Set<Avoided> avoided = new HashSet<>();
    for (EndpointTargets endpoint : endpoints) {
      if (endpoint.detectsPartialFailures()) {
        int port = endpoint.statusPort();
        slow.forEach(node -> avoided.add(new Avoided(port, node, Flaw.DISK)));
        observer
            .view(endpoint.endpoint())
            .refusedCertificates()
            .keySet()
            .forEach(node -> avoided.add(new Avoided(port, node, Flaw.CERTIFICATE)));
      }
    }
    return avoided;
  }

  static Stream<IpAddress> announcedElsewhere(EndpointView view, Drain drain, Instant now) {
    return view.nodes().values().stream()
        .filter(observation -> !drain.permits(observation.node()))
        .flatMap(observation -> observation.fresh(now).stream())
        .flatMap(report -> report.vrrp().stream())
        .filter(vrrp -> vrrp.routed() && vrrp.master())
        .map(NodeReport.Vrrp::address);
  }
}
