package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Numbers that an endpoint gets once and then keeps: its slot, VRRP router ids, priorities and
 * interfaces. When a node joins, the numbers of the other nodes do not change.
 *
 * <p>It is stored with the rendered configuration, so that a resource that is deleted and created
 * again gets the numbers that its pods already use.
 *
 * @param slot number of the {@link PortSlot}
 * @param instances by virtual IP
 */
public record Allocation(int slot, Map<IpAddress, Instance> instances) {
  /**
   * These priorities are far apart, so that two backups do not take over at the same time and both
   * announce the address. With advertisements every 50 ms, a difference of 10 would delay the
   * second backup by only 2 ms.
   */
  private static final List<Integer> FIRST_PRIORITIES = List.of(254, 170, 85);

  public Allocation {
    instances = Map.copyOf(instances);
  }

  /** {@code seats} by node name. */
  public record Instance(int routerId, Map<String, VrrpMember> seats) {
    public Instance {
      seats = Map.copyOf(seats);
    }
  }

  public Set<Integer> routerIds() {
    return instances.values().stream()
        .map(Instance::routerId)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether the node has a seat in any instance. */
  public boolean seats(String node) {
    return instances.values().stream().anyMatch(i -> i.seats().containsKey(node));
  }

  /**
   * A node's place in one instance.
   *
   * @param priority VRRP priority 1 to 254, unique in the instance
   * @param iface interface that has the address
   * @param source address of the node on that interface; null if an older version stored the seat
   */
  public record VrrpMember(int priority, String iface, @Nullable IpAddress source) {
    private VrrpMember withPriority(int other) {
      return new VrrpMember(other, iface, source);
    }
  }

  /**
   * Preferences from the spec.
   *
   * @param preferred by virtual IP, the node that should have the highest priority
   * @param firstRouterId the search for a free router id starts here, 1 to 255
   */
  public record Wishes(Map<IpAddress, String> preferred, int firstRouterId) {
    public Wishes {
      preferred = Map.copyOf(preferred);
    }
  }

  /**
   * Returns an allocation that keeps the existing numbers, adds missing ones in the order of the
   * nodes' names, and drops addresses that are no longer wanted. The highest priority is reserved
   * for the preferred node. If the spec names another preferred node later, the two nodes swap
   * their priorities.
   *
   * @param wanted by virtual IP, in the order in which router ids are given, the place of each node
   *     that should have a seat
   * @param leaving nodes that lose their seats; all others keep theirs, even if not wanted now
   * @param foreignRouterIds router ids of other resources
   */
  public Allocation extend(
      Map<IpAddress, Map<String, Placement>> wanted,
      Collection<String> leaving,
      Collection<Integer> foreignRouterIds,
      Wishes wishes) {
    Set<Integer> usedIds = new TreeSet<>(foreignRouterIds);
    usedIds.addAll(routerIds());
    Map<IpAddress, Instance> next = new TreeMap<>();
    wanted.forEach(
        (address, places) -> {
          Instance old = instances.get(address);
          int routerId = old != null ? old.routerId() : firstFree(usedIds, wishes.firstRouterId());
          usedIds.add(routerId);
          Map<String, VrrpMember> seats = new TreeMap<>(old != null ? old.seats() : Map.of());
          seats.keySet().removeAll(leaving);
          String preferred = wishes.preferred().get(address);
          new TreeMap<>(places).forEach((node, place) -> seat(seats, node, place, preferred));
          if (preferred != null) {
            promote(seats, preferred);
          }
          next.put(address, new Instance(routerId, seats));
        });
    return new Allocation(slot, next);
  }

  private static void seat(
      Map<String, VrrpMember> seats, String node, Placement place, @Nullable String preferred) {
    VrrpMember kept = seats.get(node);
    boolean mayBeFirst = preferred == null || preferred.equals(node);
    int priority = kept != null ? kept.priority() : freePriority(seats.values(), mayBeFirst);
    seats.put(node, new VrrpMember(priority, place.iface(), place.source()));
  }

  private static void promote(Map<String, VrrpMember> seats, String preferred) {
    VrrpMember own = seats.get(preferred);
    if (own == null) {
      return;
    }
    seats.entrySet().stream()
        .filter(seat -> seat.getValue().priority() > own.priority())
        .max(Comparator.comparingInt(seat -> seat.getValue().priority()))
        .ifPresent(
            first -> {
              seats.put(preferred, own.withPriority(first.getValue().priority()));
              seats.put(first.getKey(), first.getValue().withPriority(own.priority()));
            });
  }

  private static int firstFree(Set<Integer> used, int from) {
    for (int i = 0; i < 255; i++) {
      int id = (from - 1 + i) % 255 + 1;
      if (!used.contains(id)) {
        return id;
      }
    }
    throw new IllegalStateException("more than 255 VRRP instances");
  }

  /** One of the first priorities if it is free, otherwise the middle of the widest gap. */
  private static int freePriority(Collection<VrrpMember> seats, boolean mayBeFirst) {
    Set<Integer> used = new TreeSet<>();
    if (!mayBeFirst) {
      used.add(FIRST_PRIORITIES.getFirst());
    }
    seats.forEach(seat -> used.add(seat.priority()));
    for (int first : FIRST_PRIORITIES) {
      if (!used.contains(first)) {
        return first;
      }
    }
    List<Integer> marks = new ArrayList<>(used);
    marks.addFirst(0);
    int best = 0;
    int width = 0;
    for (int i = 1; i < marks.size(); i++) {
      int gap = marks.get(i) - marks.get(i - 1);
      if (gap > width) {
        width = gap;
        best = marks.get(i - 1) + gap / 2;
      }
    }
    if (width < 2) {
      throw new IllegalStateException("more than 254 candidates for one address");
    }
    return best;
  }
}
