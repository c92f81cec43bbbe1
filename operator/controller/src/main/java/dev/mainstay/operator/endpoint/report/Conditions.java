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
      EndpointFacts snapshot,
      Outcome outcome,
      Doubts doubts,
      List<Warning> warnings) {
    EndpointPlan plan = outcome.plan();
    // Released messages end with these warnings. A new one is only listed.
    String lost = Warnings.suffix(warnings, EndpointReason.SOURCE_ADDRESS_LOST);
    String blocked = Warnings.suffix(warnings, EndpointReason.HANDSHAKES_BLOCKED);
    String unread = Warnings.suffix(warnings, EndpointReason.TRACK_FILES_UNREAD);
    boolean routed = snapshot.spec().routed();
    ConditionResult answering =
        routed ? Announcement.available(snapshot) : available(snapshot, plan, doubts);
    ConditionResult available =
        answering.truth() == ConditionStatus.TRUE
            ? ClientPorts.of(
                answering.message(),
                plan.instances().stream().map(VrrpPlan.Instance::address).toList(),
                snapshot.holders().ports(),
                was(snapshot, AVAILABLE))
            : answering.append(lost);
    var limits =
        new ConnectionLimits(snapshot.reports(), snapshot.spec().loadBalancer().maxConnections());
    available = limits.available(available);
    PartialFailures broken = snapshot.partialFailures();
    put(
        set,
        AVAILABLE,
        available.truth() == ConditionStatus.TRUE
            ? available
            : BrokenNodes.mention(available, broken));
    ConditionResult tolerant =
        FaultTolerance.of(snapshot, was(snapshot, FAULT_TOLERANT)).append(lost);
    tolerant =
        tolerant.truth() == ConditionStatus.TRUE
            ? BrokenNodes.mention(tolerant, broken)
            : BrokenNodes.fail(tolerant, broken);
    put(set, FAULT_TOLERANT, limits.faultTolerant(tolerant.append(blocked)).append(unread));
    ConditionResult unique =
        routed ? Announcement.everywhere(snapshot) : holderUnique(snapshot, plan, doubts);
    put(set, HOLDER_UNIQUE, unique);
    put(set, BACKENDS_HEALTHY, BackendHealth.of(snapshot, plan, doubts.forbidden()));
    put(set, COMPONENTS_HEALTHY, snapshot.findings().components().line());
    ConditionResult applied = configurationApplied(snapshot, outcome);
    put(set, CONFIGURATION_APPLIED, applied);
    ConditionResult coldStart = ColdStart.of(snapshot);
    put(set, COLD_START_SAFE, coldStart);
    // A new leader has seen no certificate yet. What the last leader saw stays until it has.
    if (!snapshot.findings().certificates().isEmpty() || !set.knows(CERTIFICATE_COVERS_ENDPOINT)) {
      put(
          set,
          CERTIFICATE_COVERS_ENDPOINT,
          CertificateCoverage.of(
              snapshot.addresses(),
              snapshot.nodes().keySet(),
              snapshot.findings().certificates(),
              snapshot.cluster().layout()));
    }
    Optional<ConditionResult> tokens = snapshot.findings().tokens();
    if (tokens.isPresent() || !set.knows(TOKENS_ACCEPTED)) {
      put(set, TOKENS_ACCEPTED, tokens.orElse(TokenAnswer.NOT_COMPARED));
    }
    CertificateDates dates = snapshot.findings().dates();
    if (!dates.pending() || !set.knows(CERTIFICATES_VALID)) {
      put(
          set,
          CERTIFICATES_VALID,
          new CertificateReport(dates, snapshot.cluster().layout(), snapshot.now()).line());
    }
    put(
        set,
        CLUSTER_USES_ENDPOINT,
        ClusterUse.of(
            snapshot.addresses(),
            plan.port(),
            snapshot.cluster().apiPort(),
            snapshot.cluster().servers(),
            snapshot.findings().resolved()));
    put(set, SERVICE_USES_ENDPOINT, outcome.service().line());
    put(set, PAUSED, paused(snapshot));
    Progress.put(
        set,
        snapshot,
        outcome.pending(),
        new Progress.Others(available, unique, applied, coldStart));
  }

  private static void put(ConditionSet set, ConditionType type, ConditionResult line) {
    set.put(type, line.truth(), line.reason(), line.message());
  }

  private static ConditionResult available(
      EndpointFacts snapshot, EndpointPlan plan, Doubts doubts) {
    Map<IpAddress, AddressView> answers = snapshot.holders().answers();
    // A replica on a node without IPv6 relies on what the others see of these addresses.
    List<HolderViews> unprobed =
        snapshot.holders().views().stream()
            .filter(v -> v.address().family() == Family.IPV6 && !answers.containsKey(v.address()))
            .toList();
    if (plan.instances().isEmpty()
        || (answers.isEmpty() && unprobed.stream().allMatch(v -> v.network().isEmpty()))) {
      return ConditionResult.unknown("No virtual IP has been probed yet.");
    }
    boolean was = was(snapshot, AVAILABLE);
    List<IpAddress> silent =
        answers.entrySet().stream()
            .filter(a -> !a.getValue().answering())
            .filter(a -> !was || lasts(plan, silence(a.getValue(), snapshot.now(), doubts)))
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
    Map<IpAddress, Set<String>> oneSided = snapshot.holders().oneSided();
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
  private static boolean was(EndpointFacts snapshot, ConditionType type) {
    return Optional.ofNullable(snapshot.status()).map(s -> s.conditions()).stream()
        .flatMap(List::stream)
        .anyMatch(c -> c.type().equals(type.text()) && c.status().equals("True"));
  }

  private static ConditionResult holderUnique(
      EndpointFacts snapshot, EndpointPlan plan, Doubts doubts) {
    if (plan.instances().isEmpty() || snapshot.reports().isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    Optional<ConditionResult> doubt =
        snapshot
            .holders()
            .doubt()
            .filter(d -> !was(snapshot, HOLDER_UNIQUE) || lasts(plan, doubts.holder()));
    return SecondMachines.found(snapshot)
        .or(() -> doubt)
        .orElseGet(() -> SecondMachines.none(snapshot));
  }

  /**
   * While a step is pending, its description is the message. Otherwise the configuration hashes
   * that the nodes report decide.
   */
  private static ConditionResult configurationApplied(EndpointFacts snapshot, Outcome outcome) {
    return outcome.step() instanceof RolloutStep.Done
        ? AppliedConfiguration.of(
            outcome.rendering(), snapshot.nodes().keySet(), snapshot.reports())
        : new ConditionResult(
            ConditionStatus.FALSE, EndpointReason.OUTDATED, outcome.step().description());
  }

  private static ConditionResult paused(EndpointFacts snapshot) {
    return snapshot.spec().paused()
        ? new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.PAUSED_BY_USER,
            "spec.paused is true: the operator does not change the data plane. Failover"
                + " still works.")
        : new ConditionResult(
            ConditionStatus.FALSE, EndpointReason.NOT_PAUSED, "spec.paused is false.");
  }
}
