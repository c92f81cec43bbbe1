package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses that are given so far in one round. A Service has at most one of each family. */
final class Grants {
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

  /** Why the Service cannot use the address beside those that have it; empty if it can. */
  Optional<Problem> objection(Grant wanted) {
    return Sharing.objection(
        wanted,
        all()
            .filter(grant -> grant.address().equals(wanted.address()))
            .map(Grant::service)
            .filter(user -> !user.uid().equals(wanted.service().uid()))
            .toList());
  }
}
