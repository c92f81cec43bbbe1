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
  public static Verdict mayApply(EndpointFacts snapshot) {
    if (snapshot.planes().serving().isEmpty()) {
      return ClusterAddresses.stay(snapshot);
    }
    return Verdict.strictest(
        Stream.of(
                Stream.of(ClusterAddresses.stay(snapshot)),
                routing(snapshot).stream(),
                routerId(snapshot).stream(),
                nodes(snapshot).stream(),
                port(snapshot).stream(),
                snapshot.virtualIps().stream().flatMap(vip -> nic(snapshot, vip).stream()))
            .flatMap(verdicts -> verdicts)
            .toList());
  }

  /** With BGP the addresses are on other networks, so the nodes cannot change from or to it. */
  private static Optional<Verdict> routing(EndpointFacts snapshot) {
    boolean routed = snapshot.spec().routed();
    return snapshot.planes().serving().stream()
        .flatMap(address -> seats(snapshot, address).values().stream())
        .filter(seat -> seat.iface().equals(SpecValues.LOOPBACK) != routed)
        .findFirst()
        .map(
            seat ->
                held(
                    snapshot,
                    "spec.provider and spec.kubeVip.bgp ask for %s, but the data plane serves %s %s"
                        .formatted(
                            routed ? "BGP" : "no BGP",
                            served(snapshot),
                            routed ? "without it" : "with it"),
                    SECOND_RESOURCE));
  }

  private static Optional<Verdict> routerId(EndpointFacts snapshot) {
    int wanted = snapshot.spec().haproxyKeepalived().virtualRouterId();
    return own(snapshot)
        .firstRouterId()
        .filter(id -> id != wanted)
        .map(
            id ->
                held(
                    snapshot,
                    ("spec.haproxyKeepalived.virtualRouterId is %d, but %s is served with %d, and"
                            + " nodes with different ids would all take the address")
                        .formatted(wanted, served(snapshot), id),
                    SECOND_RESOURCE));
  }

  /** A control-plane node that joins does no harm. Labels make nodes leave one at a time. */
  private static Optional<Verdict> nodes(EndpointFacts snapshot) {
    Map<String, String> wanted = snapshot.spec().nodeLabels();
    Map<String, String> before = own(snapshot).nodeLabels().orElse(wanted);
    String affected =
        snapshot.cluster().nodes().stream()
            .filter(node -> node.matches(before) != node.matches(wanted))
            .filter(
                node ->
                    snapshot.allocation().seats(node.name())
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
                snapshot,
                "spec.nodeSelector is %s, but %s is served with %s, so Node %s would leave or join"
                    .formatted(
                        Node.selectorText(wanted),
                        served(snapshot),
                        Node.selectorText(before),
                        affected),
                "label the nodes so that both selectors match the same ones."));
  }

  private static Optional<Verdict> port(EndpointFacts snapshot) {
    int wanted = snapshot.spec().port();
    return own(snapshot).ports().stream()
        .filter(port -> own(snapshot).hasOtherPortThan(wanted))
        .sorted()
        .findFirst()
        .flatMap(
            port ->
                unlessGivenUp(
                    snapshot,
                    "port=" + port,
                    "spec.port is %d, but %s is served on port %d, which its clients would lose"
                        .formatted(wanted, served(snapshot), port)));
  }

  private static Optional<Verdict> nic(EndpointFacts snapshot, VirtualAddress vip) {
    if (snapshot.spec().routed() || !snapshot.planes().serving().contains(vip.address())) {
      return Optional.empty();
    }
    Map<String, VrrpMember> seats = seats(snapshot, vip.address());
    List<NodeFacts> nodes =
        snapshot.nodeFacts().stream()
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
        snapshot,
        "interface=" + left.getFirst(),
        "%s is %s, but %s is served on %s, and would be unreachable while it moves"
            .formatted(
                EndpointPolicy.field(snapshot, vip, "interface"),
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

  private static Map<String, VrrpMember> seats(EndpointFacts snapshot, IpAddress address) {
    var instance = snapshot.allocation().instances().get(address);
    return instance == null ? Map.of() : instance.seats();
  }

  private static Optional<Verdict> unlessGivenUp(
      EndpointFacts snapshot, String value, String cause) {
    Consent consent = Consent.of(snapshot, Labels.GIVE_UP);
    return consent.covers(value)
        ? Optional.empty()
        : Optional.of(held(snapshot, cause, consent.command(value)));
  }

  private static Verdict held(EndpointFacts snapshot, String cause, String onPurpose) {
    return new Verdict.Reject(
        EndpointReason.CHANGE_WOULD_INTERRUPT,
        ("%s: %s. The data plane keeps running unchanged. Revert the field. To change"
                + " it on purpose: %s")
            .formatted(EndpointPolicy.subject(snapshot), cause, onPurpose));
  }

  private static RunningConfig own(EndpointFacts snapshot) {
    return snapshot.planes().own();
  }

  private static String served(EndpointFacts snapshot) {
    return IpAddress.join(", ", new TreeSet<>(snapshot.planes().serving()));
  }
}
