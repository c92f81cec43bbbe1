package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What one pool has to give.
 *
 * @param listed the addresses that its spec names, or those of its endpoint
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
    List<IpAddress> listed,
    List<IpAddress> prepared,
    List<IpAddress> usable,
    Optional<Problem> problem,
    Optional<ReservedPorts> reserved,
    Predicate<IpAddress> keeps) {
  public Pool pool() {
    return nodes.pool();
  }
}
