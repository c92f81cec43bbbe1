package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.AddressPoolSpec;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Who has which address of a pool. It is stored before a Service is told, and only if nobody else
 * has changed it, so two leaders cannot give an address twice.
 *
 * @param spec of the pool, so that its addresses stay if somebody removes its finalizer
 * @param freed addresses that a Service has had, the one that was freed first at the front
 */
public record Ledger(AddressPoolSpec spec, List<Lease> leases, List<IpAddress> freed) {
  /** Its key in the pool's ConfigMap. */
  public static final String KEY = "leases.json";

  /** The list would grow for ever in a large range. A forgotten address counts as never used. */
  private static final int MOST_FREED = 256;

  public Ledger {
    Objects.requireNonNull(spec);
    leases = List.copyOf(leases);
    freed = List.copyOf(freed);
  }

  /**
   * One address of one Service.
   *
   * @param terms hash of all that decided whether the Service may share the address
   * @param provisional whether the address has never worked for it, so that it can be taken back
   */
  public record Lease(
      IpAddress address,
      String namespace,
      String name,
      String uid,
      String terms,
      boolean provisional) {}

  public List<IpAddress> used() {
    return leases.stream().map(Lease::address).distinct().toList();
  }

  /** The ledger with these leases. {@code listed}: the pool's addresses; others are forgotten. */
  public Ledger next(AddressPoolSpec now, List<Lease> granted, AddressSet listed) {
    Set<IpAddress> free = new LinkedHashSet<>(freed);
    free.addAll(used());
    granted.forEach(lease -> free.remove(lease.address()));
    free.removeIf(address -> !listed.contains(address));
    return new Ledger(
        now, granted, free.stream().skip(Math.max(0, free.size() - MOST_FREED)).toList());
  }

  /** The longer an address has been free, the fewer clients still know it. */
  public Stream<IpAddress> longestFreeFirst(AddressSet free) {
    return Stream.concat(
        free.minus(AddressSet.of(freed)).stream(), freed.stream().filter(free::contains));
  }
}
