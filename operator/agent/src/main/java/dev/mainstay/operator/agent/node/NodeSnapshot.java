package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the agent sees of its node at one moment.
 *
 * @param millis a clock that never jumps
 * @param active the configuration that keepalived runs
 * @param waiting whether keepalived has not started, because another program has the virtual IPs
 * @param states last reported state by virtual IP
 * @param loadBalancers by name
 */
public record NodeSnapshot(
    long millis,
    AgentConfig active,
    boolean waiting,
    Map<IpAddress, VrrpState> states,
    Keepalived keepalived,
    List<Link> links,
    Map<String, LoadBalancer> loadBalancers) {
  /** Rounds begin at full seconds, but take their looks some milliseconds earlier or later. */
  private static final int JITTER_MILLIS = 50;

  public NodeSnapshot {
    states = Map.copyOf(states);
    links = List.copyOf(links);
    loadBalancers = Map.copyOf(loadBalancers);
  }

  public VrrpState state(Vip vip) {
    return states.getOrDefault(vip.address(), new VrrpState("INIT", ""));
  }

  /** The interface on which the address belongs, if it is up. */
  public Optional<Link> link(Vip vip) {
    return links.stream().filter(link -> link.up() && link.name().equals(vip.nic())).findFirst();
  }

  /** Whether a load balancer of this node answers. */
  public boolean balanced() {
    return loadBalancers.values().stream().anyMatch(LoadBalancer::healthy);
  }

  /** API servers that work, according to the load balancer that reaches more of them. */
  public int backends() {
    return loadBalancers.values().stream().mapToInt(LoadBalancer::backendsUp).max().orElse(0);
  }

  /**
   * Whether an interface has the address. On lo, only addresses count that belong there: the agent
   * lends others there.
   */
  public boolean has(Vip vip) {
    return has(links, vip);
  }

  public static boolean has(List<Link> links, Vip vip) {
    return links.stream()
        .anyMatch(link -> link.loopback() == vip.routed() && link.has(vip.address()));
  }

  /** Whether this node answers for the address until its keepalived does. */
  public boolean lends(Vip vip) {
    return links.stream()
        .anyMatch(link -> link.loopback() && link.addresses().contains(vip.address().hostPrefix()));
  }

  /**
   * Whether this time has passed since an earlier look. Waiting for the last milliseconds would
   * cost a round.
   */
  public boolean hasPassed(long time, long since) {
    return millis - since >= time - JITTER_MILLIS;
  }
}
