package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Ledger.Lease;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.protocol.net.IpAddress;

/** One address of one Service. */
public record Grant(Request service, PoolCapacity capacity, IpAddress address) {
  Lease lease() {
    return new Lease(
        address,
        service.namespace(),
        service.name(),
        service.uid(),
        service.terms(),
        isProvisional());
  }

  /**
   * Whether the nodes have found another machine on a new address. They look at free addresses only
   * once a minute, and again before they take one.
   */
  boolean wasMistaken() {
    return capacity.nodes().foreign().containsKey(address) && isProvisional();
  }

  private boolean isProvisional() {
    return !capacity.nodes().hold(address)
        && capacity.pool().ledger().leases().stream()
            .filter(lease -> lease.address().equals(address) && lease.uid().equals(service.uid()))
            .map(Lease::provisional)
            .findFirst()
            .orElseGet(() -> !service.shown().contains(address));
  }
}
