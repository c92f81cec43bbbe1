package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What kube-vip cannot do, although the spec asks for it. */
final class Objections {
  private Objections() {}

  /** With a Lease for each network. {@code image}: of kube-vip. */
  static Verdict of(EndpointFacts facts, String image) {
    return Verdict.strictest(List.of(always(facts, image), leased(facts)));
  }

  /** In every mode. */
  static Verdict always(EndpointFacts facts, String image) {
    String subject = subject(facts);
    Optional<String> defect = Versions.defect(image);
    if (defect.isPresent()) {
      return new Reject(
          EndpointReason.IMAGE_NOT_ALLOWED,
          "%sthe chart's value kubeVip.image names %s, but %s. Set the tag to v1.2.1."
              .formatted(subject, image, defect.get()));
    }
    if (facts.spec().failover().preempt()) {
      return refused(
          subject
              + "spec.failover.preempt is true, but kube-vip has no priorities. Set it to false.");
    }
    for (VirtualAddress vip : facts.virtualIps()) {
      if (vip.address().family() == Family.IPV6) {
        return noIpv6(facts, vip);
      }
      if (vip.preferredNode() != null) {
        return refused(
            "%s%s.preferredNode is set, but kube-vip has no priorities. Leave it out."
                .formatted(subject, field(facts, vip)));
      }
    }
    return new Allow();
  }

  /**
   * kube-vip 1.2.1 cannot skip duplicate address detection (pkg/cluster/service.go). If that finds
   * another holder, it adds the address again without the check (pkg/arp/arp.go).
   */
  private static Verdict noIpv6(EndpointFacts facts, VirtualAddress vip) {
    String cause =
        facts.spec().routed()
            ? "Mainstay's BGP sessions carry only IPv4 routes"
            : "kube-vip 1.2.1 cannot move one without downtime: it waits for duplicate"
                + " address detection, which fails while the old holder still answers";
    return refused(
        "%s%s.address %s is an IPv6 address, but %s. Use the provider HAProxyKeepalived for it, here or in a second resource."
            .formatted(subject(facts), field(facts, vip), vip.address(), cause));
  }

  private static Verdict leased(EndpointFacts facts) {
    String subject = subject(facts);
    if (Networks.of(facts.plan(), facts.nodeConfigs()).values().stream()
        .anyMatch(network -> network >= PortSlot.NETWORKS)) {
      return refused(
          "%sspec.virtualIPs has addresses on more than %d networks. Use a second resource."
              .formatted(subject, PortSlot.NETWORKS));
    }
    for (VirtualAddress vip : facts.virtualIps()) {
      Set<String> nodes = facts.former().of(vip.address());
      if (!nodes.isEmpty() && !facts.served().contains(vip.address())) {
        return new Reject(
            EndpointReason.ADDRESS_IN_USE,
            "%s%s.address %s is on node %s already, and kube-vip would remove it there before another node has"
                    .formatted(subject, field(facts, vip), vip.address(), String.join(", ", nodes))
                + " it. Remove it manually when no client uses it, or choose the provider"
                + " HAProxyKeepalived, which takes it over without downtime.");
      }
    }
    return new Allow();
  }

  static String subject(EndpointFacts facts) {
    return "ControlPlaneEndpoint " + facts.name() + ": ";
  }

  static String field(EndpointFacts facts, VirtualAddress vip) {
    return "spec.virtualIPs[%d]".formatted(vip.index());
  }

  static Verdict refused(String message) {
    return new Reject(EndpointReason.NOT_SUPPORTED_BY_PROVIDER, message);
  }
}
