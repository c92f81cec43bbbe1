package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.Component;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Nodes 1, 2, ... on the networks 0, 1, ..., and what their agents report. Network N is 10.0.N.0/24
 * on ethN, and has the virtual IP 10.0.N.100.
 */
final class NetworkedNodes {
  /** One node's interface on one network. */
  record Cable(String node, int network) {}

  final List<String> names;
  final int networks;

  /** By node, its configuration. Agents use it at once. */
  final Map<String, String> written = new TreeMap<>();

  /** By component and node, the template of the pod. */
  final Map<Component, Map<String, String>> pods = new TreeMap<>();

  final List<Cable> pulled = new ArrayList<>();

  /** Interfaces that work again, and that the operator does not count before ten seconds. */
  final List<Cable> justPlugged = new ArrayList<>();

  /** Interfaces that were made again since their kube-vip has started. */
  final List<Cable> renewed = new ArrayList<>();

  /** Interfaces whose kube-vip has ended, because they were down when it started. */
  final List<Cable> crashed = new ArrayList<>();

  /** Nodes that have every address beside its holder, because they hear no VRRP. */
  final Set<String> deaf = new TreeSet<>();

  /** Networks that pass no packet although their links are up. */
  final Set<Integer> split = new TreeSet<>();

  /** By network, the node whose keepalived is the master, or that has the Lease. */
  final Map<Integer, String> elected = new TreeMap<>();

  NetworkedNodes(int nodes, int networks) {
    this.names = IntStream.rangeClosed(1, nodes).mapToObj(Integer::toString).toList();
    this.networks = networks;
  }

  static String address(int network) {
    return "10.0.%d.100".formatted(network);
  }

  static Component kubeVip(int network) {
    return Component.more("%d-eth%d".formatted(network, network));
  }

  List<String> online(int network) {
    return names.stream().filter(node -> !pulled.contains(new Cable(node, network))).toList();
  }

  /** It waits until kube-vip has ended. */
  boolean runsKeepalived(String node, int network) {
    return NodeConfig.read(written.getOrDefault(node, "")).vrrp(ip(address(network))).isPresent()
        && !pods.containsKey(kubeVip(network));
  }

  /** Whether keepalived or kube-vip would take the address. */
  private boolean competes(String node, int network) {
    return runsKeepalived(node, network)
        ? online(network).contains(node)
        : pods.getOrDefault(kubeVip(network), Map.of()).containsKey(node)
            && !crashed.contains(new Cable(node, network));
  }

  /** Replaces each holder that has given its address up. */
  void elect() {
    for (int i = 0; i < networks; i++) {
      int network = i;
      elected.compute(
          network,
          (key, holder) ->
              holder != null && competes(holder, network)
                  ? holder
                  : names.stream().filter(n -> competes(n, network)).findFirst().orElse(null));
    }
  }

  boolean has(String node, int network) {
    if ((split.contains(network) || deaf.contains(node)) && runsKeepalived(node, network)) {
      return competes(node, network);
    }
    return node.equals(elected.get(network)) && !renewed.contains(new Cable(node, network));
  }

  void start(Component component, String node, String template) {
    pods.computeIfAbsent(component, c -> new TreeMap<>()).put(node, template);
    if (component.further()) {
      var cable = new Cable(node, component.network());
      renewed.remove(cable);
      crashed.remove(cable);
      if (pulled.contains(cable)) {
        crashed.add(cable);
      }
    }
  }

  /** {@code loadBalancer}: text of haproxy.cfg. */
  NodeReport report(String node, String loadBalancer) {
    String text = written.getOrDefault(node, "");
    List<NodeReport.Vrrp> vrrp = new ArrayList<>();
    List<NodeReport.Nic> nics = new ArrayList<>();
    for (int network = 0; network < networks; network++) {
      boolean online = online(network).contains(node);
      boolean has = has(node, network);
      if (online && !justPlugged.contains(new Cable(node, network))) {
        String own = "10.0.%d.%s/24".formatted(network, node);
        nics.add(new NodeReport.Nic("eth" + network, null, prefixes(own)));
      }
      if (NodeConfig.read(text).has(ip(address(network)))) {
        String state = !online || !competes(node, network) ? "FAULT" : has ? "MASTER" : "BACKUP";
        vrrp.add(new NodeReport.Vrrp(ip(address(network)), "eth" + network, state, null, has));
      }
    }
    var twin =
        new NodeReport.LoadBalancer(
            true, names.size(), ConfigHash.of(loadBalancer), true, Map.of(), List.of());
    return new NodeReport(
        node,
        vrrp,
        new NodeReport.Config(1, text.isEmpty() ? "" : ConfigHash.of(text), "", "", null),
        Map.of("a", twin, "b", twin),
        nics,
        List.of(),
        false,
        null);
  }
}
