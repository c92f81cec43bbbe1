package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.status.Warnings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that give the warnings of a ControlPlaneEndpoint. Pure. */
final class EndpointWarnings {
  private EndpointWarnings() {}

  static List<Warning> of(EndpointFacts facts, EndpointPlan plan) {
    return Warnings.listed(
        Stream.concat(
            Stream.of(
                    LostAddresses.check(facts, plan),
                    BlockedHandshakes.check(facts.healthyReports().values(), plan.port()),
                    UnreadTrackFiles.check(facts.reports()))
                .flatMap(Optional::stream),
            IgnoredSettings.of(facts.spec(), facts.nodes().keySet()).stream()));
  }
}
