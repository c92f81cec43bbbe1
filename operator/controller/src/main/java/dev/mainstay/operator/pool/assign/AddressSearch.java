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
  private final List<PoolCapacity> offers;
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
      List<PoolCapacity> offers,
      Grants grants,
      Map<IpAddress, String> strangers,
      Map<IpAddress, List<Request>> shown) {
    this.offers =
        offers.stream()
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
    AddressRequest wish = service.wish();
    return service
        .shown(family)
        .filter(address -> !service.ours() && wish.address(family).orElse(address).equals(address))
        .filter(address -> !wish.pool().given() || listing(service, address).isPresent());
  }

  Optional<Problem> grant(Request service, Family family) {
    AddressRequest wish = service.wish();
    if (wish.mistake().isPresent()) {
      return wish.mistake().map(text -> new Problem(PoolReason.INVALID_REQUEST, text));
    }
    if (wish.pool().given() && offers.stream().noneMatch(offer -> wish.allows(offer.pool()))) {
      return problem(
          PoolReason.NO_POOL,
          "%s names no AddressPool. Create it, or name one of: kubectl get addresspools"
              .formatted(wish.pool()));
    }
    Optional<IpAddress> address = wish.address(family).or(() -> inherited(service, family));
    if (address.isPresent()) {
      return listing(service, address.get())
          .map(offer -> take(new Grant(service, offer, address.get())))
          .orElseGet(() -> skipped(address.get()).or(() -> unlisted(service, address.get())));
    }
    return Sharing.partner(service, family, grants)
        .map(shared -> take(new Grant(service, shared.offer(), shared.address())))
        .orElseGet(() -> any(service, family));
  }

  /** Of two pools that overlap, only one works. */
  private Optional<PoolCapacity> listing(Request service, IpAddress address) {
    return offers.stream()
        .filter(offer -> service.wish().allows(offer.pool()) && offer.listed().contains(address))
        .min(Comparator.comparing(offer -> offer.problem().isPresent()));
  }

  private Optional<Problem> skipped(IpAddress address) {
    return offers.stream()
        .flatMap(offer -> Stream.ofNullable(offer.skipped().get(address)))
        .findFirst()
        .flatMap(
            owner ->
                problem(
                    PoolReason.ADDRESS_TAKEN,
                    "%s %s. Ask for another address.".formatted(address, owner)));
  }

  private static Optional<Problem> unlisted(Request service, IpAddress address) {
    AddressRequest wish = service.wish();
    String pool =
        wish.pool().given()
            ? "AddressPool " + wish.pool().value() + " lacks"
            : "no AddressPool has";
    return problem(
        PoolReason.ADDRESS_NOT_IN_POOL,
        wish.addresses().contains(address)
            ? "%s asks for an address that %s. If %s is free, add it to the spec.addresses of a pool; or ask for another."
                .formatted(wish.asked(), pool, address)
            : "its status has %s from another load balancer, and %s it. Add it to a pool to keep it,"
                    .formatted(address, pool)
                + " or ask for a new address by naming a pool in the annotation "
                + AddressRequest.POOL
                + ".");
  }

  private Optional<Problem> any(Request service, Family family) {
    List<Problem> problems = new ArrayList<>();
    for (PoolCapacity offer : offers) {
      AddressRequest wish = service.wish();
      boolean asked =
          wish.pool().given() ? wish.allows(offer.pool()) : offer.pool().spec().autoAssign();
      if (asked && fits(service, offer, family)) {
        Optional<Problem> problem =
            closed(service, offer, family).or(() -> from(service, offer, family));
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
  private static boolean fits(Request service, PoolCapacity offer, Family family) {
    if (!offer.listed().isEmpty()) {
      return offer.listed().has(family);
    }
    return offer.pool().borrows()
        ? family == service.families().getFirst()
        : offer.pool().spec().addresses().stream()
            .anyMatch(entry -> AddressMistakes.looksLikeIpv6(entry) == (family == Family.IPV6));
  }

  private static Optional<Problem> noPool(Request service, Family family) {
    String addresses = family.label() + " addresses";
    return problem(
        PoolReason.NO_POOL,
        service.wish().pool().given()
            ? "%s names a pool without %s. Add some to it, or name another one."
                .formatted(service.wish().pool(), addresses)
            : "no AddressPool with autoAssign has %s. Create one (docs/services.md), or name a pool"
                    .formatted(addresses)
                + " in the annotation "
                + AddressRequest.POOL
                + ".");
  }

  private Optional<Problem> from(Request service, PoolCapacity offer, Family family) {
    AddressSet usable = offer.usable().only(family);
    if (offer.pool().borrows()) {
      List<Grant> all = usable.stream().map(address -> new Grant(service, offer, address)).toList();
      return all.stream()
          .min(Comparator.comparing(grant -> grants.objection(grant).isPresent()))
          .map(this::take)
          .orElseGet(() -> notReady(offer));
    }
    Set<IpAddress> busy = new HashSet<>(shown.keySet());
    busy.addAll(strangers.keySet());
    busy.addAll(offer.nodes().foreign().keySet());
    busy.addAll(offer.pool().ledger().used());
    grants.all().forEach(grant -> busy.add(grant.address()));
    AddressSet free = usable.minus(AddressSet.of(busy));
    // Any other address makes keepalived reload.
    AddressSet prepared = free.within(AddressSet.of(offer.prepared()));
    return offer
        .pool()
        .ledger()
        .longestFreeFirst(prepared.isEmpty() ? free : prepared)
        .findFirst()
        .map(address -> take(new Grant(service, offer, address)))
        .orElseGet(
            () ->
                problem(
                    PoolReason.POOL_FULL,
                    "%s has no free %s address. Add some to its spec.addresses, delete a Service, or share"
                            .formatted(offer.pool().subject(), family.label())
                        + " an address by the annotation "
                        + AddressRequest.SHARING_KEY
                        + "."));
  }

  private Optional<Problem> take(Grant wanted) {
    PoolCapacity offer = wanted.offer();
    Optional<Problem> problem =
        closed(wanted.service(), offer, wanted.address().family())
            .or(
                () ->
                    offer.usable().contains(wanted.address()) ? Optional.empty() : notReady(offer))
            .or(() -> elsewhere(wanted))
            .or(() -> grants.objection(wanted))
            .or(() -> stillShown(wanted))
            .or(() -> grants.limit(wanted));
    if (problem.isEmpty()) {
      grants.put(wanted);
    }
    return problem;
  }

  private static Optional<Problem> closed(Request service, PoolCapacity offer, Family family) {
    if (!offer.pool().spec().admits(service.namespace())) {
      return problem(
          PoolReason.NAMESPACE_NOT_ALLOWED,
          "%s does not serve the namespace %s. Add it to spec.namespaces there, or use another pool."
              .formatted(offer.pool().subject(), service.namespace()));
    }
    return offer.usable().has(family) ? Optional.empty() : notReady(offer);
  }

  private static Optional<Problem> notReady(PoolCapacity offer) {
    Pool pool = offer.pool();
    String otherwise =
        pool.deleted()
            ? "%s is being deleted. Use another pool.".formatted(pool.subject())
            : "%s cannot give the address yet. If this lasts, see: kubectl describe addresspool %s"
                .formatted(pool.subject(), pool.name());
    return problem(
        PoolReason.POOL_NOT_READY,
        offer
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
          "Service %s has %s from another load balancer. Ask for another address."
              .formatted(stranger, address));
    }
    return Optional.ofNullable(wanted.offer().nodes().foreign().get(address))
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
