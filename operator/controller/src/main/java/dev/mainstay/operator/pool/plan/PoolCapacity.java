package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What one pool has to give.
 *
 * @param listed the addresses that its spec names, or those of its endpoint; without those that it
 *     skips
 * @param skipped by IPv6 address of its ranges that it leaves out, the owner as the end of a
 *     sentence
 * @param claimed the ranges that no other pool may take
 * @param limit how many addresses it may have in use beside those of the other pools
 * @param prepared addresses that get a VRRP instance, also while no Service has them
 * @param usable addresses that a Service can get now; none while the pool is starting or stalled,
 *     unless only the other family is
 * @param problem why it is stalled
 * @param reserved present if the addresses are those of an endpoint
 * @param keeps whether a Service that has an address keeps it. It does not if that would endanger
 *     the API
 */
public record PoolCapacity(
    PoolNodes nodes,
    AddressSet listed,
    Map<IpAddress, String> skipped,
    AddressSet claimed,
    int limit,
    List<IpAddress> prepared,
    AddressSet usable,
    Optional<Problem> problem,
    Optional<ReservedPorts> reserved,
    Predicate<IpAddress> keeps) {
  /** The addresses of an endpoint need no instances, so no limit applies to them. */
  static PoolCapacity borrowed(
      PoolNodes nodes,
      AddressSet listed,
      AddressSet usable,
      Optional<Problem> problem,
      Optional<ReservedPorts> reserved,
      Predicate<IpAddress> keeps) {
    return new PoolCapacity(
        nodes,
        listed,
        Map.of(),
        AddressSet.EMPTY,
        Integer.MAX_VALUE,
        List.of(),
        usable,
        problem,
        reserved,
        keeps);
  }

  public Pool pool() {
    return nodes.pool();
  }

  /** How many more addresses Services can get while these are taken. */
  public int free(Set<IpAddress> taken) {
    int left =
        listed.minus(AddressSet.of(taken)).minus(AddressSet.of(nodes.foreign().keySet())).size();
    return Math.clamp((long) limit - taken.size(), 0, left);
  }
}
