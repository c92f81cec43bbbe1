package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.AddressMistakes;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.PoolReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds an address for a Service, and grants it. Each method returns why that is not possible. */
final class AddressSearch {
  private final List<PoolCapacity> capacities;
  private final Grants grants;
  private final Map<IpAddress, String> strangers;
  private final Map<IpAddress, List<Request>> shown;

  /**
   * Creates it.
   *
   * @param strangers by address, a Service of another load balancer that has it
   * @param shown by address, the served Services that have it in their status
   */
  AddressSearch(
      List<PoolCapacity> capacities,
      Grants grants,
      Map<IpAddress, String> strangers,
      Map<IpAddress, List<Request>> shown) {
    this.capacities =
        capacities.stream()
            .sorted(
                Comparator.<PoolCapacity, Boolean>comparing(o -> o.pool().borrows())
                    .thenComparing(o -> o.pool().name()))
            .toList();
    this.grants = grants;
    this.strangers = strangers;
    this.shown = shown;
  }

  /** The address that another load balancer gave it, unless it asks for something else. */
  Optional<IpAddress> inherited(Request service, Family family) {
    AddressRequest requested = service.requested();
    return service
        .shown(family)
        .filter(
            address -> !service.ours() && requested.address(family).orElse(address).equals(address))
        .filter(address -> !requested.pool().given() || listing(service, address).isPresent());
  }

  Optional<Problem> grant(Request service, Family family) {
    AddressRequest requested = service.requested();
    if (requested.mistake().isPresent()) {
      return requested.mistake().map(text -> new Problem(PoolReason.INVALID_REQUEST, text));
    }
    if (requested.pool().given()
        && capacities.stream().noneMatch(capacity -> requested.allows(capacity.pool()))) {
      return problem(
          PoolReason.NO_POOL,
          "%s names no AddressPool. Create it, or name one of: kubectl get addresspools"
              .formatted(requested.pool()));
    }
    Optional<IpAddress> address = requested.address(family).or(() -> inherited(service, family));
    if (address.isPresent()) {
      return listing(service, address.get())
          .map(capacity -> take(new Grant(service, capacity, address.get())))
          .orElseGet(() -> skipped(address.get()).or(() -> unlisted(service, address.get())));
    }
    return Sharing.partner(service, family, grants)
        .map(shared -> take(new Grant(service, shared.capacity(), shared.address())))
        .orElseGet(() -> any(service, family));
  }

  /** Of two pools that overlap, only one works. */
  private Optional<PoolCapacity> listing(Request service, IpAddress address) {
    return capacities.stream()
        .filter(
            capacity ->
                service.requested().allows(capacity.pool()) && capacity.listed().contains(address))
        .min(Comparator.comparing(capacity -> capacity.problem().isPresent()));
  }

  private Optional<Problem> skipped(IpAddress address) {
    return capacities.stream()
        .flatMap(capacity -> Stream.ofNullable(capacity.skipped().get(address)))
        .findFirst()
        .flatMap(
            owner ->
                problem(
                    PoolReason.ADDRESS_TAKEN,
                    "%s %s. Request another address.".formatted(address, owner)));
  }

  private static Optional<Problem> unlisted(Request service, IpAddress address) {
    AddressRequest requested = service.requested();
    String pool =
        requested.pool().given()
            ? "AddressPool " + requested.pool().value() + " lacks"
            : "no AddressPool has";
    return problem(
        PoolReason.ADDRESS_NOT_IN_POOL,
        requested.addresses().contains(address)
            ? ("%s requests an address that %s. If %s is free, add it to the spec.addresses"
                    + " of a pool; or request another.")
                .formatted(requested.asked(), pool, address)
            : "its status has %s from another load balancer, and %s it. Add it to a pool to keep it,"
                    .formatted(address, pool)
                + " or request a new address by naming a pool in the annotation "
                + AddressRequest.POOL
                + ".");
  }

  private Optional<Problem> any(Request service, Family family) {
    List<Problem> problems = new ArrayList<>();
    for (PoolCapacity capacity : capacities) {
      AddressRequest requested = service.requested();
      boolean asked =
          requested.pool().given()
              ? requested.allows(capacity.pool())
              : capacity.pool().spec().autoAssign();
      if (asked && fits(service, capacity, family)) {
        Optional<Problem> problem =
            closed(service, capacity, family).or(() -> from(service, capacity, family));
        if (problem.isEmpty()) {
          return problem;
        }
        problems.add(problem.get());
      }
    }
    // A pool for other namespaces is the least likely to be the one that is meant.
    return problems.stream()
        .min(Comparator.comparing(problem -> problem.reason() == PoolReason.NAMESPACE_NOT_ALLOWED))
        .or(() -> noPool(service, family));
  }

