package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.status.ConditionType.AVAILABLE;
import static dev.mainstay.operator.status.ConditionType.BACKENDS_HEALTHY;
import static dev.mainstay.operator.status.ConditionType.CERTIFICATES_VALID;
import static dev.mainstay.operator.status.ConditionType.CERTIFICATE_COVERS_ENDPOINT;
import static dev.mainstay.operator.status.ConditionType.CLUSTER_USES_ENDPOINT;
import static dev.mainstay.operator.status.ConditionType.COLD_START_SAFE;
import static dev.mainstay.operator.status.ConditionType.COMPONENTS_HEALTHY;
import static dev.mainstay.operator.status.ConditionType.CONFIGURATION_APPLIED;
import static dev.mainstay.operator.status.ConditionType.FAULT_TOLERANT;
import static dev.mainstay.operator.status.ConditionType.HOLDER_UNIQUE;
import static dev.mainstay.operator.status.ConditionType.PAUSED;
import static dev.mainstay.operator.status.ConditionType.READY;
import static dev.mainstay.operator.status.ConditionType.RECONCILING;
import static dev.mainstay.operator.status.ConditionType.SERVICE_USES_ENDPOINT;
import static dev.mainstay.operator.status.ConditionType.STALLED;
import static dev.mainstay.operator.status.ConditionType.TOKENS_ACCEPTED;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.HolderViews;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.TokenAnswer;
import dev.mainstay.operator.status.Warnings;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The conditions of a ControlPlaneEndpoint. Every reconcile sets all of them. */
final class Conditions {
  /** All conditions. The resource always has each of them. Released CRDs allow no more than 16. */
  static final List<ConditionType> TYPES =
      List.of(
          READY,
          RECONCILING,
          STALLED,
          AVAILABLE,
          FAULT_TOLERANT,
          HOLDER_UNIQUE,
          BACKENDS_HEALTHY,
          COMPONENTS_HEALTHY,
          TOKENS_ACCEPTED,
          CONFIGURATION_APPLIED,
          COLD_START_SAFE,
          CERTIFICATE_COVERS_ENDPOINT,
          CERTIFICATES_VALID,
          CLUSTER_USES_ENDPOINT,
          SERVICE_USES_ENDPOINT,
          PAUSED);

  private Conditions() {}

  /**
   * Durations of problems that also occur during an ordinary move or restart. Zero if the problem
   * does not exist.
   *
   * @param holder time for which it has been uncertain that one node holds each address
   * @param unanswered time for which an address has not answered this replica
   * @param oneSided time for which an address has answered only on its own holder
   * @param forbidden time for which an API server has answered its health check with 403
   */
  record Doubts(Duration holder, Duration unanswered, Duration oneSided, Duration forbidden) {}

  static void put(
      ConditionSet set,
      EndpointFacts facts,
      Outcome outcome,
      Doubts doubts,
      List<Warning> warnings) {
    EndpointPlan plan = outcome.plan();
    // Released messages end with these warnings. A new one is only listed.
    String lost = Warnings.suffix(warnings, EndpointReason.SOURCE_ADDRESS_LOST);
    String blocked = Warnings.suffix(warnings, EndpointReason.HANDSHAKES_BLOCKED);
    String unread = Warnings.suffix(warnings, EndpointReason.TRACK_FILES_UNREAD);
    boolean routed = facts.spec().routed();
    ConditionResult answering =
        routed ? Announcement.available(facts) : available(facts, plan, doubts);
    ConditionResult available =
        answering.status() == ConditionStatus.TRUE
            ? ClientPorts.of(
                answering.message(),
                plan.instances().stream().map(VrrpPlan.Instance::address).toList(),
                facts.holders().ports(),
                was(facts, AVAILABLE))
            : answering.append(lost);
    var limits =
        new ConnectionLimits(facts.reports(), facts.spec().loadBalancer().maxConnections());
    available = limits.available(available);
    PartialFailures broken = facts.partialFailures();
    put(
        set,
        AVAILABLE,
        available.status() == ConditionStatus.TRUE
            ? available
            : BrokenNodes.mention(available, broken));
    ConditionResult tolerant = FaultTolerance.of(facts, was(facts, FAULT_TOLERANT)).append(lost);
    tolerant =
        tolerant.status() == ConditionStatus.TRUE
            ? BrokenNodes.mention(tolerant, broken)
            : BrokenNodes.fail(tolerant, broken);
    put(set, FAULT_TOLERANT, limits.faultTolerant(tolerant.append(blocked)).append(unread));
    ConditionResult unique =
        routed ? Announcement.everywhere(facts) : holderUnique(facts, plan, doubts);
    put(set, HOLDER_UNIQUE, unique);
    put(set, BACKENDS_HEALTHY, BackendHealth.of(facts, plan, doubts.forbidden()));
    put(set, COMPONENTS_HEALTHY, facts.findings().components().line());
    ConditionResult applied = configurationApplied(facts, outcome);
    put(set, CONFIGURATION_APPLIED, applied);
    ConditionResult coldStart = ColdStart.of(facts);
    put(set, COLD_START_SAFE, coldStart);
    // A new leader has seen no certificate yet. What the last leader saw stays until it has.
    if (!facts.findings().certificates().isEmpty() || !set.knows(CERTIFICATE_COVERS_ENDPOINT)) {
      put(
          set,
          CERTIFICATE_COVERS_ENDPOINT,
          CertificateCoverage.of(
              facts.addresses(),
              facts.nodes().keySet(),
              facts.findings().certificates(),
              facts.cluster().layout()));
    }
    Optional<ConditionResult> tokens = facts.findings().tokens();
    if (tokens.isPresent() || !set.knows(TOKENS_ACCEPTED)) {
      put(set, TOKENS_ACCEPTED, tokens.orElse(TokenAnswer.NOT_COMPARED));
    }
    CertificateDates dates = facts.findings().dates();
    if (!dates.pending() || !set.knows(CERTIFICATES_VALID)) {
      put(
          set,
          CERTIFICATES_VALID,
          new CertificateReport(dates, facts.cluster().layout(), facts.now()).line());
    }
    put(
        set,
        CLUSTER_USES_ENDPOINT,
        ClusterUse.of(
            facts.addresses(),
            plan.port(),
            facts.cluster().apiPort(),
            facts.cluster().servers(),
            facts.findings().resolved()));
    put(set, SERVICE_USES_ENDPOINT, outcome.service().line());
    put(set, PAUSED, paused(facts));
    Progress.put(
        set, facts, outcome.pending(), new Progress.Others(available, unique, applied, coldStart));
  }

