package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Connectivity;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.Ipv6Advice;
import dev.mainstay.operator.status.Line;
import java.util.List;

/** Names the nodes that have lost the IPv6 address from which they send VRRP. Pure. */
final class LostAddresses {

  private LostAddresses() {}

  /** The same condition, with the cause and the remedy if there are such nodes. */
  static Line explain(Line line, Snapshot snapshot, EndpointPlan plan) {
    Connectivity links = Connectivity.of(snapshot, plan);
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
        ? line
        : new Line(
            line.truth(),
            line.reason(),
            "%s Node %s, and can hold no IPv6 virtual IP there. %s. A duplicate address does not count."
                .formatted(line.message(), String.join("; node ", lost), Ipv6Advice.LOST));
  }
}
