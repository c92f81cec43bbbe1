package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.backends.Network;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.pool.Hearing.Phase;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs a {@link HearingCheck} in each network in which this node and a peer share an address. */
final class HearingChecks {
  /** Less than the time between two ordinary rounds, of which a step uses some. */
  private static final int STEP_MILLIS = 800;

  private final PoolHost host;
  private final Network network;
  private final Arp arp;
  private final Map<PoolMember, HearingCheck> checks = new HashMap<>();
  private long dueAt;

  /** {@code arp}: one whose replies nobody else reads. */
  HearingChecks(PoolHost host, Network network, Arp arp) {
    this.host = host;
    this.network = network;
    this.arp = arp;
  }

  /** Call it in each round. */
  void next(List<AssignedAddress> assignments, List<Link> links) {
    long now = host.time().millis();
    if (now < dueAt) {
      return;
    }
    Map<PoolMember, List<AssignedAddress>> networks =
        assignments.stream()
            .filter(one -> one.config().detectsPartialFailures() && one.isOffered())
            .filter(one -> !one.peers().isEmpty() && !mac(one, links).isEmpty())
            .collect(Collectors.groupingBy(AssignedAddress::seat));
    keepOnly(networks.keySet());
    Set<IpAddress> replies =
        arp.replies().stream().map(Arp.Reply::address).collect(Collectors.toSet());
    networks.forEach(
        (seat, own) ->
            checks
                .computeIfAbsent(seat, _ -> new HearingCheck(host, seat, network, arp))
                .step(own, mac(own.getFirst(), links), replies, now));
    dueAt = host.time().millis() + STEP_MILLIS;
  }

  private static String mac(AssignedAddress assignment, List<Link> links) {
    return assignment.link(links).filter(Link::up).map(Link::mac).orElse("");
  }

  /** An address that no peer could hold is never withdrawn. */
  Phase phase(AssignedAddress assignment) {
    HearingCheck check = checks.get(assignment.seat());
    return check == null || !assignment.hasSuccessor() ? Phase.WELL : check.hearing().phase();
  }

  List<String> unreachable() {
    return checks.values().stream()
        .flatMap(check -> check.unreachable().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Empty text if there is none. */
  String problem() {
    return checks.entrySet().stream()
        .filter(entry -> entry.getValue().hearing().phase() != Phase.WELL)
        .map(entry -> text(entry.getKey(), entry.getValue().hearing()))
        .sorted()
        .findFirst()
        .orElse("");
  }

  private static String text(PoolMember seat, Hearing hearing) {
    return hearing.isDeaf()
        ? PoolReport.PARTIAL_FAILURE
            + "its peers are on the network, but %s receives none of their packets, not even VRRP: check the firewall and the switch port of %s"
                .formatted(seat.source(), seat.nic())
        : "%s receives packets again, and the node is a standby once that has lasted %d s"
            .formatted(seat.source(), hearing.waitMillis() / 1000);
  }

  void close() {
    keepOnly(Set.of());
  }

  private void keepOnly(Set<PoolMember> seats) {
    checks.entrySet().stream()
        .filter(entry -> !seats.contains(entry.getKey()))
        .forEach(entry -> entry.getValue().close());
    checks.keySet().retainAll(seats);
  }
}
