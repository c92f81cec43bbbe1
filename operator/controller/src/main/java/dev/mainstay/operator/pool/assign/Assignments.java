package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.pool.plan.Ledger.Lease;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a round.
 *
 * @param refusals by uid, why a Service does not have what it asks for. It may still have its
 *     former address
 */
public record Assignments(List<Grant> grants, Map<String, Problem> refusals) {
  /** In the order of the Service's families. */
  public List<Grant> of(Request service) {
    return grants.stream()
        .filter(grant -> grant.service().uid().equals(service.uid()))
        .sorted(Comparator.comparingInt(g -> service.families().indexOf(g.address().family())))
        .toList();
  }

  /** By address in use, its Services. */
  public SortedMap<IpAddress, List<Request>> users(Pool pool) {
    return in(pool)
        .collect(
            Collectors.groupingBy(
                Grant::address,
                TreeMap::new,
                Collectors.mapping(Grant::service, Collectors.toList())));
  }

  public Ledger ledger(PoolCapacity capacity) {
    Pool pool = capacity.pool();
    List<Lease> leases = in(pool).map(Grant::lease).toList();
    return pool.ledger().next(pool.spec(), leases, capacity.listed());
  }

  public List<Use> uses(Pool pool) {
    return users(pool).entrySet().stream()
        .map(
            entry ->
                new Use(
                    entry.getKey(),
                    entry.getValue().stream().flatMap(s -> s.ports().stream()).sorted().toList(),
                    entry.getValue().stream().flatMap(s -> s.healthPort().stream()).toList()))
        .toList();
  }

  /** In an order that does not depend on the order of the decisions, so that texts stay equal. */
  private Stream<Grant> in(Pool pool) {
    return grants.stream()
        .filter(grant -> grant.capacity().pool().name().equals(pool.name()))
        .sorted(Comparator.comparing(Grant::address).thenComparing(g -> g.service().subject()));
  }
}
