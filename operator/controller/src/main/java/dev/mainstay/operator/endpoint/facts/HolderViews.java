package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Nodes that have one virtual IP according to three sources: keepalived, the kernels and the
 * network. Pure.
 *
 * @param claims nodes whose keepalived says that it is the holder, or the node that the Lease names
 * @param kernels nodes whose kernel has the address
 * @param network by node of an operator replica, the node that answers this replica on the virtual
 *     IP
 * @param heard nodes that reported lately, so that their keepalived and kernel are known
 * @param leased whether a Lease decides who holds the address
 */
public record HolderViews(
    IpAddress address,
    Set<String> claims,
    Set<String> kernels,
    Map<String, String> network,
    Set<String> heard,
    boolean leased) {

  /** Joins what the replicas see; {@code observations} by node of the replica. */
  static HolderViews of(
      IpAddress address, Map<String, HolderObservation> observations, boolean leased) {
    Set<String> claims = new TreeSet<>();
    Set<String> kernels = new TreeSet<>();
    Set<String> heard = new TreeSet<>();
    Map<String, String> network = new TreeMap<>();
    observations.forEach(
        (observer, observation) -> {
          claims.addAll(observation.claims().getOrDefault(address, Set.of()));
          kernels.addAll(observation.kernels().getOrDefault(address, Set.of()));
          heard.addAll(observation.heard());
          String holder = observation.answers().get(address);
          if (holder != null) {
            network.put(observer, holder);
          }
        });
    return new HolderViews(address, claims, kernels, network, heard, leased);
  }

  /**
   * The node that answers through the network, because clients reach that node. Replicas on other
   * nodes count most, because a replica on a node with the address is always answered by its own
   * node.
   */
  public Optional<String> holder() {
    Map<String, Long> votes = new TreeMap<>();
    network.forEach((observer, h) -> votes.merge(h, observer.equals(h) ? 1L : 100L, Long::sum));
    return votes.entrySet().stream()
        .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey)
        .or(() -> kernels.size() == 1 ? kernels.stream().findFirst() : Optional.empty());
  }

  /**
   * Sources that name this node. The network counts only if a replica on another node got the
   * answer.
   */
  public List<String> observedBy(String holder) {
    List<String> sides = new ArrayList<>();
    if (claims.contains(holder)) {
      sides.add("agent");
    }
    if (kernels.contains(holder)) {
      sides.add("kernel");
    }
    if (network.entrySet().stream()
        .anyMatch(n -> n.getValue().equals(holder) && !n.getKey().equals(holder))) {
      sides.add("network");
    }
    return sides;
  }

  /** All nodes that at least one source names. */
  Set<String> named() {
    Set<String> all = new TreeSet<>(claims);
    all.addAll(kernels);
    all.addAll(network.values());
    return all;
  }

  /** Whether a single source names several nodes. */
  boolean severalHolders() {
    return claims.size() > 1 || kernels.size() > 1 || Set.copyOf(network.values()).size() > 1;
  }

  /** Whether a source sees the address on a node whose keepalived or kernel does not have it. */
  boolean sidesDisagree() {
    return named().size() > 1
        || named().stream()
            .anyMatch(n -> heard.contains(n) && !(claims.contains(n) && kernels.contains(n)));
  }

  /** Describes for people what each source says. */
  String text() {
    List<String> parts = new ArrayList<>();
    if (!claims.isEmpty()) {
      String nodes = String.join(" and ", sorted(claims));
      parts.add(leased ? "its Lease names " + nodes : "keepalived of " + nodes + " claims it");
    }
    if (!kernels.isEmpty()) {
      parts.add("the kernel of " + String.join(" and ", sorted(kernels)) + " has it");
    }
    Map<String, Set<String>> byHolder = new TreeMap<>();
    network.forEach(
        (observer, holder) -> byHolder.computeIfAbsent(holder, h -> new TreeSet<>()).add(observer));
    byHolder.forEach(
        (holder, observers) ->
            parts.add(
                "%s answers probes from %s".formatted(holder, String.join(" and ", observers))));
    return String.join(", ", parts);
  }

  private static List<String> sorted(Set<String> nodes) {
    return nodes.stream().sorted(Comparator.naturalOrder()).toList();
  }
}
