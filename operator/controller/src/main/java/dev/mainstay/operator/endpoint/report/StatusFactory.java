package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.NodeStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Ports;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Role;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.VirtualIPStatus;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.HolderViews;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.endpoint.report.Conditions.Doubts;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.Timestamps;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the status of a ControlPlaneEndpoint from a snapshot and its outcome. Pure. */
final class StatusFactory {
  /** Limit of the schema. If the list was longer, the API server would refuse the whole status. */
  private static final int MAX_NODES = 64;

  private StatusFactory() {}

  static ControlPlaneEndpointStatus status(
      EndpointFacts facts, Outcome outcome, Doubts doubts, @Nullable FailoverStatus failover) {
    EndpointPlan plan = outcome.plan();
    Map<IpAddress, HolderViews> holders = new HashMap<>();
    facts.holders().views().forEach(view -> holders.put(view.address(), view));
    List<VirtualIPStatus> addresses =
        plan.instances().stream()
            .map(
                i ->
                    facts.spec().routed()
                        ? announced(facts, i)
                        : address(facts, plan, i, Objects.requireNonNull(holders.get(i.address()))))
            .toList();
    ControlPlaneEndpointStatus before = facts.status();
    var conditions =
        new ConditionSet(
            before == null || before.conditions() == null ? List.of() : before.conditions(),
            facts.generation(),
            Clock.fixed(facts.now(), ZoneOffset.UTC));
    List<Warning> warnings = EndpointWarnings.of(facts, plan);
    Conditions.put(conditions, facts, outcome, doubts);
    var slot = new PortSlot(plan.slot());
    IpAddress first = plan.instances().isEmpty() ? null : plan.instances().getFirst().address();
    return new ControlPlaneEndpointStatus(
        facts.generation(),
        first == null ? null : "https://" + first.withPort(plan.port()),
        addresses.isEmpty() ? null : holder(addresses.getFirst()),
        facts.readyNodes() + "/" + facts.nodes().size(),
        facts.backendsUp() + "/" + facts.backends(),
        addresses,
        nodes(facts),
        new Ports(slot.answerPort(), slot.statusPort()),
        failover,
        outcome.switchover(),
        conditions.toList(),
        null,
        warnings);
  }

  private static @Nullable String holder(VirtualIPStatus address) {
    List<String> announcedBy = address.announcedBy();
    return announcedBy == null ? address.holder() : announcedBy.size() + " nodes";
  }

  /** An address that every node should announce by BGP. */
  private static VirtualIPStatus announced(EndpointFacts facts, VrrpPlan.Instance instance) {
    return new VirtualIPStatus(
        instance.address().toString(),
        SpecValues.LOOPBACK,
        null,
        null,
        null,
        null,
        candidates(instance),
        facts.announcing().getOrDefault(instance.address(), Set.of()).stream()
            .limit(MAX_NODES)
            .toList());
  }

  private static List<Candidate> candidates(VrrpPlan.Instance instance) {
    return instance.candidates().stream()
        .map(c -> new Candidate(c.node(), c.priority()))
        .sorted(Comparator.comparing(Candidate::node))
        .limit(MAX_NODES)
        .toList();
  }

  private static VirtualIPStatus address(
      EndpointFacts facts, EndpointPlan plan, VrrpPlan.Instance instance, HolderViews views) {
    Optional<String> holder = views.holder();
    Allocation.Instance allocated = plan.allocation().instances().get(instance.address());
    return new VirtualIPStatus(
        instance.address().toString(),
        holder
            .map(h -> allocated == null ? null : allocated.seats().get(h))
            .map(Allocation.VrrpMember::iface)
            .orElse(null),
        holder.orElse(null),
        holder.map(h -> since(facts, instance.address(), h)).orElse(null),
        holder.map(views::observedBy).orElse(null),
        instance.routerId(),
        candidates(instance),
        null);
  }

  /**
   * When the holder took the address. The time in the status is kept while the holder stays the
   * same; otherwise this is the time of the snapshot.
   */
  private static String since(EndpointFacts facts, IpAddress address, String holder) {
    return Optional.ofNullable(facts.status()).map(ControlPlaneEndpointStatus::virtualIPs).stream()
        .flatMap(List::stream)
        .filter(v -> v.address().equals(address.toString()) && holder.equals(v.holder()))
        .map(VirtualIPStatus::since)
        .findFirst()
        .orElse(Timestamps.format(facts.now()));
  }

  private static List<NodeStatus> nodes(EndpointFacts facts) {
    CertificateDates dates = facts.findings().dates();
    PartialFailures broken = facts.partialFailures();
    Set<String> holders = facts.holders().nodes();
    List<NodeStatus> result = new ArrayList<>();
    facts.nodeAddresses().entrySet().stream()
        .limit(MAX_NODES)
        .forEach(
            n -> {
              NodeObservation observation = facts.view().nodes().get(n.getKey());
              Optional<NodeReport> report =
                  Optional.ofNullable(observation).flatMap(s -> s.fresh(facts.now()));
              boolean fault = broken.contains(n.getKey()) && !holders.contains(n.getKey());
              result.add(
                  new NodeStatus(
                      n.getKey(),
                      n.getValue().map(IpAddress::toString).orElse(null),
                      report.map(r -> fault ? Role.Fault : role(r)).orElse(Role.Unknown),
                      report.map(r -> r.healthyLoadBalancers() + "/2").orElse(null),
                      report.map(NodeReport::backendsUp).orElse(null),
                      report.map(NodeReport::config).map(NodeReport.Config::hash).orElse(null),
                      report.isPresent() || observation == null || observation.seen() == null
                          ? null
                          : Timestamps.format(observation.seen()),
                      dates.notAfter(n.getKey()).map(Instant::toString).orElse(null),
                      broken.evidence().get(n.getKey())));
            });
    return result;
  }

  private static Role role(NodeReport report) {
    List<String> states = report.vrrp().stream().map(NodeReport.Vrrp::state).toList();
    if (states.contains("MASTER")) {
      return Role.Holder;
    }
    if (states.contains("FAULT") || states.contains("NO_BGP_SESSION")) {
      return Role.Fault;
    }
    return report.vrrp().stream().anyMatch(NodeReport.Vrrp::takesPart) ? Role.Backup : Role.Stopped;
  }
}
