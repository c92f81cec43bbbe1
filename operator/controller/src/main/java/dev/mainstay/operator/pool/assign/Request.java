package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.ServicePort;
import dev.mainstay.operator.status.ConditionType;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The fields of a Service that decide about its addresses.
 *
 * @param families in the order of the spec
 * @param needsAll whether it must have an address of each of them
 * @param healthPort present with {@code externalTrafficPolicy: Local}
 * @param shown the addresses in its status
 * @param ours whether Mainstay has written them; otherwise another load balancer has
 */
public record Request(
    String namespace,
    String name,
    String uid,
    List<Family> families,
    boolean needsAll,
    List<ServicePort> ports,
    Optional<Integer> healthPort,
    Map<String, String> selector,
    AddressRequest requested,
    List<IpAddress> shown,
    boolean ours) {
  public static final String CLASS = "mainstay.dev/vrrp";

  /** Whether Mainstay is the load balancer of this Service. */
  public static boolean isServed(Service service, boolean withoutClass) {
    String named = service.getSpec().getLoadBalancerClass();
    return "LoadBalancer".equals(service.getSpec().getType())
        && (named == null ? withoutClass : named.equals(CLASS));
  }

  public static Request of(Service service) {
    var spec = service.getSpec();
    List<Family> families =
        spec.getIpFamilies().isEmpty()
            ? List.of(Family.IPV4)
            : spec.getIpFamilies().stream()
                .map(f -> f.equals("IPv6") ? Family.IPV6 : Family.IPV4)
                .toList();
    return new Request(
        service.getMetadata().getNamespace(),
        service.getMetadata().getName(),
        service.getMetadata().getUid(),
        families,
        "RequireDualStack".equals(spec.getIpFamilyPolicy()),
        PortList.of(spec),
        Optional.ofNullable(spec.getHealthCheckNodePort())
            .filter(_ -> "Local".equals(spec.getExternalTrafficPolicy())),
        new TreeMap<>(Objects.requireNonNullElse(spec.getSelector(), Map.of())),
        AddressRequest.of(service, families),
        shown(service),
        hasOurAddress(service));
  }

  /** A Service has the condition exactly while it has an address from Mainstay. */
  public static boolean hasOurAddress(Service service) {
    return conditions(service).anyMatch(c -> ConditionType.ADDRESS_HELD.text().equals(c.getType()));
  }

  public static List<IpAddress> shown(Service service) {
    return Optional.ofNullable(service.getStatus()).map(ServiceStatus::getLoadBalancer).stream()
        .flatMap(balancer -> balancer.getIngress().stream())
        .flatMap(ingress -> Stream.ofNullable(ingress.getIp()))
        .flatMap(text -> IpAddress.parse(text).stream())
        .toList();
  }

  public static Stream<io.fabric8.kubernetes.api.model.Condition> conditions(Service service) {
    return Stream.ofNullable(service.getStatus())
        .flatMap(status -> status.getConditions().stream());
  }

  /** The start of a message about it. */
  public String subject() {
    return "Service " + namespace + "/" + name;
  }

  public boolean local() {
    return healthPort.isPresent();
  }

  Optional<IpAddress> shown(Family family) {
    return shown.stream().filter(address -> address.family() == family).findFirst();
  }

  /** Changes with each edit that may end the sharing of an address. */
  String terms() {
    return ConfigHash.of(
        List.of(ports, local(), selector, requested.sharingKey(), requested.addresses())
            .toString());
  }
}
