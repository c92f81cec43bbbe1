package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Are the ports that the load balancers need free on all nodes? */
public final class PortPolicy {
  private PortPolicy() {}

  /** Load balancers that run keep their port. Otherwise the older resource gets it. */
  static Verdict isOurs(EndpointFacts facts) {
    int port = facts.spec().port();
    if (!needsPort(facts) || facts.planes().own().ports().contains(port)) {
      return new Allow();
    }
    return Stream.concat(
            facts.planes().others().entrySet().stream()
                .filter(other -> other.getValue().ports().contains(port))
                // A resource that wants its address, too, is told how to take it over.
                .filter(
                    other ->
                        facts.addresses().stream().noneMatch(a -> leftBy(facts, a, other.getKey())))
                .map(Map.Entry::getKey),
            facts.cluster().older().stream()
                .filter(other -> other.spec().port() == port)
                .map(EndpointFacts.Other::name))
        .findFirst()
        .map(other -> taken(facts, other))
        .orElse(new Allow());
  }

  private static boolean leftBy(EndpointFacts facts, IpAddress address, String deleted) {
    return facts.leftovers().owner(address).filter(deleted::equals).isPresent();
  }

  private static Verdict taken(EndpointFacts facts, String other) {
    return new Reject(
        EndpointReason.PORT_TAKEN,
        ("%s: spec.port %d is already used by ControlPlaneEndpoint %s, and both would share it"
                + " silently. Choose another port, or %s")
            .formatted(
                EndpointPolicy.subject(facts),
                facts.spec().port(),
                other,
                facts.leftovers().names().contains(other)
                    ? "remove what that deleted resource left behind: "
                        + facts.leftovers().removal(List.of(other))
                    : "add the address to %s.".formatted(other)));
  }

  static Verdict isFree(EndpointFacts facts) {
    Set<String> balanced =
        facts.planes().own().hasOtherPortThan(facts.spec().port())
            ? Set.of()
            : balancedNodes(facts);
    for (NodeFacts node : facts.nodeFacts()) {
      Optional<NodeFacts.AgentFacts> agent = node.agent();
      if (agent.isPresent()
          && needsPort(facts)
          && !balanced.contains(node.name())
          && agent.get().listening().contains(facts.spec().port())) {
        return new Reject(
            EndpointReason.PORT_IN_USE_ON_NODE,
            ("%s: spec.port %d is in use by another program on node %s. If that serves your API, %s."
                    + " Choose another port otherwise, for example %d.")
                .formatted(
                    EndpointPolicy.subject(facts),
                    facts.spec().port(),
                    node.name(),
                    AddressConflicts.MIGRATE,
                    freePort(facts)));
      }
    }
    return new Allow();
  }

  /** The first port from 8443 on that no node listens on. */
  private static int freePort(EndpointFacts facts) {
    Set<Integer> used =
        facts.nodeFacts().stream()
            .flatMap(node -> node.agent().stream())
            .flatMap(agent -> agent.listening().stream())
            .collect(Collectors.toSet());
    return IntStream.range(8443, 9000)
        .filter(port -> !used.contains(port))
        .findFirst()
        .orElse(7443);
  }

  /**
   * Whether the load balancers' other ports are free on nodes where none of them runs yet. The
   * endpoint keeps its ports, so the other program has to change its port.
   */
  public static Verdict slotIsFree(EndpointFacts facts) {
    var slot = new PortSlot(facts.allocation().slot());
    Set<String> balanced = balancedNodes(facts);
    for (NodeFacts node : facts.nodeFacts()) {
      for (int port : facts.clientPort().slotPorts(slot)) {
        if (!balanced.contains(node.name())
            && node.agent().isPresent()
            && node.agent().get().listening().contains(port)) {
          return new Reject(
              EndpointReason.PORT_IN_USE_ON_NODE,
              "%s: port %d is in use by another program on node %s, but the load balancers need it. Stop"
                      .formatted(EndpointPolicy.subject(facts), port, node.name())
                  + " that program there, or let it use a port outside %d to %d."
                      .formatted(PortSlot.LOWEST_PORT, PortSlot.HIGHEST_PORT));
        }
      }
    }
    return new Allow();
  }

  /**
   * Whether the load balancers need the clients' port, which only one program on each node can use.
   */
  private static boolean needsPort(EndpointFacts facts) {
    return facts.clientPort().redirectedPort().isEmpty();
  }

  /** Nodes on which a load balancer of this endpoint has its ports already. */
  private static Set<String> balancedNodes(EndpointFacts facts) {
    return facts.pods().stream()
        .filter(pod -> Component.of(pod).filter(Component::balances).isPresent())
        .map(pod -> pod.getSpec().getNodeName())
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
