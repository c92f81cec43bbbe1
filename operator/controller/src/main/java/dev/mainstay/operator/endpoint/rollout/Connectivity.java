package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes have a link to the network of which virtual IP, by their last reports. A node that
 * lacks one network still serves the others. Pure.
 *
 * @param offline by virtual IP, the nodes whose interface for it is down, has lost its address or
 *     does not exist
 * @param online by virtual IP, the other nodes, unless they are down themselves
 */
public record Connectivity(
    Map<IpAddress, Set<String>> offline, Map<IpAddress, Set<String>> online) {
  /** With BGP no node is offline, because the addresses belong to no network. */
  public static Connectivity of(EndpointFacts facts, EndpointPlan plan) {
    Map<IpAddress, Set<String>> offline = new TreeMap<>();
    Map<IpAddress, Set<String>> online = new TreeMap<>();
    Set<String> members = plan.candidates();
    Map<String, NodeReport> reports = facts.reports();
    for (Instance instance : plan.instances()) {
      Set<String> without = new TreeSet<>();
      Set<String> with = new TreeSet<>();
      for (NodeFacts node : facts.nodeFacts()) {
        if (!members.contains(node.name())) {
          continue;
        }
        if (!plan.spec().routed()
            && isOffline(node, instance)
            && !takesPart(reports.get(node.name()), instance.address())) {
          without.add(node.name());
        } else if (facts.ready(node.name()) || reports.containsKey(node.name())) {
          with.add(node.name());
        }
      }
      offline.put(instance.address(), without);
      online.put(instance.address(), with);
    }
    return new Connectivity(offline, online);
  }

  /**
   * The list of interfaces follows a link that is back only after ten seconds, the state at once.
   */
  private static boolean takesPart(@Nullable NodeReport report, IpAddress address) {
    return report != null && report.vrrp(address).filter(NodeReport.Vrrp::takesPart).isPresent();
  }

  /** A node that joined while the network was down is no candidate for its address. */
  private static boolean isOffline(NodeFacts node, Instance instance) {
    return node.agent()
        .map(
            agent ->
                instance.candidates().stream()
                    .filter(candidate -> candidate.node().equals(node.name()))
                    .noneMatch(candidate -> hasLink(agent, candidate)))
        .orElse(false);
  }

  /** Agents report only interfaces that are up. */
  private static boolean hasLink(NodeFacts.AgentFacts agent, Candidate candidate) {
    return agent.interfaces().stream()
        .anyMatch(nic -> nic.name().equals(candidate.iface()) && nic.hasStable(candidate.source()));
  }

  public boolean isOffline(String node, IpAddress address) {
    return offline.getOrDefault(address, Set.of()).contains(node);
  }

  /**
   * Virtual IPs that are not expected of this node. Empty for a node that lacks all networks: that
   * is a fault of the node, and a roll-out waits for it.
   */
  public Set<IpAddress> excused(String node) {
    Set<IpAddress> lacking = new TreeSet<>(offline.keySet());
    lacking.removeIf(address -> !isOffline(node, address));
    return lacking.size() < offline.size() ? lacking : Set.of();
  }

  /** Virtual IPs whose network is left on fewer than this number of nodes. */
  Set<IpAddress> leftOnFewerThan(int nodes) {
    Set<IpAddress> found = new TreeSet<>(offline.keySet());
    found.removeIf(
        address ->
            offline.getOrDefault(address, Set.of()).isEmpty()
                || online.getOrDefault(address, Set.of()).size() >= nodes);
    return found;
  }
}
