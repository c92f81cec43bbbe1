package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that have virtual IPs which no keepalived of Mainstay holds. Either a person added these
 * addresses by hand, or another program manages them.
 *
 * @param nodes by virtual IP, the selected nodes that have it, and the hardware address of the
 *     interface there; empty text where it is not known
 * @param kubeVip node that kube-vip has elected to hold one of them; null if there is none
 * @param keepalived nodes on which another program speaks VRRP
 * @param silent selected nodes that are Ready and have not reported their addresses yet
 */
public record FormerOwners(
    Map<IpAddress, Map<String, String>> nodes,
    @Nullable String kubeVip,
    Set<String> keepalived,
    Set<String> silent) {
  /** By default every kube-vip listens on this port, whether it holds the address or not. */
  public static final int KUBE_VIP_PORT = 2112;

  public static final FormerOwners NONE = new FormerOwners(Map.of(), null, Set.of(), Set.of());

  public FormerOwners {
    nodes = Map.copyOf(nodes);
    keepalived = Set.copyOf(keepalived);
    silent = Set.copyOf(silent);
  }

  /**
   * Finds former owners in the nodes' last reports.
   *
   * @param addresses virtual IPs of the endpoint
   * @param selected nodes by name
   * @param kubeVip the node that kube-vip has elected; asked only if an address may be kube-vip's
   * @param awaited whether a keepalived waits for kube-vip to stop
   */
  public static FormerOwners of(
      Collection<IpAddress> addresses,
      Map<String, Node> selected,
      EndpointView view,
      Supplier<Optional<String>> kubeVip,
      boolean awaited) {
    Map<String, NodeReport> reports = reports(selected, view);
    Set<IpAddress> unheld = unheld(addresses, reports.values());
    Map<IpAddress, Map<String, String>> owners = new TreeMap<>();
    Set<String> strangers = new TreeSet<>();
    reports.forEach(
        (node, report) -> {
          for (NodeReport.Nic nic : report.interfaces()) {
            nic.addresses().stream()
                .map(IpPrefix::address)
                .filter(unheld::contains)
                .forEach(
                    address ->
                        owners
                            .computeIfAbsent(address, a -> new TreeMap<>())
                            .put(node, Objects.requireNonNullElse(nic.mac(), "")));
          }
          if (report.speaksVrrp()) {
            strangers.add(node);
          }
        });
    boolean waits = awaited && !unheld.isEmpty();
    String holder =
        owners.isEmpty() && !waits
            ? null
            : kubeVip
                .get()
                .filter(h -> waits || owners.values().stream().anyMatch(o -> o.containsKey(h)))
                .orElse(null);
    Set<String> silent = new TreeSet<>();
    selected.values().stream()
        .filter(node -> node.runsHostPods() && !reports.containsKey(node.name()))
        .forEach(node -> silent.add(node.name()));
    return new FormerOwners(owners, holder, strangers, silent);
  }

  /** Virtual IPs that no keepalived of Mainstay holds. */
  private static Set<IpAddress> unheld(
      Collection<IpAddress> addresses, Collection<NodeReport> reports) {
    Set<IpAddress> unheld = new TreeSet<>(addresses);
    reports.stream()
        .flatMap(report -> report.vrrp().stream())
        .filter(NodeReport.Vrrp::master)
        .forEach(vrrp -> unheld.remove(vrrp.address()));
    return unheld;
  }

  /** By selected node, its report; only nodes that answered the last poll. */
  private static Map<String, NodeReport> reports(Map<String, Node> selected, EndpointView view) {
    Map<String, NodeReport> reports = new TreeMap<>();
    view.nodes()
        .forEach(
            (node, observation) -> {
              NodeReport report = observation.report();
              if (selected.containsKey(node) && report != null && observation.failures() == 0) {
                reports.put(node, report);
              }
            });
    return reports;
  }

  /** Names of the nodes that have the address. */
  public Set<String> of(IpAddress address) {
    return new TreeSet<>(nodes.getOrDefault(address, Map.of()).keySet());
  }

  /** Whether one of these nodes has this hardware address. */
  public boolean isNodes(IpAddress address, String hardwareAddress) {
    return nodes.getOrDefault(address, Map.of()).containsValue(hardwareAddress);
  }

  /** Whether the nodes' configurations wait for a kube-vip that is not Mainstay's. */
  public static boolean isAwaited(NodeConfigs configs) {
    return configs.any(config -> config.awaitedPort().orElse(0) == KUBE_VIP_PORT);
  }
}
