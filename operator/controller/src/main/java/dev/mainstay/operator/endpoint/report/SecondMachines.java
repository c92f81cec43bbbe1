package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.HolderViews;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of the condition HolderUnique that concerns machines which report nothing. The agent of
 * a holder finds them by ARP, and has already waited for a move to end. Pure.
 */
final class SecondMachines {
  private SecondMachines() {}

  /** The False condition; empty if no such machine answers. */
  static Optional<ConditionResult> found(EndpointFacts facts) {
    List<String> texts = new ArrayList<>();
    for (HolderViews view : facts.holders().views()) {
      facts
          .reports()
          .forEach(
              (holder, report) -> {
                if (view.heard().contains(holder)
                    && !facts.view().hasYielded(report, view.address())) {
                  report.alsoAnswering().getOrDefault(view.address(), List.of()).stream()
                      .flatMap(mac -> text(facts, view, holder, mac).stream())
                      .forEach(texts::add);
                }
              });
    }
    return texts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ConditionResult(
                ConditionStatus.FALSE, EndpointReason.SEVERAL_HOLDERS, String.join(" ", texts)));
  }

  /** The True condition. It claims nothing about other machines unless the holders have asked. */
  static ConditionResult none(EndpointFacts facts) {
    List<IpAddress> unasked =
        facts.addresses().stream()
            .filter(
                address ->
                    facts.reports().values().stream()
                        .noneMatch(report -> report.alsoAnswering().containsKey(address)))
            .toList();
    String kind = facts.hasIpv6() ? "ARP or NDP" : "ARP";
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.ONE_HOLDER,
        unasked.isEmpty()
            ? "One node holds each virtual IP, and no other machine answers its %s probes."
                .formatted(kind)
            : ("One node holds each virtual IP. Whether a machine that does not report has %s, too,"
                    + " is not known: the holder's agent sends no %s probes.")
                .formatted(IpAddress.join(", ", unasked), kind));
  }

  /** Empty for a node whose own report tells whether it has the address: that is newer. */
  private static Optional<String> text(
      EndpointFacts facts, HolderViews view, String holder, String mac) {
    IpAddress address = view.address();
    Optional<NodeObservation> node =
        facts.view().nodes().values().stream()
            .filter(observation -> has(observation, mac))
            .findFirst();
    if (node.filter(n -> view.heard().contains(n.node()) && runs(n, address)).isPresent()) {
      // The other sources leave out the address of a demoted node, because it should be muted.
      return node.filter(n -> keeps(facts, n, address))
          .map(
              n ->
                  "Virtual IP %s is on node %s, but the demoted node %s answers for it, too. Repair that node, or power it off."
                      .formatted(address, holder, n.node()));
    }
    String second =
        node.map(
                n ->
                    "node %s (%s) answers for it, too. %s"
                        .formatted(n.node(), mac, remedy(facts, n, address)))
            .orElse(
                ("the machine with hardware address %s answers for it, too. Remove the address"
                        + " there; the switch's MAC address table shows its port")
                    .formatted(mac));
    return Optional.of("Virtual IP %s is on node %s, but %s.".formatted(address, holder, second));
  }

  /** A node that hears no VRRP takes the address again when somebody removes it. */
  private static String remedy(EndpointFacts facts, NodeObservation node, IpAddress address) {
    return facts.view().partialFailures(facts.now()).contains(node.node())
        ? "That node has a partial failure. Repair it, or power it off"
        : ("Check that %1$s receives packets. If it does, check its kubelet and its vip pod, and"
                + " if its address has not expired after 15 s, remove it there: ip address flush"
                + " to %2$s")
            .formatted(node.node(), address);
  }

  private static boolean has(NodeObservation node, String mac) {
    NodeReport last = node.report();
    return last != null && last.interfaces().stream().anyMatch(nic -> mac.equals(nic.mac()));
  }

  private static boolean keeps(EndpointFacts facts, NodeObservation node, IpAddress address) {
    NodeReport last = node.report();
    return last != null && last.held().contains(address) && facts.view().hasYielded(last, address);
  }

  private static boolean runs(NodeObservation node, IpAddress address) {
    NodeReport last = node.report();
    return last != null && last.vrrp(address).isPresent();
  }
}
