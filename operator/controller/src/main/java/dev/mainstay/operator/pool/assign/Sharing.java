package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.pool.plan.ReservedPorts;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.ServicePort;
import dev.mainstay.operator.status.PoolReason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a Service may use an address beside the Services that have it. */
final class Sharing {
  private Sharing() {}

  /** Empty if it may. {@code users}: the other Services with this address. */
  static Optional<Problem> objection(Grant wanted, List<Request> users) {
    return wanted
        .capacity()
        .reserved()
        .map(reserved -> onEndpoint(wanted, reserved))
        .orElseGet(() -> users.stream().flatMap(user -> onRange(wanted, user).stream()).findFirst())
        .or(() -> users.stream().flatMap(user -> portTaken(wanted, user).stream()).findFirst())
        .or(() -> unknownPorts(wanted, users));
  }

  /** Ports past the limit are not read, so they could be those of a neighbour or of the API. */
  private static Optional<Problem> unknownPorts(Grant wanted, List<Request> users) {
    if (users.isEmpty() && wanted.capacity().reserved().isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(Stream.of(wanted.service()), users.stream())
        .filter(service -> !service.ours() && service.ports().size() > AddressRequest.MAX_PORTS)
        .findFirst()
        .flatMap(
            service ->
                problem(
                    PoolReason.ADDRESS_TAKEN,
                    "%s has more than %d ports, so it cannot share %s. Remove some, or request another address."
                        .formatted(service.subject(), AddressRequest.MAX_PORTS, wanted.address())));
  }

  /**
   * Finds the address that a Service's sharing key leads to. Unrelated namespaces often have the
   * same key, such as "true", so their address counts only if the Service fits there.
   */
  static Optional<Grant> partner(Request service, Family family, Grants grants) {
    AddressRequest requested = service.requested();
    List<Grant> sameKey =
        grants
            .all()
            .filter(_ -> !requested.sharingKey().isEmpty())
            .filter(
                grant -> grant.service().requested().sharingKey().equals(requested.sharingKey()))
            .filter(
                grant ->
                    grant.address().family() == family && requested.allows(grant.capacity().pool()))
            .toList();
    return Stream.concat(
            sameKey.stream()
                .filter(grant -> grant.service().namespace().equals(service.namespace())),
            sameKey.stream().filter(grant -> fitsBeside(service, grant, grants)))
        .findFirst();
  }

  private static boolean fitsBeside(Request service, Grant other, Grants grants) {
    Pool pool = other.capacity().pool();
    return pool.sharesAcrossNamespaces()
        && other.capacity().usable().contains(other.address())
        && pool.spec().admits(service.namespace())
        && (pool.spec().autoAssign() || service.requested().pool().given())
        && grants.objection(new Grant(service, other.capacity(), other.address())).isEmpty();
  }

  private static Optional<Problem> onEndpoint(Grant wanted, ReservedPorts reserved) {
    String address =
        "%s, the API's address in %s"
            .formatted(wanted.address(), wanted.capacity().pool().subject());
    String otherwise =
        "or request a pool with a range by the annotation " + AddressRequest.POOL + ".";
    if (wanted.service().local()) {
      return problem(
          PoolReason.TRAFFIC_POLICY,
          "spec.externalTrafficPolicy is Local, but %s, does not follow pods. Set Cluster, %s"
              .formatted(address, otherwise));
    }
    return wanted.service().ports().stream()
        .filter(port -> reserved.has(port.number()))
        .findFirst()
        .map(
            port ->
                new Problem(
                    PoolReason.PORT_RESERVED,
                    "spec.ports has %d, which is reserved on %s. Choose a port outside %s, %s"
                        .formatted(port.number(), address, reserved, otherwise)));
  }

  private static Optional<Problem> onRange(Grant wanted, Request user) {
    Request service = wanted.service();
    String taken = "%s has the address %s".formatted(user.subject(), wanted.address());
    if (!user.namespace().equals(service.namespace())) {
      return acrossNamespaces(wanted, user)
          .map(
              remedy ->
                  new Problem(
                      PoolReason.ADDRESS_TAKEN,
                      "%s, and is in another namespace. Request another address, or %s to share it."
                          .formatted(taken, remedy)));
    }
    String key = service.requested().sharingKey();
    boolean bothAsk =
        Stream.of(service, user)
            .allMatch(s -> s.requested().addresses().contains(wanted.address()));
    if (!key.equals(user.requested().sharingKey()) || (key.isEmpty() && !bothAsk)) {
      return problem(
          PoolReason.ADDRESS_TAKEN,
          "%s. Request another address, or give both Services the same annotation %s to share it."
              .formatted(taken, AddressRequest.SHARING_KEY));
    }
    // One node holds the address for all of them, so it needs a pod of each.
    boolean samePods = !service.selector().isEmpty() && service.selector().equals(user.selector());
    return service.local() == user.local() && (!service.local() || samePods)
        ? Optional.empty()
        : problem(
            PoolReason.ADDRESS_TAKEN,
            taken
                + ". To share it, both need spec.externalTrafficPolicy Cluster, or Local with the"
                + " same spec.selector.");
  }

  /** Returns what has to change; empty if nothing. */
  private static Optional<String> acrossNamespaces(Grant wanted, Request user) {
    Request service = wanted.service();
    Pool pool = wanted.capacity().pool();
    // As with spec.namespaces, an edit of the pool takes no address away.
    boolean bothHaveIt =
        Stream.of(service, user).allMatch(s -> s.ours() && s.shown().contains(wanted.address()));
    String key = service.requested().sharingKey();
    List<String> changes = new ArrayList<>();
    if (!pool.sharesAcrossNamespaces() && !bothHaveIt) {
      changes.add("set spec.shareAcrossNamespaces in " + pool.subject());
    }
    if (key.isEmpty() || !key.equals(user.requested().sharingKey())) {
      changes.add("give both Services the same annotation " + AddressRequest.SHARING_KEY);
    }
    // The same selector finds different pods in each namespace.
    if (service.local() || user.local()) {
      changes.add("set spec.externalTrafficPolicy of both to Cluster");
    }
    return changes.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", changes));
  }

  private static Optional<Problem> portTaken(Grant wanted, Request user) {
    Optional<ServicePort> port =
        wanted.service().ports().stream().filter(new HashSet<>(user.ports())::contains).findFirst();
    return port.map(
        taken ->
            new Problem(
                PoolReason.PORT_TAKEN,
                "spec.ports has %s, which %s uses on %s. Choose another port, or another address."
                    .formatted(taken, user.subject(), wanted.address())));
  }

  private static Optional<Problem> problem(PoolReason reason, String text) {
    return Optional.of(new Problem(reason, text));
  }
}
