package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What this replica knows about one ControlPlaneEndpoint, for the pages that people read. It needs
 * neither an API server nor the leader.
 *
 * @param addresses in the order of their text
 * @param nodes by name
 * @param moves newest first
 */
public record EndpointReport(
    String endpoint, List<Address> addresses, List<Node> nodes, List<Move> moves) {
  /** An address is probed at least once a second, so an older result means that probing stopped. */
  private static final Duration STALE = Duration.ofSeconds(5);

  /**
   * One virtual IP.
   *
   * @param holder node that answers, or else the one that answered last; null before the first
   *     answer
   * @param since when that node took the address, as its keepalived says; null if it is not known
   * @param downSince start of the outage that goes on now; null if there is none
   * @param askedAt when this replica last probed the address; null before the first probe
   * @param routed whether all nodes announce it by BGP, so that this replica asks its own node
   * @param onNodes nodes that report now that their kernel has the address
   */
  public record Address(
      IpAddress address,
      boolean answering,
      @Nullable String holder,
      @Nullable Instant since,
      @Nullable Instant downSince,
      @Nullable Instant askedAt,
      boolean routed,
      Set<String> onNodes) {}

  /**
   * One node that may hold the addresses.
   *
   * @param report its report; null if the node is silent
   * @param seen when its last report came; null if none ever did
   * @param partialFailure the evidence; null if it has none
   * @param refusedCertificate why clients would refuse that of its API server; null if they would
   *     not
   * @param held virtual IPs on which clients reach it
   */
  public record Node(
      String name,
      @Nullable NodeReport report,
      @Nullable Instant seen,
      @Nullable String partialFailure,
      @Nullable String refusedCertificate,
      List<IpAddress> held) {}

  /** Pure. {@code history}: the moves in the resource, when it was last read. */
  public static EndpointReport of(
      String endpoint, EndpointView view, List<Failover> history, Instant now) {
    Map<IpAddress, Set<String>> kernels = view.holders(now).kernels();
    List<Address> addresses =
        new TreeMap<>(view.addresses())
            .entrySet().stream()
                .map(
                    e ->
                        address(
                            e.getKey(),
                            e.getValue(),
                            view.nodes(),
                            kernels.getOrDefault(e.getKey(), Set.of()),
                            now))
                .toList();
    Set<String> routed =
        addresses.stream()
            .filter(Address::routed)
            .map(address -> address.address().toString())
            .collect(Collectors.toSet());
    Map<String, String> broken = view.partialFailures(now).evidence();
    return new EndpointReport(
        endpoint,
        addresses,
        new TreeMap<>(view.nodes())
            .values().stream()
                .map(
                    s ->
                        new Node(
                            s.node(),
                            s.fresh(now).orElse(null),
                            s.seen(),
                            broken.get(s.node()),
                            view.refusedCertificates().get(s.node()),
                            held(view, s, now)))
                .toList(),
        Move.timeline(history, view.transitions(), routed));
  }

  /** Whether this replica has not asked an address lately, so that its state is not known. */
  public static boolean isStale(@Nullable Instant askedAt, Instant now) {
    return askedAt == null || askedAt.plus(STALE).isBefore(now);
  }

  private static List<IpAddress> held(EndpointView view, NodeObservation node, Instant now) {
    return node.fresh(now).stream()
        .flatMap(report -> report.held().stream().filter(a -> !view.hasYielded(report, a)))
        .toList();
  }

  private static Address address(
      IpAddress address,
      AddressView seen,
      Map<String, NodeObservation> nodes,
      Set<String> onNodes,
      Instant now) {
    String holder = seen.holder();
    return new Address(
        address,
        seen.answering(),
        holder,
        Optional.ofNullable(holder)
            .map(nodes::get)
            .flatMap(observation -> observation.fresh(now))
            .flatMap(report -> heldSince(report, address))
            .orElse(null),
        seen.downSince(),
        seen.lastAttempt(),
        nodes.values().stream()
            .flatMap(observation -> Stream.ofNullable(observation.report()))
            .anyMatch(report -> report.vrrp(address).filter(Vrrp::routed).isPresent()),
        onNodes);
  }

  private static Optional<Instant> heldSince(NodeReport report, IpAddress address) {
    return report.vrrp(address).filter(Vrrp::master).flatMap(v -> Timestamps.parse(v.since()));
  }
}
