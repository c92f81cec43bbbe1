package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Hold;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.SlotAllocator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The check whether an endpoint can have ports and VRRP router ids, and what to do if it cannot.
 *
 * @param endpoint name of the resource
 * @param damaged by resource name, why the numbers of this endpoint are unknown
 * @param leftovers data planes of other endpoints whose resource is deleted
 */
public record AllocationCheck(
    String endpoint, SlotAllocator slots, Map<String, String> damaged, Leftovers leftovers) {
  public AllocationCheck {

    damaged = Map.copyOf(damaged);
  }

  /**
   * Checks whether this endpoint can get the numbers that it needs. Problems of other endpoints do
   * not affect an endpoint that has all its numbers.
   *
   * @param addresses its virtual IPs; each needs a router id
   * @param tried as for {@link SlotAllocator#allocation}; empty before the ports have been tried
   */
  public Verdict mayBeGiven(Collection<IpAddress> addresses, Map<Integer, String> tried) {
    Allocation has = slots.allocation(tried);
    if (has.slot() >= 0 && has.instances().keySet().containsAll(addresses)) {
      return new Allow();
    }
    if (!damaged.isEmpty()) {
      return new Hold(EndpointReason.NUMBERS_UNKNOWN, unknown());
    }
    if (has.slot() < 0) {
      return new Reject(EndpointReason.TOO_MANY_ENDPOINTS, full(SlotAllocator.inUse(tried)));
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
    return ("Restore it from a backup, or run kubectl -n %s delete configmap %s: the"
                + " nodes keep the configuration")
            .formatted(namespace, Names.vip(endpoint))
        + " they have, and the ConfigMap is recreated from the resource's status";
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
    Set<String> living = new TreeSet<>(slots.others().keySet());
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
          "by what the deleted ControlPlaneEndpoint %s left behind, which you can remove with: %s"
              .formatted(
                  String.join(", ", leftovers.names()), leftovers.removal(leftovers.names())));
    }
    return "ControlPlaneEndpoint %s: each endpoint needs ten ports of its own, and all %d slots are in use. Add"
            .formatted(endpoint, PortSlot.COUNT)
        + " the address to an existing endpoint, or free a slot. They are used "
        + String.join("; ", users);
  }
}
