package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What this replica observes of one resource now. Immutable.
 *
 * @param addresses by virtual IP
 * @param nodes by node name
 * @param transitions newest last, at most {@link EndpointObserver#KEPT}
 * @param clientPorts by virtual IP that answers
 * @param refusedCertificates see {@link ServedCertificate#refused}. In the reports of {@code nodes}
 *     these API servers are down, so that nothing counts on them
 */
public record EndpointView(
    Map<IpAddress, AddressView> addresses,
    Map<String, NodeObservation> nodes,
    List<Transition> transitions,
    Map<IpAddress, PortCheck> clientPorts,
    Map<String, String> refusedCertificates) {
  public static final EndpointView NOTHING = new EndpointView(Map.of(), Map.of(), List.of());

  public EndpointView {
    addresses = Map.copyOf(addresses);
    refusedCertificates = Map.copyOf(refusedCertificates);
    Set<String> refused = refusedCertificates.keySet();
    nodes =
        nodes.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, node -> node.getValue().withBackendsDown(refused)));
    transitions = List.copyOf(transitions);
    clientPorts = Map.copyOf(clientPorts);
  }

  /** A view in which the clients' port is not probed. */
  public EndpointView(
      Map<IpAddress, AddressView> addresses,
      Map<String, NodeObservation> nodes,
      List<Transition> transitions) {
    this(addresses, nodes, transitions, Map.of(), Map.of());
  }

  /** By node, the API server's URL in its kubelet.conf; including agents that do not report now. */
  public Map<String, String> kubeletServers() {
    Map<String, String> servers = new TreeMap<>();
    nodes.forEach(
        (node, observation) -> {
          NodeReport report = observation.report();
          if (report != null && report.kubelet() != null) {
            servers.put(node, report.kubelet().server());
          }
        });
    return servers;
  }

  /** Whether an address has moved since then, or an outage has begun or ended. */
  public boolean disturbedSince(Instant then) {
    return Stream.concat(
            transitions.stream().map(Transition::end),
            addresses.values().stream().flatMap(seen -> Stream.ofNullable(seen.downSince())))
        .anyMatch(then::isBefore);
  }

  /** The holder of each virtual IP according to all sources that this replica can ask. */
  public HolderObservation holders(Instant now) {
    return HolderObservation.of(this, now);
  }

  public PartialFailures partialFailures(Instant now) {
    return PartialFailures.of(nodes.values(), now);
  }

  /**
   * Whether the reporting node is demoted, and has left this virtual IP to another node. If it does
   * not hear that node, it keeps the address, but no longer announces it.
   */
  public boolean hasYielded(NodeReport report, IpAddress address) {
    return report.demoted()
        && nodes.values().stream()
            .filter(observation -> observation.failures() == 0)
            .flatMap(observation -> Stream.ofNullable(observation.report()))
            .anyMatch(other -> !other.demoted() && other.held().contains(address));
  }

  /** By virtual IP, the node that answers now; without virtual IPs that do not answer. */
  public Map<IpAddress, String> answers() {
    return answers(addresses);
  }

  /** The same for the given addresses. */
  public static Map<IpAddress, String> answers(Map<IpAddress, AddressView> addresses) {
    Map<IpAddress, String> now = new TreeMap<>();
    addresses.forEach(
        (address, seen) -> {
          String holder = seen.holder();
          if (seen.answering() && holder != null) {
            now.put(address, holder);
          }
        });
    return now;
  }

  /**
   * One virtual IP as seen through the network.
   *
   * @param holder node that answered last; null before the first answer
   * @param answering whether the newest finished attempt was answered
   * @param lastAttempt start of that attempt; null before the first
   * @param downSince start of the current outage; null if there is none
   */
  public record AddressView(
      @Nullable String holder,
      boolean answering,
      @Nullable Instant lastAttempt,
      @Nullable Instant downSince) {
    /** The prober starts an attempt at least once a second. */
    private static final Duration FRESH = Duration.ofSeconds(2);

    /** Whether the prober has stood still since its last attempt. */
    public boolean stuck(Instant now) {
      return lastAttempt != null && lastAttempt.plus(FRESH).isBefore(now);
    }
  }
}
