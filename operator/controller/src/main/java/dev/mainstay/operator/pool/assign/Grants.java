package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolPolicy;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.PoolReason;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The addresses that are given so far in one round. A Service has at most one of each family. */
final class Grants {
  /** A port takes up to 11 bytes of its pool's ConfigMap, which has 1 MiB. */
  private static final int MOST_PORTS_IN_POOL = 80_000;

  /** A Service with so few does not suffer for the large ones. */
  private static final int FEW_PORTS = 32;

  private record Key(String uid, Family family) {}

  private final Map<Key, Grant> byService = new LinkedHashMap<>();

  Optional<Grant> of(Request service, Family family) {
    return Optional.ofNullable(byService.get(new Key(service.uid(), family)));
  }

  /** Replaces the Service's address of that family. */
  void put(Grant grant) {
    byService.put(new Key(grant.service().uid(), grant.address().family()), grant);
  }

  Stream<Grant> all() {
    return byService.values().stream();
  }

  /** Present if the address would be one more than all pools together may have in use. */
  Optional<Problem> limit(Grant wanted) {
    if (wanted.capacity().pool().borrows()) {
      return Optional.empty();
    }
    Key replaced = new Key(wanted.service().uid(), wanted.address().family());
    Set<IpAddress> used = new HashSet<>();
    byService.forEach(
        (key, grant) -> {
          if (!key.equals(replaced) && !grant.capacity().pool().borrows()) {
            used.add(grant.address());
          }
        });
    if (used.contains(wanted.address()) || used.size() < PoolPolicy.MOST_IN_USE) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            PoolReason.TOO_MANY_ADDRESSES,
            "the pools of this cluster have %d addresses in use, and VRRP has no router IDs left."
                    .formatted(used.size())
                + " Delete a Service, or share an address by the annotation "
                + AddressRequest.SHARING_KEY
                + "."));
  }

  /** Why the Service cannot use the address beside those that have it; empty if it can. */
  Optional<Problem> objection(Grant wanted) {
    return Sharing.objection(
            wanted,
            all()
                .filter(grant -> grant.address().equals(wanted.address()))
                .map(Grant::service)
                .filter(user -> !user.uid().equals(wanted.service().uid()))
                .toList())
        .or(() -> tooManyPorts(wanted));
  }

  private Optional<Problem> tooManyPorts(Grant wanted) {
    Request service = wanted.service();
    Pool pool = wanted.capacity().pool();
    if (service.ports().size() <= FEW_PORTS) {
      return Optional.empty();
    }
    int used =
        all()
            .filter(grant -> grant.capacity().pool().name().equals(pool.name()))
            .map(Grant::service)
            .filter(user -> !user.uid().equals(service.uid()))
            .mapToInt(user -> user.ports().size())
            .sum();
    return used + service.ports().size() * service.families().size() <= MOST_PORTS_IN_POOL
        ? Optional.empty()
        : Optional.of(
            new Problem(
                PoolReason.POOL_FULL,
                "with its spec.ports, %s would serve more than %d ports. Remove some, or use another pool."
                    .formatted(pool.subject(), MOST_PORTS_IN_POOL)));
  }
}
