package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.observe.AddressProbe;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Hold;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.rollout.Adoption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks with the network and the kubelets whether the virtual IPs may be used. Pure. */
public final class AddressConflicts {
  private AddressConflicts() {}

  /**
   * A kubelet without --node-ip takes any address of its interfaces for its own, also the virtual
   * IP. The node's backend and VRRP source would then be the virtual IP itself.
   */
  public static Verdict noKubeletTookOurs(Snapshot seen) {
    for (IpAddress address : seen.addresses()) {
      List<String> nodes =
          seen.cluster().nodes().stream()
              .filter(node -> node.lists(address))
              .map(Node::name)
              .sorted()
              .toList();
      if (seen.served().contains(address) && !nodes.isEmpty()) {
        return new Reject(
            EndpointReason.NODE_USES_VIRTUAL_IP,
            ("ControlPlaneEndpoint %s: Node %s lists %s in status.addresses: its kubelet took it"
                    + " for the node's own. What runs goes on, nothing is changed until that ends."
                    + " Start that kubelet with --node-ip=<the node's own address>%s%s.")
                .formatted(
                    seen.name(),
                    String.join(", ", nodes),
                    field(seen, address),
                    seen.hasIpv6()
                        ? ", on a dual-stack node one of each family with a comma between"
                        : "",
                    placeOfNodeIp(seen.cluster().layout())));
      }
    }
    return new Allow();
  }

  private static String placeOfNodeIp(Layout layout) {
    return switch (layout) {
      case KUBEADM ->
          "; kubeadm keeps it in KUBELET_KUBEADM_ARGS of /var/lib/kubelet/kubeadm-flags.env";
      case K3S, RKE2 -> "; on a server, set node-ip in " + layout.configuration();
      case OTHER -> "";
    };
  }

  /**
   * Before an address is first used, no other host may have it. A selected node that has it may
   * keep it. An address that is already served answers because of us, so it is not checked.
   */
  public static Verdict nobodyHasNewOnes(Snapshot seen) {
    for (IpAddress address : seen.addresses()) {
      if (seen.served().contains(address)) {
        continue;
      }
      Optional<String> deleted = seen.leftovers().owner(address);
      if (deleted.isPresent()) {
        return leftBehind(seen, address, deleted.get());
      }
      AddressProbe.Use use = seen.surroundings().uses().get(address);
      if (use == null) {
        return new Hold(
            EndpointReason.CHECKING_ADDRESS,
            "ControlPlaneEndpoint %s: checking whether somebody has %s already."
                .formatted(seen.name(), field(seen, address)));
      }
      if (!seen.former().of(address).isEmpty()) {
        Verdict verdict = nodesHave(seen, address, use);
        if (verdict instanceof Allow) {
          continue;
        }
        return verdict;
      }
      if (use.inUse() && !seen.former().silent().isEmpty()) {
        return new Hold(
            EndpointReason.WAITING_FOR_AGENTS,
            "ControlPlaneEndpoint %s: %s is in use on the network already. Node %s may have it, and has not reported yet."
                .formatted(
                    seen.name(),
                    field(seen, address),
                    String.join(", ", new TreeSet<>(seen.former().silent()))));
      }
      if (use.inUse()) {
        return new Reject(
            EndpointReason.ADDRESS_IN_USE,
            ("ControlPlaneEndpoint %s: %s is in use on the network already%s, and not by"
                    + " this resource. Take it away there (ip addr del, a kube-vip or keepalived of"
                    + " your own, a DHCP lease), or choose a free address; this is looked at again"
                    + " every few seconds.")
                .formatted(
                    seen.name(),
                    field(seen, address),
                    use.hardwareAddress() == null
                        ? ""
                        : ", by hardware address " + use.hardwareAddress()));
      }
    }
    return new Allow();
  }