  private static void put(ConditionSet set, ConditionType type, ConditionResult line) {
    set.put(type, line.status(), line.reason(), line.message());
  }

  private static ConditionResult available(EndpointFacts facts, EndpointPlan plan, Doubts doubts) {
    Map<IpAddress, AddressView> answers = facts.holders().answers();
    // A replica on a node without IPv6 relies on what the others see of these addresses.
    List<HolderViews> unprobed =
        facts.holders().views().stream()
            .filter(v -> v.address().family() == Family.IPV6 && !answers.containsKey(v.address()))
            .toList();
    if (plan.instances().isEmpty()
        || (answers.isEmpty() && unprobed.stream().allMatch(v -> v.network().isEmpty()))) {
      return ConditionResult.unknown("No virtual IP has been probed yet.");
    }
    boolean was = was(facts, AVAILABLE);
    List<IpAddress> silent =
        answers.entrySet().stream()
            .filter(a -> !a.getValue().answering())
            .filter(a -> !was || lasts(plan, silence(a.getValue(), facts.now(), doubts)))
            .map(a -> a.getKey())
            .collect(Collectors.toCollection(ArrayList::new));
    if (!was || lasts(plan, doubts.holder())) {
      unprobed.stream().filter(v -> v.holder().isEmpty()).forEach(v -> silent.add(v.address()));
    }
    if (!silent.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.NO_ANSWER,
          "Virtual IP %s does not answer.".formatted(IpAddress.join(", ", silent)));
    }
    Map<IpAddress, Set<String>> oneSided = facts.holders().oneSided();
    return oneSided.isEmpty() || (was && !lasts(plan, doubts.oneSided()))
        ? new ConditionResult(
            ConditionStatus.TRUE, EndpointReason.ANSWERING, "Every virtual IP answers.")
        : new ConditionResult(ConditionStatus.FALSE, EndpointReason.NO_ANSWER, text(oneSided));
  }

  private static String text(Map<IpAddress, Set<String>> oneSided) {
    return oneSided.entrySet().stream()
        .map(
            e ->
                "Virtual IP %s answers on its holder, but not from %s."
                    .formatted(e.getKey(), String.join(", ", e.getValue())))
        .collect(
            Collectors.joining(" ", "", " Run ip neigh on those nodes, and check the switch."));
  }

  /**
   * While an address moves, the sources disagree, and for a second or two the address does not
   * answer. The failover history records that. A condition that was true changes only if the
   * problem lasts longer.
   */
  private static boolean lasts(EndpointPlan plan, Duration time) {
    return time.compareTo(plan.timing().conditionDelay()) >= 0;
  }

  /**
   * A replica that has never had an answer, as after a power loss, knows no start of the outage. If
   * the clock was set back, the start may be in the future; the absolute difference counts.
   */
  private static Duration silence(AddressView address, Instant now, Doubts doubts) {
    Instant start = address.downSince();
    return start == null ? doubts.unanswered() : Duration.between(start, now).abs();
  }

  /** Whether this condition was true in the status as it was read. */
  private static boolean was(EndpointFacts facts, ConditionType type) {
    return Optional.ofNullable(facts.status()).map(s -> s.conditions()).stream()
        .flatMap(List::stream)
        .anyMatch(c -> c.type().equals(type.text()) && c.status().equals("True"));
  }

  private static ConditionResult holderUnique(
      EndpointFacts facts, EndpointPlan plan, Doubts doubts) {
    if (plan.instances().isEmpty() || facts.reports().isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    Optional<ConditionResult> doubt =
        facts
            .holders()
            .doubt()
            .filter(d -> !was(facts, HOLDER_UNIQUE) || lasts(plan, doubts.holder()));
    return SecondMachines.found(facts).or(() -> doubt).orElseGet(() -> SecondMachines.none(facts));
  }

  /**
   * While a step is pending, its description is the message. Otherwise the configuration hashes
   * that the nodes report decide.
   */
  private static ConditionResult configurationApplied(EndpointFacts facts, Outcome outcome) {
    return outcome.step() instanceof RolloutStep.Done
        ? AppliedConfiguration.of(outcome.rendering(), facts.nodes().keySet(), facts.reports())
        : new ConditionResult(
            ConditionStatus.FALSE, EndpointReason.OUTDATED, outcome.step().description());
  }

  private static ConditionResult paused(EndpointFacts facts) {
    return facts.spec().paused()
        ? new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.PAUSED_BY_USER,
            "spec.paused is true: the operator does not change the data plane. Failover"
                + " still works.")
        : new ConditionResult(
            ConditionStatus.FALSE, EndpointReason.NOT_PAUSED, "spec.paused is false.");
  }
}
