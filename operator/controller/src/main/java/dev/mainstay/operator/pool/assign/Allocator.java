package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Ledger.Lease;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.PoolReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the addresses of all pools to all Services. Those that have an address come first, then
 * those that ask for a certain one, so a Service without a request takes nothing from the others.
 */
public final class Allocator {
  private final List<PoolCapacity> capacities;
  private final List<Request> services;
  private final Grants grants = new Grants();
  private final AddressSearch search;

  private record Claim(Request service, Family family) {}

  private Allocator(
      List<PoolCapacity> capacities, List<Request> services, Map<IpAddress, String> strangers) {
    this.capacities = capacities;
    this.services = services;
    Map<IpAddress, List<Request>> shown = new HashMap<>();
    for (Request service : services) {
      service.shown().forEach(a -> shown.computeIfAbsent(a, _ -> new ArrayList<>()).add(service));
    }
    search = new AddressSearch(capacities, grants, strangers, shown);
  }

  /**
   * Decides.
   *
   * @param services all that are served, oldest first; the lease of any other one ends
   * @param strangers by address, a Service of another load balancer that has it
   */
  public static Assignments of(
      List<PoolCapacity> capacities, List<Request> services, Map<IpAddress, String> strangers) {
    var allocator = new Allocator(capacities, services, strangers);
    allocator.leased().forEach(allocator::keep);
    allocator.remembered().forEach(allocator::keep);
    Map<String, Problem> refusals = allocator.grantTheRest();
    return new Assignments(allocator.grants.all().toList(), refusals);
  }

  /** If an edit ends the sharing of an address, the Service that was not edited keeps it. */
  private Stream<Grant> leased() {
    Map<String, Request> byUid = services.stream().collect(Collectors.toMap(Request::uid, s -> s));
    List<Grant> unchanged = new ArrayList<>();
    List<Grant> edited = new ArrayList<>();
    for (PoolCapacity capacity : capacities) {
      for (Lease lease : capacity.pool().ledger().leases()) {
        Request service = byUid.get(lease.uid());
        if (service != null) {
          var grant = new Grant(service, capacity, lease.address());
          (service.terms().equals(lease.terms()) ? unchanged : edited).add(grant);
        }
      }
    }
    return Stream.concat(unchanged.stream(), edited.stream());
  }

  /** A Service's status still has its address when the ledger is lost. */
  private List<Grant> remembered() {
    List<Grant> found = new ArrayList<>();
    for (Request service : services) {
      for (IpAddress address : service.ours() ? service.shown() : List.<IpAddress>of()) {
        if (grants.of(service, address.family()).isEmpty()) {
          Stream.concat(
                  capacities.stream().filter(capacity -> capacity.pool().owned().contains(address)),
                  capacities.stream()
                      .filter(
                          capacity ->
                              capacity.problem().isEmpty() && capacity.listed().contains(address)))
              .findFirst()
              .ifPresent(capacity -> found.add(new Grant(service, capacity, address)));
        }
      }
    }
    return found;
  }

  private void keep(Grant grant) {
    Request service = grant.service();
    Family family = grant.address().family();
    // A Service has two leases if the operator was stopped while it moved it to another pool.
    boolean first =
        grants.of(service, family).isEmpty() || service.shown().contains(grant.address());
    if (first
        && service.families().contains(family)
        && grant.capacity().keeps().test(grant.address())
        && !grant.wasMistaken()
        && grants.objection(grant).isEmpty()) {
      grants.put(grant);
    }
  }

  /** Returns by uid why a Service does not have what it asks for. */
  private Map<String, Problem> grantTheRest() {
    List<Claim> open =
        services.stream()
            .flatMap(
                service -> service.families().stream().map(family -> new Claim(service, family)))
            .filter(
                c ->
                    grants.of(c.service, c.family).filter(c.service.requested()::isMetBy).isEmpty())
            .sorted(
                Comparator.<Claim, Boolean>comparing(
                        c -> search.inherited(c.service, c.family).isEmpty())
                    .thenComparing(c -> c.service.requested().address(c.family).isEmpty()))
            .toList();
    Map<Claim, Problem> problems = new LinkedHashMap<>();
    for (Claim claim : open) {
      search.grant(claim.service, claim.family).ifPresent(problem -> problems.put(claim, problem));
    }
    Map<String, Problem> refusals = new HashMap<>();
    problems.forEach(
        (claim, problem) -> {
          if (!isOptional(claim, problem)) {
            refusals.putIfAbsent(claim.service.uid(), problem);
          }
        });
    return refusals;
  }

  /** With PreferDualStack, one address is enough if no pool has the other family. */
  private boolean isOptional(Claim claim, Problem problem) {
    Request service = claim.service;
    return !service.needsAll()
        && problem.reason() == PoolReason.NO_POOL
        && grants.of(service, claim.family).isEmpty()
        && service.families().stream().anyMatch(family -> grants.of(service, family).isPresent());
  }
}
