package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Layout;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks whether every API server's certificate contains all virtual IPs. Pure. */
final class CertificateCoverage {
  private CertificateCoverage() {}

  /**
   * The condition.
   *
   * @param nodes names of all nodes with an API server
   * @param served by node whose API server answered a handshake, the addresses in its certificate
   */
  static ConditionResult of(
      Collection<IpAddress> virtualIPs,
      Set<String> nodes,
      Map<String, Set<IpAddress>> served,
      Layout layout) {
    Set<String> silent = new TreeSet<>(nodes);
    silent.removeAll(served.keySet());
    if (served.isEmpty()) {
      return ConditionResult.unknown("No API server certificate has been read yet.");
    }
    Map<IpAddress, Set<String>> lacking = new TreeMap<>();
    served.forEach(
        (node, certificate) ->
            virtualIPs.stream()
                .filter(a -> !certificate.contains(a))
                .forEach(a -> lacking.computeIfAbsent(a, x -> new TreeSet<>()).add(node)));
    if (lacking.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.TRUE,
          EndpointReason.CERTIFICATE_COVERS,
          silent.isEmpty()
              ? "Every API server's certificate names every virtual IP."
              : "The certificate of every API server that answers names every virtual IP; %s does"
                      .formatted(String.join(", ", silent))
                  + " not answer.");
    }
    List<String> missing =
        lacking.entrySet().stream()
            .map(l -> l.getKey() + " on " + String.join(", ", l.getValue()))
            .toList();
    return new ConditionResult(
        ConditionStatus.FALSE,
        EndpointReason.ADDRESS_NOT_IN_CERTIFICATE,
        "The API server's certificate lacks virtual IP %s: clients that use it fail TLS verification. %s"
            .formatted(
                String.join("; ", missing),
                remedy(IpAddress.join(", ", lacking.keySet()), layout)));
  }

  private static String remedy(String addresses, Layout layout) {
    return switch (layout) {
      case KUBEADM ->
          ("On each of these nodes, one after the other, add %s to apiServer.certSANs with the"
                  + " commands in docs/migrate.md#add-the-address-to-the-certificate. They check that the new certificate"
                  + " keeps every name and address. kubeadm init phase certs apiserver alone can drop the"
                  + " API server's own address.")
              .formatted(addresses);
      case K3S, RKE2 ->
          "On each server, one after the other: add %s to tls-san in %s."
              .formatted(addresses, layout.configuration());
      case OTHER ->
          "Add %s to the subject alternative names of that certificate: docs/ports.md#distributions."
              .formatted(addresses);
    };
  }
}
