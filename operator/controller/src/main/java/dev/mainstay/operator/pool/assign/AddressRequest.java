package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.pool.plan.AddressMistakes;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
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
 * @param mistake why its addresses cannot be read
 */
public record AddressRequest(
    List<IpAddress> addresses,
    Field asked,
    Field pool,
    String sharingKey,
    Optional<String> mistake) {
  public static final String POOL = "mainstay.dev/pool";
  public static final String SHARING_KEY = "mainstay.dev/sharing-key";
  private static final List<String> METALLB = List.of("metallb.io/", "metallb.universe.tf/");

  /** {@code name}: where the Service says it, for messages. */
  public record Field(String name, String value) {
    static final Field NONE = new Field("", "");

    boolean given() {
      return !value.isEmpty();
    }

    @Override
    public String toString() {
      return name + " " + Problem.quoted(value);
    }
  }

  static AddressRequest of(Service service, List<Family> families) {
    String old = Objects.requireNonNullElse(service.getSpec().getLoadBalancerIP(), "").strip();
    Field asked =
        annotation(service, Labels.ADDRESSES, "loadBalancerIPs")
            .or(() -> annotation(service, "kube-vip.io/loadbalancerIPs"))
            .orElse(new Field("spec.loadBalancerIP", old));
    List<String> texts = asked.given() ? List.of(asked.value().split("\\s*,\\s*", -1)) : List.of();
    List<IpAddress> addresses = IpAddress.parseAll(texts);
    Optional<String> mistake = mistake(texts, addresses, families).map(why -> asked + " " + why);
    return new AddressRequest(
        mistake.isEmpty() ? addresses : List.of(),
        asked,
        annotation(service, POOL, "address-pool").orElse(Field.NONE),
        annotation(service, SHARING_KEY, "allow-shared-ip").orElse(Field.NONE).value(),
        mistake);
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
                      "is no address. Write one like %s, without a prefix length or a port."
                          .formatted(example)));
    }
    if (addresses.stream().anyMatch(address -> address.inet().isAnyLocalAddress())) {
      return Optional.of(
          "asks for DHCP, which is not supported. Remove it, and a pool gives the address.");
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
          "has several addresses of one family. Keep one, and make another Service for each of the others.");
    }
    return families.containsAll(asked)
        ? Optional.empty()
        : Optional.of(
            "has an address of a family that spec.ipFamilies lacks. Take it out, or, in a dual-stack cluster, set spec.ipFamilyPolicy to RequireDualStack.");
  }

  private static Optional<Field> annotation(Service service, String own, String ofMetalLb) {
    return Stream.concat(Stream.of(own), METALLB.stream().map(prefix -> prefix + ofMetalLb))
        .flatMap(key -> annotation(service, key).stream())
        .findFirst();
  }

  private static Optional<Field> annotation(Service service, String key) {
    return Optional.ofNullable(Labels.annotation(service, key))
        .map(value -> new Field("annotation " + key, value.strip()))
        .filter(Field::given);
  }

  Optional<IpAddress> address(Family family) {
    return addresses.stream().filter(address -> address.family() == family).findFirst();
  }

  boolean allows(Pool from) {
    return !pool.given() || pool.value().equals(from.name());
  }

  boolean isMetBy(Grant grant) {
    return mistake.isEmpty()
        && allows(grant.offer().pool())
        && address(grant.address().family()).map(grant.address()::equals).orElse(true);
  }
}
