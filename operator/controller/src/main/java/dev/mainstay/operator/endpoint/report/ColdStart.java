package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks whether the control plane can start after all nodes lost power. A kubelet that reaches its
 * API server only through the virtual IP cannot start the pods that provide the virtual IP. Pure.
 */
public final class ColdStart {
  private static final Set<IpAddress> LOOPBACK =
      Set.of(IpAddress.of("127.0.0.1"), IpAddress.of("::1"));

  private ColdStart() {}

  /** Includes nodes that do not report now, because those are the ones that will have to boot. */
  static ConditionResult of(EndpointFacts facts) {
    return facts.cluster().layout().rancher()
        ? ofRancher(facts.nodes().values())
        : of(facts, facts.view().kubeletServers());
  }

  static ConditionResult ofRancher(Collection<Node> servers) {
    List<String> withoutEtcd =
        servers.stream()
            .filter(node -> !node.labels().containsKey(Labels.ETCD))
            .map(Node::name)
            .sorted()
            .toList();
    return withoutEtcd.isEmpty()
        ? new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.KUBELETS_BYPASS_VIRTUAL_IP,
            "k3s and RKE2 connect the kubelet of a server to that server itself, on loopback.")
        : ConditionResult.unknown(
            ("No etcd runs on %s. If other servers have etcd, check that the setting server: in"
                    + " config.yaml there names one of them, and no virtual IP: it is needed at every start.")
                .formatted(String.join(", ", withoutEtcd)));
  }

  /**
   * Whether no node could start. One kubelet that needs no virtual IP brings it up for the rest.
   */
  static boolean isImpossible(EndpointFacts facts) {
    return of(facts).status() == ConditionStatus.FALSE
        && facts.nodes().keySet().stream().allMatch(node -> waits(facts, node));
  }

  private static boolean waits(EndpointFacts facts, String node) {
    String server = facts.view().kubeletServers().getOrDefault(node, "");
    return of(facts, Map.of(node, server)).status() == ConditionStatus.FALSE;
  }

  private static ConditionResult of(EndpointFacts facts, Map<String, String> servers) {
    List<IpAddress> virtualIps = new ArrayList<>(facts.addresses());
    facts.cluster().older().forEach(other -> virtualIps.addAll(SpecValues.addresses(other.spec())));
    return of(
        virtualIps,
        facts.clientPort().listeningPort(new PortSlot(facts.allocation().slot())),
        facts.nodes().values().stream().collect(Collectors.toMap(Node::name, Node::internalIps)),
        servers,
        facts.findings().resolved());
  }

  /**
   * The condition.
   *
   * @param balancerPort on which HAProxy listens on every node; its pods need a kubelet, too
   * @param nodes InternalIPs by node name
   * @param servers by node, the URL in its kubelet.conf; empty text where it cannot be read
   * @param resolved addresses by DNS name
   */
  static ConditionResult of(
      Collection<IpAddress> virtualIPs,
      int balancerPort,
      Map<String, List<IpAddress>> nodes,
      Map<String, String> servers,
      Map<String, Set<IpAddress>> resolved) {
    List<String> waiting = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    List<String> elsewhere = new ArrayList<>();
    new TreeMap<>(nodes)
        .forEach(
            (node, own) -> {
              Optional<String> host = host(servers.getOrDefault(node, ""));
              Set<IpAddress> targets = host.map(h -> addresses(h, resolved)).orElse(Set.of());
              String named = node + " (" + servers.getOrDefault(node, "") + ")";
              if (targets.isEmpty()) {
                unknown.add(host.isPresent() ? named : node);
              } else if (targets.stream().anyMatch(virtualIPs::contains)
                  || (port(servers.getOrDefault(node, "")) == balancerPort
                      && targets.stream()
                          .anyMatch(
                              t ->
                                  LOOPBACK.contains(t)
                                      || nodes.values().stream()
                                          .anyMatch(ips -> ips.contains(t))))) {
                waiting.add(named);
              } else if (own.stream().noneMatch(targets::contains)
                  && !LOOPBACK.containsAll(targets)) {
                elsewhere.add(named);
              }
            });
    if (!waiting.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.KUBELET_NEEDS_VIRTUAL_IP,
          ("After a power loss of all nodes the kubelet of %s would wait for a virtual IP or"
                  + " load balancer that needs pods which it has to start. Point it at the API server of its own"
                  + " node, there: KUBECONFIG=/etc/kubernetes/kubelet.conf kubectl config set-cluster"
                  + " \"$(KUBECONFIG=/etc/kubernetes/kubelet.conf kubectl config view -o"
                  + " jsonpath='{.clusters[0].name}')\" --server=https://<the node's own"
                  + " address>:6443, then restart the kubelet.%s")
              .formatted(
                  String.join(", ", waiting),
                  virtualIPs.stream().anyMatch(a -> a.family() == Family.IPV6)
                      ? " Put an IPv6 address in brackets."
                      : ""));
    }
    if (!unknown.isEmpty()) {
      return ConditionResult.unknown(
          ("Which API server the kubelet of %s uses is not known:"
                  + " /etc/kubernetes/kubelet.conf is missing, was replaced after the vip pod of"
                  + " the node started, names a host that does not resolve, or the node has not"
                  + " reported yet. On a control-plane node it has to name the API server of the"
                  + " node itself.")
              .formatted(String.join(", ", unknown)));
    }
    return nodes.isEmpty()
        ? ConditionResult.unknown(ConditionResult.NO_REPORTS)
        : new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.KUBELETS_BYPASS_VIRTUAL_IP,
            elsewhere.isEmpty()
                ? "The kubelet.conf of each selected node names that node itself, and no virtual IP."
                : "No kubelet.conf names the virtual IP; but that of %s waits for the API"
                        .formatted(String.join(", ", elsewhere))
                    + " server of another host.");
  }

  /**
   * Whether the condition is False. While it is unknown, as after a restart of the operator, the
   * answer in the nodes' configurations stays.
   */
  public static boolean kubeletNeedsAddress(EndpointFacts facts) {
    return switch (of(facts).status()) {
      case TRUE -> false;
      case FALSE -> true;
      case UNKNOWN -> facts.nodeConfigs().any(c -> c.head().lifetimeSeconds() == Head.FOREVER);
    };
  }

  /** Names that have to be resolved for {@link #of}. */
  public static Set<String> names(Collection<String> servers) {
    return servers.stream()
        .flatMap(s -> host(s).stream())
        .filter(h -> literal(h).isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Optional<String> host(String url) {
    return parsed(url).map(URI::getHost);
  }

  private static int port(String url) {
    return parsed(url).map(URI::getPort).orElse(-1);
  }

  static Optional<URI> parsed(String url) {
    try {
      return Optional.of(new URI(url));
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Where the host of a URL leads; empty for a name that is not resolved. */
  static Set<IpAddress> addresses(String host, Map<String, Set<IpAddress>> resolved) {
    return literal(host).map(Set::of).orElse(resolved.getOrDefault(host, Set.of()));
  }

  private static Optional<IpAddress> literal(String host) {
    return IpAddress.parse(
        host.equals("localhost") ? "127.0.0.1" : host.replaceAll("[\\[\\]]", ""));
  }
}
