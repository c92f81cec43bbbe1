package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What a client checks of an API server's certificate. Pure.
 *
 * @param trusted whether the cluster's CA has signed it
 */
public record ServedCertificate(
    Set<IpAddress> addresses,
    Set<String> names,
    Instant notBefore,
    Instant notAfter,
    boolean trusted) {

  /**
   * By node, why clients would refuse its certificate while they accept those of a majority. What a
   * majority lacks does not count, because the clients cannot be relying on it.
   *
   * @param served by node
   * @param servers how many there are, also without a known certificate
   * @param namesEndpoint whether a DNS name leads to a virtual IP. It is asked only if a minority
   *     lacks that name
   */
  static Map<String, String> refused(
      Map<String, ServedCertificate> served,
      int servers,
      List<IpAddress> virtualIps,
      Predicate<String> namesEndpoint,
      Instant now) {
    Predicate<Predicate<ServedCertificate>> failsMinority =
        check -> {
          long passing = served.values().stream().filter(check).count();
          return passing > servers / 2 && passing < served.size();
        };
    Map<String, Predicate<ServedCertificate>> checks = new LinkedHashMap<>();
    checks.put("has expired", one -> !now.isAfter(one.notAfter));
    checks.put("is not valid yet", one -> !now.isBefore(one.notBefore));
    checks.put("is not signed by the cluster's CA", ServedCertificate::trusted);
    virtualIps.forEach(
        ip -> checks.put("lacks virtual IP " + ip, one -> one.addresses.contains(ip)));
    served.values().stream()
        .flatMap(one -> one.names.stream())
        .distinct()
        .sorted()
        .filter(name -> failsMinority.test(one -> one.covers(name)) && namesEndpoint.test(name))
        .forEach(name -> checks.put("lacks the name " + name, one -> one.covers(name)));
    checks.values().removeIf(failsMinority.negate());

    Map<String, String> refused = new TreeMap<>();
    served.forEach(
        (node, one) ->
            checks.entrySet().stream()
                .filter(check -> !check.getValue().test(one))
                .findFirst()
                .ifPresent(check -> refused.put(node, check.getKey())));
    return served.size() - refused.size() > servers / 2 ? refused : Map.of();
  }

  /** Explains one entry of {@link #refused}. */
  public static String message(String node, String flaw) {
    return ("The certificate of the API server on %s %s, so clients would refuse it. That server counts as down,"
            + " and gets new connections only as the last resort: docs/maintenance.md#one-bad-certificate.")
        .formatted(node, flaw);
  }

  private boolean covers(String name) {
    return names.contains(name) || names.contains("*." + name.substring(name.indexOf('.') + 1));
  }
}
