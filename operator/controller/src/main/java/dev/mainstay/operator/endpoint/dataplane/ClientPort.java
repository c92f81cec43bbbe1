package dev.mainstay.operator.endpoint.dataplane;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decides which process answers when a client connects to a virtual IP. This depends on {@code
 * spec.port}: the API servers listen on their port on all addresses of their nodes, so the load
 * balancers cannot use the same port.
 */
public sealed interface ClientPort {
  /** {@code apiPort}: port of the API servers. */
  static ClientPort of(int port, int apiPort) {
    return port == apiPort ? new Redirect(port) : new LoadBalancer(port);
  }

  /**
   * Client port of a plan. Without a backend it does not matter who answers, because no load
   * balancer runs.
   */
  static ClientPort of(EndpointPlan plan) {
    int apiPort =
        plan.backends().stream().mapToInt(EndpointPlan.Backend::port).findFirst().orElse(0);
    return of(plan.port(), apiPort);
  }

  /** Port on which both load balancers of a node accept clients. */
  int listeningPort(PortSlot slot);

  /** Ports of the slot that the load balancers open. */
  List<Integer> slotPorts(PortSlot slot);

  /**
   * Port that nftables redirects to the load balancers if the connection is for a virtual IP. Empty
   * if there is no redirect: the load balancers then need the clients' port on all addresses of the
   * nodes, and no other program or endpoint can use it.
   */
  OptionalInt redirectedPort();

  /** The load balancers listen on the clients' port themselves. */
  record LoadBalancer(int port) implements ClientPort {
    @Override
    public int listeningPort(PortSlot slot) {
      return port;
    }

    @Override
    public List<Integer> slotPorts(PortSlot slot) {
      return List.of(slot.healthPortA(), slot.healthPortB(), slot.answerPort());
    }

    @Override
    public OptionalInt redirectedPort() {
      return OptionalInt.empty();
    }
  }

  /**
   * nftables redirects the API servers' port of the virtual IPs to the load balancers. Without a
   * redirect the node's own API server answers there. So where no load balancer works, a node whose
   * API server answers may hold the virtual IP.
   */
  record Redirect(int port) implements ClientPort {
    @Override
    public int listeningPort(PortSlot slot) {
      return slot.redirectTarget();
    }

    @Override
    public List<Integer> slotPorts(PortSlot slot) {
      return List.of(
          slot.redirectTarget(), slot.healthPortA(), slot.healthPortB(), slot.answerPort());
    }

    @Override
    public OptionalInt redirectedPort() {
      return OptionalInt.of(port);
    }
  }
}
