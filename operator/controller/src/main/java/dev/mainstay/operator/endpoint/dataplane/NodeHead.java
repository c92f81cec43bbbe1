package dev.mainstay.operator.endpoint.dataplane;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** What every node of an endpoint is told, whichever provider moves the addresses. */
public final class NodeHead {
  private NodeHead() {}

  /**
   * Makes it for one node.
   *
   * @param takeoverMillis time until another node certainly has the addresses of a dead one
   * @param lifetimeSeconds with which the provider renews the addresses; 0 if it cannot. They have
   *     it only where another node can take over
   */
  public static Head of(
      EndpointPlan plan, String node, long generation, int takeoverMillis, int lifetimeSeconds) {
    int apiPort =
        plan.backends().stream()
            .mapToInt(EndpointPlan.Backend::port)
            .findFirst()
            .orElse(plan.port());
    var ports = new Ports(plan.port(), apiPort, ClientPort.of(plan).redirectedPort(), closed(plan));
    boolean alone = plan.instances().stream().anyMatch(i -> i.candidates().size() < 2);
    int lifetime = alone ? 0 : lifetimeSeconds;
    return new Head(
        plan.endpoint(),
        node,
        generation,
        takeoverMillis,
        ports,
        plan.kubeletNeedsAddress() ? Head.FOREVER : lifetime);
  }

  /** HAProxy always listens on IPv4, and on IPv6 if a virtual IP or an API server has that. */
  private static Set<Family> closed(EndpointPlan plan) {
    if (!plan.spec().loadBalancer().closesRedirectPort()
        || ClientPort.of(plan).redirectedPort().isEmpty()) {
      return Set.of();
    }
    Set<Family> families = EnumSet.of(Family.IPV4);
    plan.instances().forEach(instance -> families.add(instance.address().family()));
    plan.backends().forEach(backend -> families.add(backend.address().family()));
    return Collections.unmodifiableSet(families);
  }
}
