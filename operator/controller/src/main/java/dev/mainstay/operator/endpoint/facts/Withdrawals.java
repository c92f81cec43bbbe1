package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.VirtualIPStatus;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that stopped announcing a virtual IP by BGP. Their clients move to the other nodes, so each
 * withdrawal counts as a move. Its outage is not known, because every replica of the operator has
 * the address on its own node.
 */
public final class Withdrawals {
  /** Long enough for the failover history, which waits for other observers. */
  private static final Duration KEPT = Duration.ofMinutes(1);

  /** By virtual IP, the nodes that announced it last; null before the first snapshot. */
  private @Nullable Map<IpAddress, Set<String>> before;

  private List<Transition> moves = List.of();

  /** Compares with the last snapshot. Returns the moves of the last minute. */
  public List<Transition> next(EndpointFacts facts) {
    Map<IpAddress, Set<String>> known = before == null ? fromStatus(facts) : before;
    Map<IpAddress, Set<String>> now = new TreeMap<>();
    List<Transition> next =
        new ArrayList<>(
            moves.stream().filter(move -> move.at().plus(KEPT).isAfter(facts.now())).toList());
    for (Map.Entry<IpAddress, Set<String>> entry : facts.announcing().entrySet()) {
      IpAddress address = entry.getKey();
      Set<String> last = known.getOrDefault(address, Set.of());
      var remaining = new TreeSet<>(entry.getValue());
      last.stream().filter(node -> isOnlySilent(facts, node)).forEach(remaining::add);
      // If no node remains, the next one that announces the address gets the clients.
      now.put(address, remaining.isEmpty() ? last : remaining);
      for (String node : last) {
        if (!remaining.isEmpty() && !remaining.contains(node)) {
          String to = remaining.first();
          next.add(new Transition(address, node, to, at(facts, node), null, 0, to));
        }
      }
    }
    before = now;
    moves = List.copyOf(next);
    return moves;
  }

  /** A new leader knows from the status who announced the addresses. */
  private static Map<IpAddress, Set<String>> fromStatus(EndpointFacts facts) {
    Map<IpAddress, Set<String>> known = new TreeMap<>();
    Optional.ofNullable(facts.status()).map(ControlPlaneEndpointStatus::virtualIPs).stream()
        .flatMap(List::stream)
        .forEach(
            vip -> IpAddress.parse(vip.address()).ifPresent(a -> known.put(a, announcers(vip))));
    return known;
  }

  private static Set<String> announcers(VirtualIPStatus vip) {
    return new TreeSet<>(Objects.requireNonNullElse(vip.announcedBy(), List.<String>of()));
  }

  /** An agent is silent for some seconds while its pod is replaced. kube-vip goes on announcing. */
  private static boolean isOnlySilent(EndpointFacts facts, String node) {
    return facts.ready(node) && !facts.reports().containsKey(node);
  }

  /** A dead node announced the address until its last report, or a little longer. */
  private static Instant at(EndpointFacts facts, String node) {
    return facts.reports().containsKey(node)
        ? facts.now()
        : Optional.ofNullable(facts.view().nodes().get(node))
            .map(NodeObservation::seen)
            .orElse(facts.now());
  }
}
