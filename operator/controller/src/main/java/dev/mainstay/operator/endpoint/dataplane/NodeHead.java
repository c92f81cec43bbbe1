package dev.mainstay.operator.endpoint.dataplane;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;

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
    var ports = new Ports(plan.port(), apiPort, ClientPort.of(plan).redirectedPort());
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
}
