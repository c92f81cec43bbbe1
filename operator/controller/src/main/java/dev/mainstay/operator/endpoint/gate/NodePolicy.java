package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Hold;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks whether the list of nodes is complete. */
final class NodePolicy {
  private NodePolicy() {}

  static Verdict nodesAreComplete(EndpointFacts facts) {
    Set<String> missing = missing(facts);
    List<String> nowhere =
        facts.nodeFacts().stream().map(NodeFacts::name).filter(missing::contains).toList();
    if (!nowhere.isEmpty()) {
      return new Hold(
          EndpointReason.NODE_LIST_SHRANK,
          "%s: Node %s no longer has an %saddress of type InternalIP; nothing is changed until it"
                  .formatted(
                      EndpointPolicy.subject(facts),
                      String.join(", ", nowhere),
                      facts.hasIpv6() ? "" : "IPv4 ")
              + " does. Check its kubelet and the cloud controller, or delete the Node.");
    }
    return missing.isEmpty()
        ? new Allow()
        : new Hold(
            EndpointReason.NODE_LIST_SHRANK,
            "%s: the node list lacks %s, but the API server did not confirm that they are gone;"
                    .formatted(EndpointPolicy.subject(facts), String.join(", ", missing))
                + " nothing is changed until it does.");
  }

  /**
   * Nodes that may only seem to have left: the API server did not confirm that they are gone, or
   * they have a place in VRRP and their Node names no address.
   */
  private static Set<String> missing(EndpointFacts facts) {
    Set<String> missing = new TreeSet<>(facts.departures().unconfirmed());
    facts.nodeFacts().stream()
        .filter(node -> node.address() == null && facts.allocation().seats(node.name()))
        .forEach(node -> missing.add(node.name()));
    return missing;
  }

  static Verdict nodesAreSelected(EndpointFacts facts) {
    return facts.nodeFacts().isEmpty()
        ? new Reject(
            EndpointReason.NO_NODES_SELECTED,
            "%s: spec.nodeSelector %s matches no node. Label the control-plane nodes, or correct the"
                    .formatted(
                        EndpointPolicy.subject(facts), Node.selectorText(facts.spec().nodeLabels()))
                + " selector.")
        : new Allow();
  }

  /** Such nodes take no part, so no agent would ever report. */
  static Verdict someNodeHasIpv4IfNeeded(EndpointFacts facts) {
    List<Node> selected =
        facts.cluster().nodes().stream().filter(n -> facts.nodes().containsKey(n.name())).toList();
    boolean onlyIpv6 =
        selected.stream().noneMatch(node -> node.internalIp(Family.IPV4).isPresent())
            && selected.stream().anyMatch(node -> node.internalIp(Family.IPV6).isPresent());
    return onlyIpv6
            && !facts.hasIpv6()
            && facts.nodes().keySet().stream().noneMatch(facts.allocation()::seats)
        ? new Reject(
            EndpointReason.NO_INTERFACE_FOR_ADDRESS,
            ("%s: spec.virtualIPs has only IPv4 addresses, but the InternalIPs of nodes %s are IPv6."
                    + " Choose an IPv6 address of their subnet, or add an IPv4 address to each kubelet's"
                    + " --node-ip.")
                .formatted(
                    EndpointPolicy.subject(facts), String.join(", ", facts.nodes().keySet())))
        : new Allow();
  }

  static Verdict someAgentReports(EndpointFacts facts) {
    return facts.nodeFacts().stream().anyMatch(node -> node.agent().isPresent())
        ? new Allow()
        : new Hold(
            EndpointReason.WAITING_FOR_AGENTS,
            "%s: no agent of nodes %s has reported yet."
                .formatted(
                    EndpointPolicy.subject(facts),
                    String.join(", ", facts.nodeFacts().stream().map(NodeFacts::name).toList())));
  }
}
