package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.AddressSurvival.Outlook;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a node may fail or be taken down without losing a virtual IP.
 *
 * <p>One rule, {@link #survive}, answers for both kinds: the condition FaultTolerant of a
 * ControlPlaneEndpoint, and the effect on virtual IPs in the disruption status of an EtcdTopology.
 */
public final class FaultTolerance implements AddressSurvival {
  private final EndpointObserver observer;
  private final Clock clock;

  /** Uses only what this replica observes, so it also works on replicas that do not lead. */
  public FaultTolerance(EndpointObserver observer, Clock clock) {
    this.observer = observer;
    this.clock = clock;
  }

  @Override
  public Outlook ifLost(String node) {
    return ifLost(node, Set.of());
  }

  @Override
  public Outlook ifLost(String node, Set<String> leaving) {
    Outlook worst = Outlook.SURVIVES;
    for (String endpoint : observer.endpoints()) {
      Outlook outlook = ifLost(endpoint, observer.view(endpoint), node, leaving, clock.instant());
      if (outlook.survives() == ConditionStatus.FALSE) {
        return outlook;
      }
      worst = outlook.survives() == ConditionStatus.UNKNOWN ? outlook : worst;
    }
    return worst;
  }

  @Override
  public boolean doesWithout(String node, Set<String> leaving) {
    return observer.endpoints().stream()
        .allMatch(name -> doesWithout(name, observer.view(name), node, leaving, clock.instant()));
  }

  /** One API server is enough here, if it is known not to be that of the node. */
  static boolean doesWithout(
      String endpoint, EndpointView view, String node, Set<String> leaving, Instant now) {
    List<NodeReport> independent =
        spares(view, node, leaving, view.partialFailures(now))
            .flatMap(observation -> observation.fresh(now).stream())
            .filter(report -> report.backendsUp() > 0 && report.backendsDown().contains(node))
            .toList();
    return ifLost(endpoint, view, node, leaving, now).survives() == ConditionStatus.TRUE
        || (!independent.isEmpty() && canBeHeld(view.addresses().keySet(), independent));
  }

  @Override
  public Set<String> nodes() {
    return observer.endpoints().stream()
        .flatMap(endpoint -> observer.view(endpoint).nodes().keySet().stream())
        .collect(Collectors.toSet());
  }

  /**
   * What happens to one endpoint if the node is lost, beside those in {@code leaving}. A node
   * without a load balancer of this endpoint can always be lost.
   */
  static Outlook ifLost(
      String endpoint, EndpointView view, String node, Set<String> leaving, Instant now) {
    if (!view.nodes().isEmpty() && !view.nodes().containsKey(node)) {
      return Outlook.SURVIVES;
    }
    PartialFailures broken = view.partialFailures(now);
    List<Optional<NodeReport>> others =
        spares(view, node, leaving, broken).map(observation -> observation.fresh(now)).toList();
    List<NodeReport> reports = others.stream().flatMap(Optional::stream).toList();
    // Its API server and etcd member may pass their checks, but they are not reliable.
    if (!broken.isEmpty() && !broken.contains(node) && reports.size() <= view.nodes().size() / 2) {
      return new Outlook(
          ConditionStatus.FALSE,
          "ControlPlaneEndpoint %s would be left without a majority of healthy nodes, because of the partial failure of %s"
              .formatted(endpoint, String.join(", ", new TreeSet<>(broken.evidence().keySet()))));
    }
    Set<IpAddress> addresses =
        served(
            view.addresses().keySet(),
            view.nodes().values().stream()
                .flatMap(observation -> observation.fresh(now).stream())
                .toList(),
            view.nodes().size());
    if (!view.nodes().isEmpty() && survive(addresses, reports)) {
      return Outlook.SURVIVES;
    }
    if (view.nodes().isEmpty() || others.stream().anyMatch(Optional::isEmpty)) {
      return new Outlook(
          ConditionStatus.UNKNOWN,
          "not every node of ControlPlaneEndpoint %s has reported its status recently"
              .formatted(endpoint));
    }
    return new Outlook(
        ConditionStatus.FALSE,
        canBeHeld(addresses, reports)
            ? "no other API server answers behind ControlPlaneEndpoint " + endpoint
            : "no other node can hold the virtual IPs of ControlPlaneEndpoint " + endpoint);
  }

  private static Stream<NodeObservation> spares(
      EndpointView view, String node, Set<String> leaving, PartialFailures broken) {
    return view.nodes().values().stream()
        .filter(
            observation ->
                !observation.node().equals(node) && !leaving.contains(observation.node()))
        .filter(observation -> !broken.contains(observation.node()));
  }

  /**
   * The condition FaultTolerant.
   *
   * @param was whether it is True so far. Then the report of a silent node counts for some more
   *     seconds, because its agent may only restart. It never makes the condition True
   */
  static ConditionResult of(EndpointFacts facts, boolean was) {
    Map<String, NodeReport> answering = new TreeMap<>(facts.healthyReports());
    answering.keySet().removeAll(silent(facts));
    ConditionResult now = of(facts, answering);
    if (now.status() == ConditionStatus.TRUE
        || !was
        || of(facts, facts.healthyReports()).status() != ConditionStatus.TRUE) {
      return now;
    }
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.ANOTHER_NODE_MAY_FAIL,
        ("No report from %s just now. The agent may just be restarting, so this turns"
                + " False after seven seconds.")
            .formatted(String.join(", ", silent(facts))));
  }

  /** Selected nodes that did not answer the last poll, or have no recent report. */
  static Set<String> silent(EndpointFacts facts) {
    Set<String> silent = new TreeSet<>(facts.nodes().keySet());
    facts.view().nodes().values().stream()
        .filter(
            observation ->
                observation.failures() == 0 && observation.fresh(facts.now()).isPresent())
        .forEach(observation -> silent.remove(observation.node()));
    return silent;
  }

  private static ConditionResult of(EndpointFacts facts, Map<String, NodeReport> reports) {
    Set<IpAddress> addresses = served(facts.addresses(), reports.values(), facts.nodes().size());
    if (reports.isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    if (facts.nodes().size() == 1) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.ONLY_ONE_NODE,
          "There is one control-plane node; three survive the loss of one. "
              + MissingLabel.orElse(facts, "Add two nodes."));
    }
    if (facts.nodes().size() == 2) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.EVEN_NODE_COUNT,
          "There are two control-plane nodes: the address survives the loss of one, but stacked etcd"
              + " loses its quorum with either. "
              + MissingLabel.orElse(facts, "Add a third node."));
    }
    if (reports.values().stream().noneMatch(FaultTolerance::mayHoldAny)) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.NO_NODE_TO_SPARE,
          "No node can hold the address now.");
    }
    int up = reports.values().stream().mapToInt(NodeReport::backendsUp).max().orElse(0);
    long able =
        reports.values().stream()
            .filter(r -> addresses.stream().allMatch(a -> r.mayHold(a.family())))
            .count();
    String counts =
        "%d of %d nodes can hold the address and %d of %d API servers answer"
            .formatted(able, facts.nodes().size(), up, facts.backends());
    Optional<String> needed =
        reports.keySet().stream()
            .sorted()
            .filter(node -> !survive(addresses, without(node, reports)))
            .findFirst();
    if (needed.isPresent()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.NO_NODE_TO_SPARE,
          "%s; a failure of %s cannot be tolerated now: %s."
              .formatted(
                  counts,
                  needed.get(),
                  canBeHeld(addresses, without(needed.get(), reports))
                      ? "no node that could take over reaches two API servers"
                      : "no other node is ready to take over"));
    }
    if (!keepsQuorum(reports.size(), facts.nodes().size())) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.NO_NODE_TO_SPARE,
          ("%s; only %d of %d nodes %s, and no further failure can be tolerated. If the"
                      + " others are down,")
                  .formatted(
                      counts,
                      reports.size(),
                      facts.nodes().size(),
                      facts.partialFailures().isEmpty() ? "report" : "are healthy")
              + " stacked etcd would lose its quorum.");
    }
    String even =
        facts.nodes().size() % 2 == 0
            ? " "
                + MissingLabel.orElse(
                    facts,
                    "%d nodes tolerate no more etcd failures than %d; an odd number is better."
                        .formatted(facts.nodes().size(), facts.nodes().size() - 1))
            : "";
    String etcd =
        up < facts.backends()
            ? " Whether etcd survives the loss of a node is not checked here: see EtcdTopology."
            : "";
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.ANOTHER_NODE_MAY_FAIL,
        "%s.%s%s".formatted(counts, even, etcd));
  }

  /**
   * The addresses that a node runs. One that was refused cannot be lost, so it must not keep people
   * from taking a node down. Neither can one of a family that has failed on all nodes. If none is
   * left, all of them count.
   */
  private static Set<IpAddress> served(
      Collection<IpAddress> addresses, Collection<NodeReport> reports, int nodes) {
    Set<IpAddress> served =
        reports.stream()
            .flatMap(report -> report.vrrp().stream())
            .map(NodeReport.Vrrp::address)
            .filter(addresses::contains)
            .filter(address -> reports.size() < nodes || !hasFailed(address.family(), reports))
            .collect(Collectors.toSet());
    return served.isEmpty() ? Set.copyOf(addresses) : served;
  }

  private static boolean hasFailed(Family family, Collection<NodeReport> reports) {
    return reports.stream()
        .flatMap(report -> report.vrrp().stream())
        .noneMatch(vrrp -> vrrp.address().family() == family && vrrp.takesPart());
  }

  private static boolean mayHoldAny(NodeReport report) {
    return Stream.of(Family.values()).anyMatch(report::mayHold);
  }

  /**
   * Whether every address survives if only the nodes with these reports remain. Each address needs
   * a node that runs it and reaches an API server. That node must count two API servers, because
   * one of them may be on the lost node.
   */
  private static boolean survive(Set<IpAddress> addresses, Collection<NodeReport> left) {
    return canBeHeld(addresses, left.stream().filter(r -> r.backendsUp() >= 2).toList());
  }

  /** A node can hold only the addresses that its own keepalived runs. */
  private static boolean canBeHeld(Set<IpAddress> addresses, Collection<NodeReport> reports) {

    return addresses.stream()
        .allMatch(
            address ->
                reports.stream()
                    .anyMatch(r -> r.mayHold(address.family()) && r.vrrp(address).isPresent()));
  }

  private static List<NodeReport> without(String node, Map<String, NodeReport> reports) {
    return reports.entrySet().stream()
        .filter(report -> !report.getKey().equals(node))
        .map(report -> report.getValue())
        .toList();
  }

  /**
   * Whether stacked etcd keeps its quorum without one of the nodes that report. An API server
   * answers nothing without a quorum. For an external etcd, the EtcdTopology has the answer.
   */
  private static boolean keepsQuorum(int reporting, int nodes) {
    return reporting - 1 > nodes / 2;
  }
}