  /** Checks whether the nodes that have the address may keep it. */
  private static Verdict nodesHave(Snapshot seen, IpAddress address, AddressProbe.Use use) {
    Set<String> nodes = seen.former().of(address);
    String other = use.hardwareAddress();
    if (other != null && !seen.former().isNodes(address, other)) {
      return new Reject(
          EndpointReason.ADDRESS_IN_USE,
          ("ControlPlaneEndpoint %s: %s is on node %s, but also on another machine, with hardware"
                  + " address %s. Take it away there; this is looked at again every few seconds.")
              .formatted(seen.name(), field(seen, address), String.join(", ", nodes), other));
    }
    String kubeVip = seen.former().kubeVip();
    if (kubeVip != null && runsKeepalived(seen)) {
      return new Reject(
          EndpointReason.ADDRESS_IN_USE,
          ("ControlPlaneEndpoint %s: %s is in use by kube-vip on node %s. keepalived runs already for the"
                  + " other virtual IPs, so it cannot wait until kube-vip stops. Give this address a"
                  + " ControlPlaneEndpoint of its own, or stop kube-vip on all nodes.")
              .formatted(seen.name(), field(seen, address), kubeVip));
    }
    Set<String> managed = new TreeSet<>(nodes);
    managed.retainAll(seen.former().keepalived());
    return managed.isEmpty()
        ? noUnknownKubeVip(seen, address)
        : new Reject(
            EndpointReason.ADDRESS_IN_USE,
            ("ControlPlaneEndpoint %1$s: %2$s is on node %3$s, where a keepalived that is not"
                    + " Mainstay's manages it. Stop that on all nodes, on %3$s last: systemctl disable"
                    + " --now keepalived. Mainstay then takes the address by itself.")
                .formatted(seen.name(), field(seen, address), String.join(", ", managed)));
  }

  /**
   * The operator may read only the default Lease of kube-vip. Another kube-vip is known by its
   * port, but so is one that serves only Services, and only the user can tell them apart.
   */
  private static Verdict noUnknownKubeVip(Snapshot seen, IpAddress address) {
    Consent consent = Consent.of(seen, Labels.ADOPT);
    if (seen.former().kubeVip() != null || consent.covers(address.toString())) {
      return new Allow();
    }
    return seen.nodeFacts().stream()
        .filter(node -> seen.former().of(address).contains(node.name()))
        .filter(
            node ->
                node.agent().stream()
                    .anyMatch(agent -> agent.listening().contains(FormerOwners.KUBE_VIP_PORT)))
        .findFirst()
        .<Verdict>map(
            node ->
                new Reject(
                    EndpointReason.ADDRESS_IN_USE,
                    ("ControlPlaneEndpoint %1$s: %2$s is on node %3$s, where a program listens on"
                            + " kube-vip's port %4$d, and Lease kube-system/plndr-cp-lock does not"
                            + " name that node. If a kube-vip with another Lease manages the"
                            + " address, stop it on all nodes, on %3$s last, and add the address"
                            + " there at once with %6$s; Mainstay then takes it over. If"
                            + " no kube-vip manages it: %5$s")
                        .formatted(
                            seen.name(),
                            field(seen, address),
                            node.name(),
                            FormerOwners.KUBE_VIP_PORT,
                            consent.command(address.toString()),
                            Adoption.command(address))))
        .orElse(new Allow());
  }

  /** A keepalived that waits for another program has no state yet. */
  private static boolean runsKeepalived(Snapshot seen) {
    return seen.reports().values().stream()
        .flatMap(report -> report.vrrp().stream())
        .anyMatch(vrrp -> Set.of("MASTER", "BACKUP", "FAULT").contains(vrrp.state()));
  }

  private static Verdict leftBehind(Snapshot seen, IpAddress address, String deleted) {
    return new Reject(
        EndpointReason.ADDRESS_IN_USE,
        "ControlPlaneEndpoint %s: %s is still served by what the deleted ControlPlaneEndpoint %s left"
                .formatted(seen.name(), field(seen, address), deleted)
            + " behind. Delete this resource and create it with the name %s, and it takes that over without a break; or remove it: %s"
                .formatted(deleted, seen.leftovers().removal(List.of(deleted))));
  }

  private static String field(Snapshot seen, IpAddress address) {
    return "spec.virtualIPs[%d].address %s".formatted(seen.addresses().indexOf(address), address);
  }
}
