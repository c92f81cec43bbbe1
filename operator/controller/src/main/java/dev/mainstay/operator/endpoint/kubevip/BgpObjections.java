package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.endpoint.kubevip.Objections.field;
import static dev.mainstay.operator.endpoint.kubevip.Objections.refused;
import static dev.mainstay.operator.endpoint.kubevip.Objections.subject;

import dev.mainstay.api.v1alpha1.KubeVip.Bgp;
import dev.mainstay.api.v1alpha1.KubeVip.Peer;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.Other;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What kube-vip cannot do with BGP, although the spec asks for it. */
final class BgpObjections {
  private BgpObjections() {}

  /** {@code image}: of kube-vip. */
  static Verdict of(EndpointFacts facts, String image, Bgp bgp) {
    return Verdict.strictest(
        List.of(
            Objections.always(facts, image), peersAreOurs(facts, bgp), addressesAreOutside(facts)));
  }

  /** A router accepts only one session from each node. */
  private static Verdict peersAreOurs(EndpointFacts facts, Bgp bgp) {
    Set<String> peers = bgp.peers().stream().map(Peer::address).collect(Collectors.toSet());
    for (Other other : facts.cluster().older()) {
      Bgp theirs = other.spec().kubeVip().bgp();
      if (!other.spec().routed() || theirs == null) {
        continue;
      }
      Optional<String> shared =
          theirs.peers().stream().map(Peer::address).filter(peers::contains).findFirst();
      if (shared.isPresent()) {
        return refused(
            "%sspec.kubeVip.bgp.peers names %s, as ControlPlaneEndpoint %s does, but a router accepts only"
                    .formatted(subject(facts), shared.get(), other.name())
                + " one session from a node. Add the virtual IPs to %s instead."
                    .formatted(other.name()));
      }
    }
    return new Allow();
  }

  private static Verdict addressesAreOutside(EndpointFacts facts) {
    for (VirtualAddress vip : facts.virtualIps()) {
      if (vip.iface() != null) {
        return refused(
            "%s%s.interface is set, but with BGP the address is on the loopback interface. Leave it out."
                .formatted(subject(facts), field(facts, vip)));
      }
      Optional<IpPrefix> subnet =
          facts.nodeFacts().stream()
              .flatMap(NodeFacts::interfaces)
              .flatMap(nic -> nic.addresses().stream())
              .filter(cidr -> !cidr.isHost() && cidr.contains(vip.address()))
              .findFirst();
      if (subnet.isPresent()) {
        return refused(
            "%s%s.address %s is in a subnet of the nodes (%s), whose hosts would not ask the router for it."
                    .formatted(subject(facts), field(facts, vip), vip.address(), subnet.get())
                + " Choose an address outside of it.");
      }
    }
    return new Allow();
  }
}