  /** A pool whose addresses cannot be read may be the one that is meant. */
  private static boolean fits(Request service, PoolCapacity capacity, Family family) {
    if (!capacity.listed().isEmpty()) {
      return capacity.listed().has(family);
    }
    return capacity.pool().borrows()
        ? family == service.families().getFirst()
        : capacity.pool().spec().addresses().stream()
            .anyMatch(entry -> AddressMistakes.looksLikeIpv6(entry) == (family == Family.IPV6));
  }

  private static Optional<Problem> noPool(Request service, Family family) {
    String addresses = family.label() + " addresses";
    return problem(
        PoolReason.NO_POOL,
        service.requested().pool().given()
            ? "%s names a pool without %s. Add some to it, or name another one."
                .formatted(service.requested().pool(), addresses)
            : "no AddressPool with autoAssign has %s. Create one (docs/services.md), or name a pool"
                    .formatted(addresses)
                + " in the annotation "
                + AddressRequest.POOL
                + ".");
  }

  private Optional<Problem> from(Request service, PoolCapacity capacity, Family family) {
    AddressSet usable = capacity.usable().only(family);
    if (capacity.pool().borrows()) {
      List<Grant> all =
          usable.stream().map(address -> new Grant(service, capacity, address)).toList();
      return all.stream()
          .min(Comparator.comparing(grant -> grants.objection(grant).isPresent()))
          .map(this::take)
          .orElseGet(() -> notReady(capacity));
    }
    Set<IpAddress> busy = new HashSet<>(shown.keySet());
    busy.addAll(strangers.keySet());
    busy.addAll(capacity.nodes().foreign().keySet());
    busy.addAll(capacity.pool().ledger().used());
    grants.all().forEach(grant -> busy.add(grant.address()));
    AddressSet free = usable.minus(AddressSet.of(busy));
    // Any other address makes keepalived reload.
    AddressSet prepared = free.within(AddressSet.of(capacity.prepared()));
    return capacity
        .pool()
        .ledger()
        .longestFreeFirst(prepared.isEmpty() ? free : prepared)
        .findFirst()
        .map(address -> take(new Grant(service, capacity, address)))
        .orElseGet(
            () ->
                problem(
                    PoolReason.POOL_FULL,
                    "%s has no free %s address. Add some to its spec.addresses, delete a Service, or share"
                            .formatted(capacity.pool().subject(), family.label())
                        + " an address by the annotation "
                        + AddressRequest.SHARING_KEY
                        + "."));
  }

  private Optional<Problem> take(Grant wanted) {
    PoolCapacity capacity = wanted.capacity();
    Optional<Problem> problem =
        closed(wanted.service(), capacity, wanted.address().family())
            .or(
                () ->
                    capacity.usable().contains(wanted.address())
                        ? Optional.empty()
                        : notReady(capacity))
            .or(() -> elsewhere(wanted))
            .or(() -> grants.objection(wanted))
            .or(() -> stillShown(wanted))
            .or(() -> grants.limit(wanted));
    if (problem.isEmpty()) {
      grants.put(wanted);
    }
    return problem;
  }

  private static Optional<Problem> closed(Request service, PoolCapacity capacity, Family family) {
    if (!capacity.pool().spec().admits(service.namespace())) {
      return problem(
          PoolReason.NAMESPACE_NOT_ALLOWED,
          "%s does not serve the namespace %s. Add it to spec.namespaces there, or use another pool."
              .formatted(capacity.pool().subject(), service.namespace()));
    }
    return capacity.usable().has(family) ? Optional.empty() : notReady(capacity);
  }

  private static Optional<Problem> notReady(PoolCapacity capacity) {
    Pool pool = capacity.pool();
    String otherwise =
        pool.deleted()
            ? "%s is being deleted. Use another pool, or undo the deletion: see docs/services.md."
                .formatted(pool.subject())
            : "%s cannot assign the address yet. If this persists, see: kubectl describe addresspool %s"
                .formatted(pool.subject(), pool.name());
    return problem(
        PoolReason.POOL_NOT_READY,
        capacity
            .problem()
            .map(problem -> "its pool is stalled. " + problem.message())
            .orElse(otherwise));
  }

  private Optional<Problem> elsewhere(Grant wanted) {
    IpAddress address = wanted.address();
    String stranger = strangers.get(address);
    if (stranger != null) {
      return problem(
          PoolReason.ADDRESS_TAKEN,
          "Service %s has %s from another load balancer. Request another address."
              .formatted(stranger, address));
    }
    return Optional.ofNullable(wanted.capacity().nodes().foreign().get(address))
        .map(machine -> Problem.foreignOwner(address, machine));
  }

  /** kube-proxy serves an address for each Service whose status has it, even without a lease. */
  private Optional<Problem> stillShown(Grant wanted) {
    List<Request> users = shown.getOrDefault(wanted.address(), List.of());
    return users.contains(wanted.service()) ? Optional.empty() : Sharing.objection(wanted, users);
  }

  private static Optional<Problem> problem(PoolReason reason, String text) {
    return Optional.of(new Problem(reason, text));
  }
}
