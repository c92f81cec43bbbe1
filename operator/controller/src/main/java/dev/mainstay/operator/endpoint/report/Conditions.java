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

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.HolderViews;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.TokenAnswer;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a ControlPlaneEndpoint. Every reconcile sets all of them. */
final class Conditions {
  private static final List<Check> CHECKS =
      List.of(
          new Check(AVAILABLE, Conditions::available),
          new Check(FAULT_TOLERANT, in -> faultTolerant(in.facts())),
          new Check(
              HOLDER_UNIQUE, in -> holderUnique(in.facts(), in.outcome().plan(), in.doubts())),
          new Check(
              BACKENDS_HEALTHY,
              in -> BackendHealth.of(in.facts(), in.outcome().plan(), in.doubts().forbidden())),
          new Check(COMPONENTS_HEALTHY, in -> in.facts().findings().components().line()),
          new Check(
              TOKENS_ACCEPTED,
              in -> in.facts().findings().tokens().orElse(TokenAnswer.NOT_COMPARED),
              facts -> facts.findings().tokens().isPresent()),
          new Check(CONFIGURATION_APPLIED, in -> configurationApplied(in.facts(), in.outcome())),
          new Check(COLD_START_SAFE, in -> ColdStart.of(in.facts())),
          new Check(
              CERTIFICATE_COVERS_ENDPOINT,
              in -> certificateCoverage(in.facts()),
              facts -> !facts.findings().certificates().isEmpty()),
          new Check(
              CERTIFICATES_VALID,
              in -> certificatesValid(in.facts()),
              facts -> !facts.findings().dates().pending()),
          new Check(CLUSTER_USES_ENDPOINT, in -> clusterUse(in.facts(), in.outcome().plan())),
          new Check(SERVICE_USES_ENDPOINT, in -> in.outcome().service().line()),
          new Check(PAUSED, in -> paused(in.facts())));

  /** The resource always has each of them. The CRD of the last release allows no more than 16. */
  static final List<ConditionType> TYPES =
      Stream.concat(Stream.of(READY, RECONCILING, STALLED), CHECKS.stream().map(Check::type))
          .toList();

  /**
   * How one condition is found. {@link Progress} has the three that sum these up.
   *
   * @param observed false while a new leader has not looked yet, so that the last result stays
   */
  private record Check(
      ConditionType type,
      Function<Input, ConditionResult> result,
      Predicate<EndpointFacts> observed) {
    Check(ConditionType type, Function<Input, ConditionResult> result) {
      this(type, result, _ -> true);
    }
  }

  private record Input(EndpointFacts facts, Outcome outcome, Doubts doubts) {}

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

  static void put(ConditionSet set, EndpointFacts facts, Outcome outcome, Doubts doubts) {
    var input = new Input(facts, outcome, doubts);
    Map<ConditionType, ConditionResult> results = new EnumMap<>(ConditionType.class);
    for (Check check : CHECKS) {
      if (check.observed().test(facts) || !set.knows(check.type())) {
        results.put(check.type(), check.result().apply(input));
      }
    }
    results.forEach(set::put);
    Progress.put(set, facts, outcome.pending(), Progress.Others.of(results));
  }

  private static ConditionResult available(Input in) {
    EndpointFacts facts = in.facts();
    EndpointPlan plan = in.outcome().plan();
    ConditionResult answering =
        facts.spec().routed() ? Announcement.available(facts) : answering(facts, plan, in.doubts());
    ConditionResult open =
        answering.status() == ConditionStatus.TRUE
            ? ClientPorts.of(
                answering.message(),
                plan.instances().stream().map(VrrpPlan.Instance::address).toList(),
                facts.holders().ports(),
                was(facts, AVAILABLE))
            : answering;
    ConditionResult available = limits(facts).available(open);
    return available.status() == ConditionStatus.TRUE
        ? available
        : BrokenNodes.mention(available, facts.partialFailures());
  }

  private static ConditionResult faultTolerant(EndpointFacts facts) {
    ConditionResult tolerant = FaultTolerance.of(facts, was(facts, FAULT_TOLERANT));
    return limits(facts)
        .faultTolerant(
            tolerant.status() == ConditionStatus.TRUE
                ? BrokenNodes.mention(tolerant, facts.partialFailures())
                : BrokenNodes.fail(tolerant, facts.partialFailures()));
  }

  private static ConnectionLimits limits(EndpointFacts facts) {
    return new ConnectionLimits(facts.reports(), facts.spec().loadBalancer().maxConnections());
  }

  private static ConditionResult certificateCoverage(EndpointFacts facts) {
    return CertificateCoverage.of(
        facts.addresses(),
        facts.nodes().keySet(),
        facts.findings().certificates(),
        facts.cluster().layout());
  }

  private static ConditionResult certificatesValid(EndpointFacts facts) {
    return new CertificateReport(facts.findings().dates(), facts.cluster().layout(), facts.now())
        .line();
  }

  private static ConditionResult clusterUse(EndpointFacts facts, EndpointPlan plan) {
    return ClusterUse.of(
        facts.addresses(),
        plan.port(),
        facts.cluster().apiPort(),
        facts.cluster().servers(),
        facts.findings().resolved());
  }

  private static ConditionResult answering(EndpointFacts facts, EndpointPlan plan, Doubts doubts) {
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
    if (facts.spec().routed()) {
      return Announcement.everywhere(facts);
    }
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
