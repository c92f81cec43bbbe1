package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The {@link PortSlot} and the VRRP router ids from the view of one resource: its own, and those
 * that it may not take because another one has them.
 *
 * @param own numbers that it has; empty for a new resource, and if its ConfigMap is gone
 * @param lost numbers that its status shows; used if {@code own} is empty
 * @param others by resource name, the numbers of the others; includes deleted resources whose data
 *     plane still runs
 */
public record SlotAllocator(
    Optional<Allocation> own, Optional<Allocation> lost, Map<String, Allocation> others) {
  public SlotAllocator {
    others = Map.copyOf(others);
  }

  /** Router ids of all other resources. */
  public Set<Integer> foreignRouterIds() {
    return others.values().stream()
        .flatMap(a -> a.routerIds().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Ports on which no other program may listen: all ports of the slots that no resource has. Empty
   * if this resource has its slot already.
   */
  public Set<Integer> portsToTry() {
    if (own.filter(a -> !a.instances().isEmpty()).isPresent()) {
      return new TreeSet<>();
    }
    Set<Integer> taken = slots();
    return IntStream.range(0, PortSlot.COUNT)
        .filter(slot -> !taken.contains(slot))
        .flatMap(slot -> new PortSlot(slot).ports())
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the resource's numbers, or a slot that it could have. The slot is the lowest one that
   * no resource has and on whose ports no other program listens; -1 if there is none.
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

  /** Those of the tried ports on which a program listens. */
  public static Map<Integer, String> inUse(Map<Integer, String> tried) {
    Map<Integer, String> used = new TreeMap<>(tried);
    used.values().removeIf(String::isEmpty);
    return used;
  }
}
