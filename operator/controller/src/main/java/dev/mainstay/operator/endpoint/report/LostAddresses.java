package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Connectivity;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.Ipv6Advice;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Warnings;
import java.util.List;
import java.util.Optional;

/** Names the nodes that have lost the IPv6 address from which they send VRRP. Pure. */
final class LostAddresses {

  private LostAddresses() {}

  static Optional<Warning> check(EndpointFacts facts, EndpointPlan plan) {
    Connectivity links = Connectivity.of(facts, plan);
    List<String> lost =
        plan.instances().stream()
            .filter(instance -> instance.address().family() == Family.IPV6)
            .flatMap(
                instance ->
                    instance.candidates().stream()
                        .filter(c -> links.isOffline(c.node(), instance.address())))
            .map(c -> "%s lacks %s on %s".formatted(c.node(), c.source(), c.iface()))
            .distinct()
            .sorted()
            .toList();
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Warnings.of(
                EndpointReason.SOURCE_ADDRESS_LOST,
                String.join("; ", lost),
                "Node %s, and can hold no IPv6 virtual IP there. %s. A duplicate address does not count."
                    .formatted(String.join("; node ", lost), Ipv6Advice.LOST)));
  }
}
