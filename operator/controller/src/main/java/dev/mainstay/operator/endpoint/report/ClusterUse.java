package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks whether the cluster itself uses the virtual IPs. Pure. */
public final class ClusterUse {
  private static final int HTTPS = 443;

  private ClusterUse() {}

  /**
   * The condition.
   *
   * @param addresses virtual IPs
   * @param port that clients use
   * @param apiPort of the API servers, which kubeadm uses if its endpoint has none
   * @param named API servers that the cluster's ConfigMaps name; empty where kubeadm did not make
   *     the cluster
   * @param resolved addresses by DNS name
   */
  static ConditionResult of(
      List<IpAddress> addresses,
      int port,
      int apiPort,
      List<NamedServer> named,
      Map<String, Set<IpAddress>> resolved) {
    if (named.isEmpty()) {
      return ConditionResult.unknown(
          "No ConfigMap of kubeadm was found, so nothing was checked. Let the other nodes use a"
              + " virtual IP: docs/ports.md#distributions.");
    }
    List<String> others =
        named.stream()
            .filter(
                n -> !uses(n.server(), addresses, resolved) || port(n.server(), apiPort) != port)
            .map(
                n ->
                    n.configMap()
                        + (n.server().isEmpty() ? " (names none)" : " (" + n.server() + ")"))
            .toList();
    return others.isEmpty()
        ? new ConditionResult(
            ConditionStatus.TRUE, EndpointReason.NO_OTHER_SERVER_NAMED, read(named, port))
        : new ConditionResult(
            ConditionStatus.FALSE,
            EndpointReason.OTHER_SERVER_NAMED,
            ("The server in ConfigMap %s is not a virtual IP with port %d. Configuration"
                    + " generated from it does not survive the loss of that server:"
                    + " docs/migrate.md#from-one-api-server-or-a-dns-name has the commands.")
                .formatted(String.join(", ", others), port));
  }

  /**
   * Virtual IPs that the cluster names as its own endpoint. It would lose its API without them, so
   * a DNS name that is not resolved yet counts as the name of all.
   */
  public static Set<IpAddress> named(
      Collection<IpAddress> virtualIps,
      List<NamedServer> named,
      Map<String, Set<IpAddress>> resolved) {
    return isResolved(named, resolved)
        ? kubeadm(named).stream()
            .flatMap(n -> addresses(n.server(), resolved).stream())
            .filter(virtualIps::contains)
            .collect(Collectors.toUnmodifiableSet())
        : Set.copyOf(virtualIps);
  }

  /** Whether the address of the cluster's own endpoint is known. */
  public static boolean isResolved(List<NamedServer> named, Map<String, Set<IpAddress>> resolved) {
    return resolved.keySet().containsAll(names(kubeadm(named)));
  }

  private static List<NamedServer> kubeadm(List<NamedServer> named) {
    return named.stream().filter(n -> n.configMap().equals(NamedServer.KUBEADM)).toList();
  }

  /** Names that have to be resolved. */
  public static Set<String> names(List<NamedServer> named) {
    return ColdStart.names(named.stream().map(n -> url(n.server())).toList());
  }

  private static boolean uses(
      String server, Collection<IpAddress> virtualIps, Map<String, Set<IpAddress>> resolved) {
    Set<IpAddress> targets = addresses(server, resolved);
    return !targets.isEmpty() && virtualIps.containsAll(targets);
  }

  private static int port(String server, int apiPort) {
    return parsed(server)
        .map(URI::getPort)
        .filter(p -> p >= 0)
        .orElse(server.contains("://") ? HTTPS : apiPort);
  }

  /** The True message. Other places may still name one node. */
  private static String read(List<NamedServer> named, int port) {
    return "A virtual IP with port %d is the server in ConfigMap %s."
            .formatted(
                port, named.stream().map(NamedServer::configMap).collect(Collectors.joining(", ")))
        + " The settings of the pod network and the files on workers were not read: docs/migrate.md#from-one-api-server-or-a-dns-name.";
  }

  /** The IP addresses of a server that is given as a URL, or as host and port. */
  public static Set<IpAddress> addresses(String server, Map<String, Set<IpAddress>> resolved) {
    return parsed(server)
        .map(URI::getHost)
        .map(host -> ColdStart.addresses(host, resolved))
        .orElse(Set.of());
  }

  private static Optional<URI> parsed(String server) {
    return ColdStart.parsed(url(server));
  }

  /** kubeadm's controlPlaneEndpoint has no scheme, and without a port also no brackets. */
  private static String url(String server) {
    if (server.contains(":") && IpAddress.parse(server).isPresent()) {
      return "https://[" + server + "]";
    }
    return server.contains("://") ? server : "https://" + server;
  }
}
