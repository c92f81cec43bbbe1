package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Warnings;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the firewall rule that the agents need to find partial failures. Pure. */
final class BlockedHandshakes {
  private BlockedHandshakes() {}

  /**
   * Only a warning, because clients are served and a failover works.
   *
   * @param reports of the nodes without a partial failure
   */
  static Optional<Warning> check(Collection<NodeReport> reports, int port) {
    Set<IpAddress> blocked =
        reports.stream()
            .flatMap(report -> report.blockedPeers().stream())
            .collect(Collectors.toSet());
    String addresses =
        reports.stream()
            .filter(report -> report.listening().contains(port))
            .flatMap(report -> report.interfaces().stream())
            .flatMap(nic -> nic.addresses().stream())
            .map(IpPrefix::address)
            .filter(blocked::contains)
            .sorted()
            .map(IpAddress::toString)
            .collect(Collectors.joining(", "));
    return addresses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Warnings.of(
                EndpointReason.HANDSHAKES_BLOCKED,
                addresses,
                ("Partial failures may go unnoticed, because the agents' handshakes are blocked."
                        + " Allow TCP port %d from the control-plane nodes to %s: docs/ports.md.")
                    .formatted(port, addresses)));
  }
}
