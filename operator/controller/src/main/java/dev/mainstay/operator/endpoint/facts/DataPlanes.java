package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The data planes that exist, whatever their resources say now.
 *
 * @param own the one with the name of this endpoint
 * @param given its virtual IPs, without those that another program has not let go yet
 * @param serving those of them that a node has, may have, or could take
 * @param others by name, also those whose resource is deleted
 */
public record DataPlanes(
    RunningConfig own,
    Set<IpAddress> given,
    Set<IpAddress> serving,
    Map<String, RunningConfig> others) {
  public static final DataPlanes NONE =
      new DataPlanes(RunningConfig.NONE, Set.of(), Set.of(), Map.of());

  /** All nodes are also idle for some seconds after they have booted together. */
  static final Duration IDLE = Duration.ofSeconds(20);

  public DataPlanes {
    given = Set.copyOf(given);
    serving = Set.copyOf(serving);
    others = Map.copyOf(others);
  }

  /**
   * What the nodes were told, and what they say.
   *
   * @param written what the ConfigMap has
   * @param reports by node; only fresh ones
   * @param awaiting whether the configurations wait for a kube-vip that is not Mainstay's
   */
  public record Agents(NodeConfigs written, Map<String, NodeReport> reports, boolean awaiting) {
    private List<NodeReport.Vrrp> instances() {
      return reports.values().stream().flatMap(report -> report.vrrp().stream()).toList();
    }

    /** A silent node may have the address, so every node that knows it has to say otherwise. */
    private boolean idle(IpAddress address) {
      Set<String> configured = new TreeSet<>(written.nodes());
      configured.removeIf(node -> !written.of(node).has(address));
      List<NodeReport.Vrrp> states =
          instances().stream().filter(vrrp -> vrrp.address().equals(address)).toList();
      return !(configured.isEmpty() && states.isEmpty())
          && reports.keySet().containsAll(configured)
          && states.stream().noneMatch(this::active);
    }

    /** With BGP the address is on every node, also on one that does not announce it. */
    private boolean active(NodeReport.Vrrp vrrp) {
      return vrrp.takesPart() || (vrrp.present() && !vrrp.routed() && !awaiting);
    }
  }

  /** {@code idle}: by address, measures for how long no node has served it. */
  public static DataPlanes of(
      RunningConfig own,
      Map<String, RunningConfig> others,
      Agents agents,
      Stopwatch<IpAddress> idle) {
    // The nodes go on when somebody has deleted their ConfigMap.
    Set<IpAddress> given = new TreeSet<>(own.addresses());
    agents.instances().forEach(vrrp -> given.add(vrrp.address()));
    given.removeIf(address -> agents.awaiting() && agents.idle(address));
    idle.retain(given);
    Set<IpAddress> serving = new TreeSet<>(given);
    serving.removeIf(address -> idle.time(address, agents.idle(address)).compareTo(IDLE) >= 0);
    return new DataPlanes(own, given, serving, others);
  }
}
