package dev.mainstay.operator.endpoint.observe;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The holder of each virtual IP of one resource, as one replica sees it at one moment. Addresses
 * that all nodes announce by BGP have no holder.
 *
 * @param answers by virtual IP, the node that answers there
 * @param claims by virtual IP, nodes whose keepalived says that it is the holder; only nodes that
 *     answered the last poll, because an old report of a dead node would look like a second holder
 * @param kernels by virtual IP, nodes whose kernel has the address; also only nodes that answered
 *     the last poll
 * @param heard nodes that reported recently. An address missing from such a node's claims and
 *     kernel is not on that node, or the node {@linkplain EndpointView#hasYielded has yielded} it
 * @param clientPorts by virtual IP that answers; empty from an older replica
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HolderObservation(
    Map<IpAddress, String> answers,
    Map<IpAddress, Set<String>> claims,
    Map<IpAddress, Set<String>> kernels,
    Set<String> heard,
    Map<IpAddress, PortCheck> clientPorts) {
  public static final HolderObservation NOTHING =
      new HolderObservation(Map.of(), Map.of(), Map.of(), Set.of());

  private static final Duration FRESH = Duration.ofMillis(1500);

  public HolderObservation {
    answers = answers == null ? Map.of() : Map.copyOf(answers);
    claims = claims == null ? Map.of() : Map.copyOf(claims);
    kernels = kernels == null ? Map.of() : Map.copyOf(kernels);
    heard = heard == null ? Set.of() : Set.copyOf(heard);
    clientPorts = clientPorts == null ? Map.of() : Map.copyOf(clientPorts);
    claims.values().forEach(nodes -> nodes.forEach(Objects::requireNonNull));
    kernels.values().forEach(nodes -> nodes.forEach(Objects::requireNonNull));
  }

  /** An observation that concerns only the holders. */
  public HolderObservation(
      Map<IpAddress, String> answers,
      Map<IpAddress, Set<String>> claims,
      Map<IpAddress, Set<String>> kernels,
      Set<String> heard) {
    this(answers, claims, kernels, heard, Map.of());
  }

  /** The same with what another source claims. */
  public HolderObservation withClaims(Map<IpAddress, Set<String>> others) {
    return new HolderObservation(answers, others, kernels, heard, clientPorts);
  }

  static HolderObservation of(EndpointView view, Instant now) {
    Map<IpAddress, Set<String>> claims = new TreeMap<>();
    Map<IpAddress, Set<String>> kernels = new TreeMap<>();
    Set<String> heard = new TreeSet<>();
    view.nodes()
        .forEach(
            (node, observation) -> {
              Instant seen = observation.seen();
              if (observation.report() == null
                  || seen == null
                  || observation.failures() > 0
                  || Duration.between(seen, now).compareTo(FRESH) > 0) {
                return;
              }
              heard.add(node);
              for (NodeReport.Vrrp vrrp : observation.report().vrrp()) {
                if (vrrp.routed() || view.hasYielded(observation.report(), vrrp.address())) {
                  continue;
                }
                if (vrrp.present()) {
                  kernels.computeIfAbsent(vrrp.address(), a -> new TreeSet<>()).add(node);
                }
                if (vrrp.master()) {
                  claims.computeIfAbsent(vrrp.address(), a -> new TreeSet<>()).add(node);
                }
              }
            });
    return new HolderObservation(view.answers(), claims, kernels, heard, view.clientPorts());
  }
}
