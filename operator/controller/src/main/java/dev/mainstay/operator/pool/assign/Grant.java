package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Ledger.Lease;
import dev.mainstay.operator.pool.plan.Offer;
import dev.mainstay.operator.protocol.net.IpAddress;

/** One address of one Service. */
public record Grant(Request service, Offer offer, IpAddress address) {
  Lease lease() {
    return new Lease(address, service.namespace(), service.name(), service.uid(), service.terms());
  }
}
