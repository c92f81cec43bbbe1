package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Hold;
import dev.mainstay.operator.status.Verdict.Reject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * PortSlot and VRRP router ids from the view of one endpoint: its own, and those that it may not
 * take because another endpoint has them. Pure.
 *
 * @param endpoint name of the resource
 * @param own numbers that it has; empty for a new endpoint, and if its ConfigMap is gone
 * @param lost numbers that its status shows; used if {@code own} is empty
 * @param others by resource name, the numbers of the others; includes deleted resources whose data
 *     plane still runs
 * @param damaged by resource name, why the numbers of this endpoint are unknown
 * @param leftovers data planes of {@code others} and {@code damaged} whose resource is deleted
 */
public record Numbers(
    String endpoint,
    Optional<Allocation> own,
    Optional<Allocation> lost,
    Map<String, Allocation> others,
    Map<String, String> damaged,
    Leftovers leftovers) {
  public Numbers {
    others = Map.copyOf(others);
    damaged = Map.copyOf(damaged);
  }

  /** Router ids of all other endpoints. */
  public Set<Integer> foreignRouterIds() {
    return others.values().stream()
        .flatMap(a -> a.routerIds().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Ports on which no other program may listen: all ports of the slots that no endpoint has. Empty
   * if this endpoint has its slot already.
   */
  public Set<Integer> portsToTry() {
    if (own.filter(a -> !a.instances().isEmpty()).isPresent()) {
      return Set.of();
    }
    Set<Integer> taken = slots();
    return IntStream.range(0, PortSlot.COUNT)
        .filter(slot -> !taken.contains(slot))
        .flatMap(slot -> new PortSlot(slot).ports())
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the endpoint's numbers, or a slot that it could have. The slot is the lowest one that
   * no endpoint has and on whose ports no other program listens; -1 if there is none.
   *
   * @param tried by port, a node on which some program listens there; empty text if none does
   */
  public Allocation allocation(Map<Integer, String> tried) {
    return own.or(() -> lost.filter(a -> !slots().contains(a.slot())))
        .orElseGet(() -> new Allocation(freeSlot(tried), Map.of()));
  }

  private int freeSlot(Map<Integer, String> tried) {
    Set<Integer> taken = slots();
    inUse(tried).keySet().forEach(port -> taken.add(PortSlot.of(port).number()));
    return IntStream.range(0, PortSlot.COUNT)
        .filter(slot -> !taken.contains(slot))
        .findFirst()
        .orElse(-1);
  }

  private Set<Integer> slots() {
    return others.values().stream()
        .map(Allocation::slot)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<Integer, String> inUse(Map<Integer, String> tried) {
    Map<Integer, String> used = new TreeMap<>(tried);
    used.values().removeIf(String::isEmpty);
    return used;
  }

  /**
   * Checks whether this endpoint can get the numbers that it needs. Problems of other endpoints do
   * not affect an endpoint that has all its numbers.
   *
   * @param addresses its virtual IPs; each needs a router id
   * @param tried as for {@link #allocation}; empty before the ports have been tried
   */
  public Verdict mayBeGiven(Collection<IpAddress> addresses, Map<Integer, String> tried) {
    Allocation has = allocation(tried);
    if (has.slot() >= 0 && has.instances().keySet().containsAll(addresses)) {
      return new Allow();
    }
    if (!damaged.isEmpty()) {
      return new Hold(EndpointReason.NUMBERS_UNKNOWN, unknown());
    }
    if (has.slot() < 0) {
      return new Reject(EndpointReason.NO_SLOT, full(inUse(tried)));
    }
    return has.instances().isEmpty() && tried.isEmpty()
        ? new Hold(
            EndpointReason.CHECKING_ADDRESS,
            "ControlPlaneEndpoint %s: checking which ports are free on the nodes."
                .formatted(endpoint))
        : new Allow();
  }

  /** Instructions for repairing the damaged annotation of an endpoint whose resource exists. */
  public static String repair(String endpoint, String namespace) {
    return "Restore it from a backup, or run kubectl -n %s delete configmap %s: the nodes go on with what"
            .formatted(namespace, Names.vip(endpoint))
        + " they have, and the ConfigMap is made anew from the resource's status";
  }

  private String unknown() {
    String other = new TreeSet<>(damaged.keySet()).first();
    String remedy =
        leftovers.names().contains(other)
            ? "That resource is deleted; remove what it left behind: "
                + leftovers.removal(List.of(other))
            : repair(other, leftovers.namespace()) + ".";
    return "ControlPlaneEndpoint %s needs ports or a VRRP router id of its own, but it is not known which ones"
            .formatted(endpoint)
        + " ControlPlaneEndpoint %s has: %s. %s"
            .formatted(other, damaged.getOrDefault(other, ""), remedy);
  }

  private String full(Map<Integer, String> inUse) {
    Set<String> living = new TreeSet<>(others.keySet());
    living.removeAll(leftovers.names());
    List<String> users = new ArrayList<>();
    if (!living.isEmpty()) {
      users.add("by ControlPlaneEndpoint " + String.join(", ", living));
    }
    inUse.forEach(
        (port, node) ->
            users.add("by another program on port %d of node %s".formatted(port, node)));
    if (!leftovers.names().isEmpty()) {
      users.add(
          "by what the deleted ControlPlaneEndpoint %s left behind, which goes with: %s"
              .formatted(
                  String.join(", ", leftovers.names()), leftovers.removal(leftovers.names())));
    }
    return "ControlPlaneEndpoint %s: each endpoint needs ten ports of its own, and all %d slots are in use. Add"
            .formatted(endpoint, PortSlot.COUNT)
        + " the address to an endpoint that exists, or make room. They are used "
        + String.join("; ", users);
  }
}
