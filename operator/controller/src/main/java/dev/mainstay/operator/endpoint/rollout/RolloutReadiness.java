package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.PodFacts;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The check whether pods have proven that they work, and whether nodes could hold a virtual IP.
 * Pure, except for the times that it measures in {@link PodTimers}.
 *
 * <p>The times in a pod's status come from the clock of its node, so they cannot be compared with
 * ours. Instead we measure for how long this operator has seen a pod as ready or not ready.
 */
final class RolloutReadiness {
  /**
   * An old pod may need a minute to drain before the new one starts, and pulling an image may take
   * another minute.
   */
  static final Duration BOUND = Duration.ofMinutes(2);

  /**
   * HAProxy reports a server as up until the server's first check has ended, which takes up to 3 s.
   * So a pod that became ready more recently is not proven yet.
   */
  static final Duration SETTLED = Duration.ofSeconds(5);

  private final EndpointFacts facts;
  private final Map<String, NodeReport> reports;
  private final String provider;
  private final Set<Component> holding;
  private final Map<Component, String> templates;
  private final String loadBalancerHash;
  private final PodTimers timers;
  private final Connectivity links;

  /** Identifies a component's pod on a node. A replacement pod has the same identity. */
  private record NodePod(String node, Component component) {}

  /** For how long each pod has been ready, or out: missing, not ready or not proven. */
  static final class PodTimers {
    private final Stopwatch<String> ready;
    private final Stopwatch<NodePod> out;

    PodTimers(LongSupplier nanos) {
      this.ready = new Stopwatch<>(nanos);
      this.out = new Stopwatch<>(nanos);
    }
  }

  /**
   * Forgets the ready times of pods that are gone.
   *
   * @param provider name of the program that moves the virtual IPs
   * @param holding components whose pods have them
   * @param templates hash of each pod template that is wanted
   * @param loadBalancer wanted haproxy.cfg
   */
  RolloutReadiness(
      EndpointFacts facts,
      String provider,
      Set<Component> holding,
      Map<Component, String> templates,
      String loadBalancer,
      PodTimers timers) {
    this.facts = facts;
    this.provider = provider;
    this.holding = holding;
    this.reports = facts.reports();
    this.templates = templates;
    this.loadBalancerHash = ConfigHash.of(loadBalancer);
    this.timers = timers;
    this.links = Connectivity.of(facts, facts.plan());
    timers.ready.retain(
        facts.pods().stream().flatMap(pod -> PodFacts.readyStart(pod).stream()).toList());
  }

  /** Gives a replacement pod the full time limit. */
  void restartTimeLimit(String node, Component component) {
    timers.out.reset(new NodePod(node, component));
  }

  /** Whether the pod has been out for longer than the time limit. */
  boolean overdue(String node, Component component, boolean out) {
    return timers.out.time(new NodePod(node, component), out).compareTo(BOUND) >= 0;
  }

  /**
   * Whether the pod has been ready for long enough. {@code start}: text that is different for each
   * pod and each time it becomes ready.
   */
  boolean settled(String start) {
    return timers.ready.time(start, true).compareTo(SETTLED) >= 0;
  }

  /** Hash of the template that the pod was made from; empty text without one. */
  static String template(Pod pod) {
    return Objects.requireNonNullElse(Labels.annotation(pod, Labels.CONFIG_HASH), "");
  }

  /** Explains what a ready pod has not proven yet; empty if it is proven. */
  String unproven(Pod pod, String start, Component component, String node) {
    if (!settled(start)) {
      return "ready for less than %d s".formatted(SETTLED.toSeconds());
    }
    NodeReport report = reports.get(node);
    if (report == null) {
      return "node " + node + " does not report";
    }
    if (!component.balances()) {
      return holding.contains(component) && facts.nodeConfigs().has(node) ? unfit(node) : "";
    }
    NodeReport.LoadBalancer twin =
        report.loadBalancers().get(component.equals(Component.LB_A) ? "a" : "b");
    if (twin == null || !twin.healthy()) {
      return "node " + node + " reports that it does not answer";
    }
    if (template(pod).equals(templates.get(component))
        && !String.valueOf(twin.configHash()).startsWith(loadBalancerHash)) {
      return "node %s reports configuration %s instead of %s"
          .formatted(node, twin.configHash(), loadBalancerHash);
    }
    return silent(twin).map(doubt -> "node " + node + " reports that " + doubt).orElse("");
  }

  /**
   * Explains why a running HAProxy serves no clients; empty if a request through it reaches an API
   * server.
   */
  static Optional<String> silent(NodeReport.LoadBalancer twin) {
    if (twin.backendsUp() == 0) {
      return Optional.of("it reaches no API server");
    }
    return Boolean.FALSE.equals(twin.passes())
        ? Optional.of("no request gets through it to an API server")
        : Optional.empty();
  }

  Connectivity links() {
    return links;
  }

  /**
   * Explains why a node could not hold the addresses of the endpoint now; empty if it could. An
   * address that the spec no longer has does not count, nor does one whose network the node lacks.
   */
  String unfit(String name) {
    return unfit(name, address -> true);
  }

  /**
   * The same for some of the addresses. Another address may be on a different network that has its
   * own fault.
   */
  String unfit(String name, Predicate<IpAddress> addresses) {
    NodeReport report = reports.get(name);
    Node node = facts.nodes().get(name);
    if (node == null || !node.runsHostPods()) {
      return "its Node is not Ready";
    }
    if (report == null) {
      return "its agent does not report";
    }
    if (report.healthyLoadBalancers() == 0) {
      return "none of its HAProxy pods answers";
    }
    if (report.vrrp().isEmpty()) {
      return "its %s has no configuration yet".formatted(provider);
    }
    Set<IpAddress> expected = new HashSet<>(facts.addresses());
    expected.removeAll(links.excused(name));
    String states =
        report.vrrp().stream()
            .filter(vrrp -> expected.contains(vrrp.address()))
            .filter(vrrp -> addresses.test(vrrp.address()))
            .filter(vrrp -> !vrrp.takesPart())
            .map(NodeReport.Vrrp::state)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return states.isEmpty() ? "" : "its %s is in state %s".formatted(provider, states);
  }
}
