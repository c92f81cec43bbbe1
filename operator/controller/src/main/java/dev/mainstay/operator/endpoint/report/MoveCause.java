package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.PlannedMoves;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.FailoverHistory.Cause;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.endpoint.rollout.SwitchoverEnd;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out why an address moved: either the operator moved it, or something failed. Pure. */
final class MoveCause {
  /**
   * If an address moves within this time after the operator replaced keepalived on its node, or
   * began to use another provider, the operator caused the move.
   */
  private static final Duration REPLACED = Duration.ofSeconds(20);

  /**
   * Tolerance for small clock differences between replicas, and for the delay between a move and
   * its entry in the status.
   */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private MoveCause() {}

  static Cause of(
      Transition move,
      EndpointFacts facts,
      Outcome outcome,
      PlannedMoves planned,
      Provider.OfNode providers) {
    String config = facts.nodeConfigs().text(String.valueOf(move.from()));
    String program = providers.of(facts.spec(), config).cause();
    return switchover(outcome.switchover(), move)
        .or(() -> rollOut(move, planned))
        .or(() -> change(move, planned))
        .orElseGet(() -> observed(move, outcome.plan(), facts.view(), facts.now(), program));
  }

  private static Optional<Cause> rollOut(Transition move, PlannedMoves planned) {
    return Optional.ofNullable(move.from())
        .flatMap(planned::replacedAt)
        .filter(at -> isNear(at, move))
        .map(at -> new Cause(Kind.Switchover, "RollOut"));
  }

  private static Optional<Cause> change(Transition move, PlannedMoves planned) {
    return planned
        .providerChangedAt()
        .filter(at -> isNear(at, move))
        .map(at -> new Cause(Kind.Switchover, "ProviderChanged"));
  }

  private static boolean isNear(Instant at, Transition move) {
    return Duration.between(at, move.at()).abs().compareTo(REPLACED) <= 0;
  }

  /** The cause if a planned switchover moved the address; empty otherwise. */
  static Optional<Cause> switchover(@Nullable SwitchoverStatus switchover, Transition move) {
    return run(switchover)
        .filter(r -> r.to().equals(move.to()) && r.addresses().contains(move.address().toString()))
        .filter(r -> move.from() == null || r.from().contains(move.from()))
        .filter(r -> !move.at().isBefore(Instant.parse(r.startedAt()).minus(SLACK)))
        .filter(r -> !move.at().isAfter(SwitchoverEnd.at(r).plus(SLACK)))
        .map(r -> new Cause(Kind.Switchover, r.cause()));
  }

  /**
   * Whether a planned switchover explains that several nodes have an address. The old and the new
   * holder both have it while it is handed over. This does not explain the address on a third node,
   * or after the time limit of a switchover.
   */
  static boolean excuses(
      @Nullable SwitchoverStatus switchover, Map<IpAddress, Set<String>> contested, Instant now) {
    return !contested.isEmpty()
        && run(switchover)
            .filter(r -> r.endedAt() == null && !now.isAfter(SwitchoverEnd.at(r).plus(SLACK)))
            .filter(
                r ->
                    contested.entrySet().stream()
                        .allMatch(
                            e ->
                                r.addresses().contains(e.getKey().toString())
                                    && e.getValue().stream()
                                        .allMatch(n -> n.equals(r.to()) || r.from().contains(n))))
            .isPresent();
  }

  private static Optional<SwitchoverRun> run(@Nullable SwitchoverStatus switchover) {
    return Optional.ofNullable(switchover).map(SwitchoverStatus::run);
  }

  /**
   * The cause according to the old holder's own report, or that the node does not report.
   *
   * @param program first word of a cause that names the program
   */
  static Cause observed(
      Transition move, EndpointPlan plan, EndpointView view, Instant now, String program) {
    String from = move.from();
    PartialFailures broken = view.partialFailures(now);
    if (from != null && broken.contains(from)) {
      return new Cause(Kind.Failover, PartialFailures.CAUSE);
    }
    NodeObservation observation = from == null ? null : view.nodes().get(from);
    Optional<NodeReport> report =
        Optional.ofNullable(observation).filter(s -> s.failures() == 0).flatMap(s -> s.fresh(now));
    if (report.isEmpty()) {
      return new Cause(Kind.Failover, "NodeSilent");
    }
    if (report.get().excluded().contains(from)) {
      return new Cause(Kind.Failover, "NodeExcluded");
    }
    String state = report.get().vrrp(move.address()).map(NodeReport.Vrrp::state).orElse("None");
    if (state.equals(NodeReport.Vrrp.WITHDRAWN)) {
      return new Cause(Kind.Switchover, "Cordoned");
    }
    // A standby that hears nothing takes the address from a healthy holder.
    if (broken.contains(move.to()) && report.get().mayHold(move.address().family())) {
      return new Cause(Kind.Failover, PartialFailures.CAUSE);
    }
    if (state.equals("BACKUP")
        && report.get().mayHold(move.address().family())
        && preempts(move, plan)) {
      return new Cause(Kind.Switchover, "Preempted");
    }
    return new Cause(
        Kind.Failover,
        switch (state) {
          case "FAULT" ->
              lostSource(report.get(), move, plan) ? "NodeAddressLost" : "LoadBalancersFailed";
          case "BACKUP", "MASTER" -> program + "Interrupted";
          case "NO_BGP_SESSION" -> "BgpSessionLost";
          default -> program + "Stopped";
        });
  }

  /** Whether the node lacks the IPv6 address from which it sends VRRP. */
  private static boolean lostSource(NodeReport report, Transition move, EndpointPlan plan) {
    return move.address().family() == Family.IPV6
        && candidates(move, plan)
            .filter(c -> c.node().equals(move.from()))
            .anyMatch(c -> report.interfaces().stream().noneMatch(nic -> hasSource(nic, c)));
  }

  private static boolean hasSource(NodeReport.Nic nic, Candidate candidate) {
    return nic.name().equals(candidate.iface())
        && nic.addresses().stream().anyMatch(own -> own.address().equals(candidate.source()));
  }

  private static Stream<Candidate> candidates(Transition move, EndpointPlan plan) {
    return plan.instances().stream()
        .filter(i -> i.address().equals(move.address()))
        .flatMap(i -> i.candidates().stream());
  }

  private static boolean preempts(Transition move, EndpointPlan plan) {
    if (!plan.spec().failover().preempt()) {
      return false;
    }
    List<String> falling = candidates(move, plan).map(Candidate::node).toList();
    int to = falling.indexOf(move.to());
    return to >= 0 && to < falling.indexOf(move.from());
  }
}
