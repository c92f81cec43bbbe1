package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Mark;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes.Avoided;
import dev.mainstay.operator.protocol.report.LeavingNodes.Flaw;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Marks the API servers of the node with the drain guard's permit, of nodes that lose packets, and
 * those that serve badly. With BGP, it also withdraws the routes of a drained node.
 *
 * <p>A load balancer that has just started may use a marked server for a second, and one that is
 * shutting down keeps its connections.
 */
public final class DrainWatch {
  /** kube-vip withdraws its routes after two failed checks, which are two seconds apart. */
  static final int WITHDRAWAL_MILLIS = 5000;

  private static final long NEVER = -1;

  private final EndpointAgentContext machine;
  private final LoadBalancers loadBalancers;
  private final ApiServers servers;

  /** False at first, because an earlier agent may have forbidden the routes. */
  private boolean routesAllowed;

  private long routesForbiddenSince = NEVER;
  private volatile Set<String> drained = Set.of();
  private volatile boolean withdrawn;

  public DrainWatch(EndpointAgentContext machine, LoadBalancers loadBalancers, ApiServers servers) {
    this.machine = machine;
    this.loadBalancers = loadBalancers;
    this.servers = servers;
  }

  /** Adds what the drain has achieved. Safe for concurrent use. */
  public NodeReport addTo(NodeReport report) {
    List<Backend> all = servers.states().all();
    Set<String> confirmed = new TreeSet<>(all.isEmpty() ? Set.of() : drained);
    all.stream().filter(b -> !servers.isEmptied(b)).forEach(b -> confirmed.remove(b.name()));
    return report.withDrained(confirmed, withdrawn);
  }

  /** {@code lossy}: addresses of the peers that lose packets. For one thread. */
  public void step(LeavingNodes leaving, Set<IpAddress> lossy) {
    AgentConfig active = machine.files().active();
    drained = leaving.drained();
    servers.mark(Mark.DRAINED, backend -> leaving.drained().contains(backend.name()));
    servers.mark(Mark.LOSSY, backend -> lossy.contains(backend.host()));
    servers.mark(Mark.BAD_CERTIFICATE, having(Flaw.CERTIFICATE, leaving));
    servers.mark(Mark.SLOW_DISK, having(Flaw.DISK, leaving));
    withdrawn = active.vips().stream().anyMatch(Vip::routed) && withdraw(active, leaving);
  }

  private Predicate<Backend> having(Flaw flaw, LeavingNodes leaving) {
    int port = machine.slot().statusPort();
    return backend -> leaving.avoided().contains(new Avoided(port, backend.name(), flaw));
  }

  /** Returns whether kube-vip has had the time to withdraw this node's routes. */
  private boolean withdraw(AgentConfig active, LeavingNodes leaving) {
    if (!leaving.drained().contains(active.node())
        || !active.vips().stream().map(Vip::address).allMatch(leaving.announced()::contains)) {
      routesAllowed = routesAllowed || loadBalancers.allowRoutes(true);
      routesForbiddenSince = NEVER;
      return false;
    }
    routesAllowed = false;
    if (loadBalancers.allowRoutes(false) && routesForbiddenSince == NEVER) {
      machine.log("this node is drained: no longer announcing the virtual IPs");
      routesForbiddenSince = machine.time().millis();
    }
    return routesForbiddenSince != NEVER
        && machine.time().millis() - routesForbiddenSince >= WITHDRAWAL_MILLIS;
  }
}
