package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.RunningConfig;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Allocation.VrrpMember;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.Placement;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds back edits that would cut clients off. It compares the spec with the data plane, so a new
 * resource that takes over an orphaned one counts as an edit, too. Pure.
 */
public final class EditPolicy {
  private static final String SECOND_RESOURCE =
      "move the clients to a second ControlPlaneEndpoint with an address of its own.";

  private EditPolicy() {}

  /** Reject if the spec differs from what is served in a way that clients would notice. */
  public static Verdict mayApply(EndpointFacts facts) {
    if (facts.planes().serving().isEmpty()) {
      return ClusterAddresses.stay(facts);
    }
    return Verdict.strictest(
        Stream.of(
                Stream.of(ClusterAddresses.stay(facts)),
                routing(facts).stream(),
                routerId(facts).stream(),
                nodes(facts).stream(),
                port(facts).stream(),
                facts.virtualIps().stream().flatMap(vip -> nic(facts, vip).stream()))
            .flatMap(verdicts -> verdicts)
            .toList());
  }

  /** With BGP the addresses are on other networks, so the nodes cannot change from or to it. */
  private static Optional<Verdict> routing(EndpointFacts facts) {
    boolean routed = facts.spec().routed();
    return facts.planes().serving().stream()
        .flatMap(address -> seats(facts, address).values().stream())
        .filter(seat -> seat.iface().equals(SpecValues.LOOPBACK) != routed)
        .findFirst()
        .map(
            seat ->
                held(
                    facts,
                    "spec.provider and spec.kubeVip.bgp ask for %s, but the data plane serves %s %s"
                        .formatted(
                            routed ? "BGP" : "no BGP",
                            served(facts),
                            routed ? "without it" : "with it"),
                    SECOND_RESOURCE));
  }

  private static Optional<Verdict> routerId(EndpointFacts facts) {
    int wanted = facts.spec().haproxyKeepalived().virtualRouterId();
    return own(facts)
        .firstRouterId()
        .filter(id -> id != wanted)
        .map(
            id ->
                held(
                    facts,
                    ("spec.haproxyKeepalived.virtualRouterId is %d, but %s is served with %d, and"
                            + " nodes with different ids would all take the address")
                        .formatted(wanted, served(facts), id),
                    SECOND_RESOURCE));
  }

  /** A control-plane node that joins does no harm. Labels make nodes leave one at a time. */
  private static Optional<Verdict> nodes(EndpointFacts facts) {
    Map<String, String> wanted = facts.spec().nodeLabels();
    Map<String, String> before = own(facts).nodeLabels().orElse(wanted);
    String affected =
        facts.cluster().nodes().stream()
            .filter(node -> node.matches(before) != node.matches(wanted))
            .filter(
                node ->
                    facts.allocation().seats(node.name())
                        ? node.matches(before)
                        : node.matches(wanted) && !node.matches(Map.of()))
            .map(Node::name)
            .sorted()
            .limit(10)
            .collect(Collectors.joining(", "));
    return affected.isEmpty()
        ? Optional.empty()
        : Optional.of(
            held(
                facts,
                "spec.nodeSelector is %s, but %s is served with %s, so Node %s would leave or join"
                    .formatted(
                        Node.selectorText(wanted),
                        served(facts),
                        Node.selectorText(before),
                        affected),
                "label the nodes so that both selectors match the same ones."));
  }

  private static Optional<Verdict> port(EndpointFacts facts) {
    int wanted = facts.spec().port();
    return own(facts).ports().stream()
        .filter(port -> own(facts).hasOtherPortThan(wanted))
        .sorted()
        .findFirst()
        .flatMap(
            port ->
                unlessGivenUp(
                    facts,
                    "port=" + port,
                    "spec.port is %d, but %s is served on port %d, which its clients would lose"
                        .formatted(wanted, served(facts), port)));
  }

  private static Optional<Verdict> nic(EndpointFacts facts, VirtualAddress vip) {
    if (facts.spec().routed() || !facts.planes().serving().contains(vip.address())) {
      return Optional.empty();
    }
    Map<String, VrrpMember> seats = seats(facts, vip.address());
    List<NodeFacts> nodes =
        facts.nodeFacts().stream()
            .filter(node -> node.agent().isPresent() && seats.containsKey(node.name()))
            .toList();
    List<String> left =
        nodes.stream()
            .flatMap(
                node ->
                    Stream.ofNullable(seats.get(node.name()))
                        .filter(seat -> leaves(node, vip, seat)))
            .map(VrrpMember::iface)
            .toList();
    // Without a name in the spec, the address also follows a change on one node. That is no edit.
    if (left.isEmpty() || (vip.iface() == null && left.size() < nodes.size())) {
      return Optional.empty();
    }
    return unlessGivenUp(
        facts,
        "interface=" + left.getFirst(),
        "%s is %s, but %s is served on %s, and would be unreachable while it moves"
            .formatted(
                EndpointPolicy.field(facts, vip, "interface"),
                vip.iface() == null ? "not set" : SpecPolicy.quoted(vip.iface()),
                vip.address(),
                left.getFirst()));
  }

  /** Whether the spec takes the address from an interface that could go on serving it. */
  private static boolean leaves(NodeFacts node, VirtualAddress vip, VrrpMember seat) {
    if (vip.iface() != null) {
      return !vip.iface().equals(seat.iface());
    }
    boolean intact =
        node.interfaces()
            .anyMatch(nic -> nic.name().equals(seat.iface()) && nic.has(seat.source()));
    return intact
        && Placement.interfaceFor(node, vip).filter(n -> n.name().equals(seat.iface())).isEmpty();
  }

  private static Map<String, VrrpMember> seats(EndpointFacts facts, IpAddress address) {
    var instance = facts.allocation().instances().get(address);
    return instance == null ? Map.of() : instance.seats();
  }

  private static Optional<Verdict> unlessGivenUp(EndpointFacts facts, String value, String cause) {
    Consent consent = Consent.of(facts, Labels.GIVE_UP);
    return consent.covers(value)
        ? Optional.empty()
        : Optional.of(held(facts, cause, consent.command(value)));
  }

  private static Verdict held(EndpointFacts facts, String cause, String onPurpose) {
    return new Verdict.Reject(
        EndpointReason.CHANGE_WOULD_INTERRUPT,
        ("%s: %s. The data plane keeps running unchanged. Revert the field. To change"
                + " it on purpose: %s")
            .formatted(EndpointPolicy.subject(facts), cause, onPurpose));
  }

  private static RunningConfig own(EndpointFacts facts) {
    return facts.planes().own();
  }

  private static String served(EndpointFacts facts) {
    return IpAddress.join(", ", new TreeSet<>(facts.planes().serving()));
  }
}
