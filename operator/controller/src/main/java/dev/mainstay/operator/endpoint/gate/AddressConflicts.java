package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks with the network and the kubelets whether the virtual IPs may be used. Pure. */
public final class AddressConflicts {
  /**
   * Stopping the program first would take the API away, perhaps from the kubelets that Mainstay
   * needs.
   */
  static final String MIGRATE =
      "leave it running, and follow docs/migrate.md#from-keepalived-and-haproxy";

  private AddressConflicts() {}

  /**
   * A kubelet without --node-ip takes any address of its interfaces for its own, also the virtual
   * IP. The node's backend and VRRP source would then be the virtual IP itself.
   */
  public static Verdict noKubeletTookOurs(EndpointFacts facts) {
    for (IpAddress address : facts.addresses()) {
      List<String> nodes =
          facts.cluster().nodes().stream()
              .filter(node -> node.lists(address))
              .map(Node::name)
              .sorted()
              .toList();
      if (facts.served().contains(address) && !nodes.isEmpty()) {
        return new Reject(
            EndpointReason.NODE_USES_VIRTUAL_IP,
            ("ControlPlaneEndpoint %s: Node %s lists %s in status.addresses: its kubelet"
                    + " mistook it for the node's own address. The data plane keeps running"
                    + " unchanged until this is fixed. Start that kubelet with --node-ip=<the"
                    + " node's own address>%s%s.")
                .formatted(
                    facts.name(),
                    String.join(", ", nodes),
                    field(facts, address),
                    facts.hasIpv6()
                        ? ", on a dual-stack node one of each family separated by a comma"
                        : "",
                    placeOfNodeIp(facts.cluster().layout())));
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
  public static Verdict nobodyHasNewOnes(EndpointFacts facts) {
    for (IpAddress address : facts.addresses()) {
      if (facts.served().contains(address)) {
        continue;
      }
      Optional<String> deleted = facts.leftovers().owner(address);
      if (deleted.isPresent()) {
        return leftBehind(facts, address, deleted.get());
      }
      AddressProbe.Use use = facts.findings().uses().get(address);
      if (use == null) {
        return new Hold(
            EndpointReason.CHECKING_ADDRESS,
            "ControlPlaneEndpoint %s: checking whether %s is already in use."
                .formatted(facts.name(), field(facts, address)));
      }
      if (!facts.former().of(address).isEmpty()) {
        Verdict verdict = nodesHave(facts, address, use);
        if (verdict instanceof Allow) {
          continue;
        }
        return verdict;
      }
      if (use.inUse() && !facts.former().silent().isEmpty()) {
        return new Hold(
            EndpointReason.WAITING_FOR_AGENTS,
            "ControlPlaneEndpoint %s: %s is in use on the network already. Node %s may have it, and has not reported yet."
                .formatted(
                    facts.name(),
                    field(facts, address),
                    String.join(", ", new TreeSet<>(facts.former().silent()))));
      }
      if (use.inUse()) {
        return new Reject(
            EndpointReason.ADDRESS_IN_USE,
            ("ControlPlaneEndpoint %s: %s is in use on the network already%s, and not by"
                    + " this resource. If that machine serves your API, "
                    + MIGRATE
                    + ". Otherwise choose a free address; the check is repeated every few seconds.")
                .formatted(
                    facts.name(),
                    field(facts, address),
                    use.hardwareAddress() == null
                        ? ""
                        : ", by hardware address " + use.hardwareAddress()));
      }
    }
    return new Allow();
  }

  /** Checks whether the nodes that have the address may keep it. */
  private static Verdict nodesHave(EndpointFacts facts, IpAddress address, AddressProbe.Use use) {
    Set<String> nodes = facts.former().of(address);
    String other = use.hardwareAddress();
    if (other != null && !facts.former().isNodes(address, other)) {
      return new Reject(
          EndpointReason.ADDRESS_IN_USE,
          ("ControlPlaneEndpoint %s: %s is on node %s, but also on another machine, with hardware"
                  + " address %s. If that machine serves your API, "
                  + MIGRATE
                  + ". Otherwise remove the address there; the check is repeated every few seconds.")
              .formatted(facts.name(), field(facts, address), String.join(", ", nodes), other));
    }
    String kubeVip = facts.former().kubeVip();
    if (kubeVip != null && runsKeepalived(facts)) {
      return new Reject(
          EndpointReason.ADDRESS_IN_USE,
          ("ControlPlaneEndpoint %s: %s is in use by kube-vip on node %s. keepalived already runs for the"
                  + " other virtual IPs, so it cannot wait until kube-vip stops. Give this address a"
                  + " ControlPlaneEndpoint of its own: docs/migrate.md#from-kube-vip.")
              .formatted(facts.name(), field(facts, address), kubeVip));
    }
    Set<String> managed = new TreeSet<>(nodes);
    managed.retainAll(facts.former().keepalived());
    Consent consent = Consent.of(facts, Labels.ADOPT);
    return managed.isEmpty() || consent.covers(address.toString())
        ? noUnknownKubeVip(facts, address)
        : new Reject(
            EndpointReason.ADDRESS_IN_USE,
            ("ControlPlaneEndpoint %1$s: %2$s is on node %3$s, where a keepalived that is not"
                    + " Mainstay's manages it. If it serves your API, "
                    + MIGRATE
                    + ". If it has stopped, or manages only other addresses: %4$s")
                .formatted(
                    facts.name(),
                    field(facts, address),
                    String.join(", ", managed),
                    consent.command(address.toString())));
  }

  /**
   * The operator may read only the default Lease of kube-vip. Another kube-vip is known by its
   * port, but so is one that serves only Services, and only the user can tell them apart.
   */
  private static Verdict noUnknownKubeVip(EndpointFacts facts, IpAddress address) {
    Consent consent = Consent.of(facts, Labels.ADOPT);
    if (facts.former().kubeVip() != null || consent.covers(address.toString())) {
      return new Allow();
    }
    return facts.nodeFacts().stream()
        .filter(node -> facts.former().of(address).contains(node.name()))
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
                            + " address, "
                            + MIGRATE
                            + ", whose steps also fit kube-vip. If no kube-vip manages it: %5$s")
                        .formatted(
                            facts.name(),
                            field(facts, address),
                            node.name(),
                            FormerOwners.KUBE_VIP_PORT,
                            consent.command(address.toString()))))
        .orElse(new Allow());
  }

  /** A keepalived that waits for another program has no state yet. */
  private static boolean runsKeepalived(EndpointFacts facts) {
    return facts.reports().values().stream()
        .flatMap(report -> report.vrrp().stream())
        .anyMatch(vrrp -> Set.of("MASTER", "BACKUP", "FAULT").contains(vrrp.state()));
  }

  private static Verdict leftBehind(EndpointFacts facts, IpAddress address, String deleted) {
    return new Reject(
        EndpointReason.ADDRESS_IN_USE,
        "ControlPlaneEndpoint %s: %s is still served by what the deleted ControlPlaneEndpoint %s left"
                .formatted(facts.name(), field(facts, address), deleted)
            + (" behind. Delete this resource and create it with the name %s, and it adopts"
                    + " that data plane without downtime; or remove it: %s")
                .formatted(deleted, facts.leftovers().removal(List.of(deleted))));
  }

  private static String field(EndpointFacts facts, IpAddress address) {
    return "spec.virtualIPs[%d].address %s".formatted(facts.addresses().indexOf(address), address);
  }
}
