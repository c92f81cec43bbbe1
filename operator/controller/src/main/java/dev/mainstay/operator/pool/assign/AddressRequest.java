package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.pool.plan.AddressMistakes;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.Excerpt;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a Service asks for, also in the words of MetalLB and kube-vip. A text that it does not give
 * is empty.
 *
 * @param addresses at most one of each family
 * @param mistake why its addresses cannot be read, or which limit it exceeds
 */
public record AddressRequest(
    List<IpAddress> addresses,
    Field asked,
    Field pool,
    String sharingKey,
    Optional<String> mistake) {
  public static final String POOL = "mainstay.dev/pool";
  public static final String SHARING_KEY = "mainstay.dev/sharing-key";

  /** Characters of a text. Two IPv6 addresses need 91. */
  public static final int MAX_TEXT = 1024;

  /**
   * More than a cluster has node ports by default. A Service that has an address may have more,
   * because the limit of its pool holds for it.
   */
  public static final int MAX_PORTS = 5000;

  // In each list, the first annotation that is given counts.
  private static final List<String> FOR_ADDRESSES =
      List.of(
          Labels.ADDRESSES,
          "metallb.io/loadBalancerIPs",
          "metallb.universe.tf/loadBalancerIPs",
          "kube-vip.io/loadbalancerIPs");
  private static final List<String> FOR_POOL =
      List.of(POOL, "metallb.io/address-pool", "metallb.universe.tf/address-pool");
  private static final List<String> FOR_SHARING =
      List.of(SHARING_KEY, "metallb.io/allow-shared-ip", "metallb.universe.tf/allow-shared-ip");

  /** {@code name}: where the Service says it, for messages. */
  public record Field(String name, String value) {
    static final Field NONE = new Field("", "");

    static Field of(String name, String text) {
      return new Field(name, text.length() > MAX_TEXT ? text : text.strip());
    }

    boolean tooLong() {
      return value.length() > MAX_TEXT;
    }

    boolean given() {
      return !value.isEmpty();
    }

    @Override
    public String toString() {
      return name + " " + Excerpt.quoted(value);
    }
  }

  public static boolean reads(String annotation) {
    return FOR_ADDRESSES.contains(annotation)
        || FOR_POOL.contains(annotation)
        || FOR_SHARING.contains(annotation);
  }

  static AddressRequest of(Service service, List<Family> families) {
    String old = Objects.requireNonNullElse(service.getSpec().getLoadBalancerIP(), "");
    Field asked = annotation(service, FOR_ADDRESSES).orElse(Field.of("spec.loadBalancerIP", old));
    Field pool = annotation(service, FOR_POOL).orElse(Field.NONE);
    Field key = annotation(service, FOR_SHARING).orElse(Field.NONE);
    List<String> texts =
        asked.given() && !asked.tooLong()
            ? List.of(asked.value().split("\\s*,\\s*", -1))
            : List.of();
    List<IpAddress> addresses = IpAddress.parseAll(texts);
    Optional<String> mistake = mistake(texts, addresses, families).map(why -> asked + " " + why);
    return new AddressRequest(
        mistake.isEmpty() ? addresses : List.of(),
        asked,
        pool,
        key.value(),
        excess(service, List.of(asked, pool, key)).or(() -> mistake));
  }

  private static Optional<String> excess(Service service, List<Field> texts) {
    if (service.getSpec().getPorts().size() > MAX_PORTS && !Request.hasOurAddress(service)) {
      return Optional.of(
          "spec.ports has more than %d entries. Split it into Services with the same annotation %s."
              .formatted(MAX_PORTS, SHARING_KEY));
    }
    return texts.stream()
        .filter(Field::tooLong)
        .findFirst()
        .map(
            text -> "%s has more than %d characters. Shorten it.".formatted(text.name(), MAX_TEXT));
  }

  private static Optional<String> mistake(
      List<String> texts, List<IpAddress> addresses, List<Family> families) {
    if (addresses.size() < texts.size()) {
      String text = String.join(",", texts);
      String example = AddressMistakes.looksLikeIpv6(text) ? "2001:db8::200" : "192.0.2.200";
      return AddressMistakes.ofSpelling(text)
          .or(
              () ->
                  Optional.of(
                      "is not an IP address. Write one like %s, without a prefix length or a port."
                          .formatted(example)));
    }
    if (addresses.stream().anyMatch(address -> address.inet().isAnyLocalAddress())) {
      return Optional.of(
          "requests DHCP, which is not supported. Remove it, and a pool assigns the address.");
    }
    Optional<String> unreachable =
        addresses.stream().flatMap(address -> AddressMistakes.ofKind(address).stream()).findFirst();
    if (unreachable.isPresent()) {
      return unreachable;
    }
    if (Set.copyOf(addresses).size() < addresses.size()) {
      return Optional.of("has the same address twice. Keep one.");
    }
    List<Family> asked = addresses.stream().map(IpAddress::family).distinct().toList();
    if (asked.size() < addresses.size()) {
      return Optional.of(
          "has several addresses of one family. Keep one, and create another Service for each"
              + " of the others.");
    }
    return families.containsAll(asked)
        ? Optional.empty()
        : Optional.of(
            "has an address of a family that spec.ipFamilies lacks. Remove it, or, in a"
                + " dual-stack cluster, set spec.ipFamilyPolicy to RequireDualStack.");
  }

  private static Optional<Field> annotation(Service service, List<String> keys) {
    return keys.stream()
        .flatMap(
            key ->
                Stream.ofNullable(Labels.annotation(service, key))
                    .map(text -> Field.of("annotation " + key, text)))
        .filter(Field::given)
        .findFirst();
  }

  Optional<IpAddress> address(Family family) {
    return addresses.stream().filter(address -> address.family() == family).findFirst();
  }

  boolean allows(Pool from) {
    return !pool.given() || pool.value().equals(from.name());
  }

  boolean isMetBy(Grant grant) {
    return mistake.isEmpty()
        && allows(grant.capacity().pool())
        && address(grant.address().family()).map(grant.address()::equals).orElse(true);
  }
}
