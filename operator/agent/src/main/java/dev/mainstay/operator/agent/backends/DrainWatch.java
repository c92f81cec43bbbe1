package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps clients away from the node with the drain guard's permit, as long as another node can serve
 * them. Commands are repeated, because a load balancer that starts knows none of them.
 */
public final class DrainWatch {
  /** kube-vip withdraws its routes after two failed checks, which are two seconds apart. */
  static final int WITHDRAWAL_MILLIS = 5000;

  private static final long NEVER = -1;

  private final Machine machine;
  private final LoadBalancers loadBalancers;

  /** False at first, because an earlier agent may have forbidden the routes. */
  private boolean routesAllowed;

  private long routesForbiddenSince = NEVER;
  private volatile Set<String> confirmed = Set.of();
  private volatile boolean withdrawn;

  public DrainWatch(Machine machine, LoadBalancers loadBalancers) {
    this.machine = machine;
    this.loadBalancers = loadBalancers;
  }

  /** Adds what the last step has achieved. Safe for concurrent use. */
  public NodeReport addTo(NodeReport report) {
    return report.withDrained(confirmed, withdrawn);
  }

  /**
   * Returns the servers that are not drained. {@link ExclusionWatch} enables or disables those. For
   * one thread.
   */
  public List<Backend> step(LeavingNodes leaving, ExcludedNodes excluded, BackendStates states) {
    AgentConfig active = machine.files().active();
    boolean anotherServes =
        anyServes(
            states.all().stream().filter(b -> !leaving.drained().contains(b.name())).toList(),
            excluded,
            states);
    List<Backend> rest = new ArrayList<>(states.all());
    Set<String> out = new TreeSet<>(states.all().isEmpty() ? Set.of() : leaving.drained());
    for (Backend backend : states.all()) {
      boolean disabled =
          excluded.names().contains(backend.name()) || excluded.names().contains(active.node());
      if (disabled || !leaving.drained().contains(backend.name())) {
        continue;
      }
      if (anotherServes) {
        rest.remove(backend);
      }
      if (!anotherServes || !loadBalancers.drain(backend)) {
        out.remove(backend.name());
      }
    }
    if (!out.equals(confirmed)) {
      machine.log(
          out.isEmpty()
              ? "no API server is excluded for a drain any more"
              : "node %s is drained: its API server receives no traffic"
                  .formatted(String.join(", ", out)));
    }
    confirmed = out;
    withdrawn = active.vips().stream().anyMatch(Vip::routed) && withdraw(active, leaving);
    return rest;
  }

  /**
   * Also drains the servers on hosts that lose packets, as long as another one serves. Takes what
   * {@link #step} has returned, and returns the rest.
   */
  public List<Backend> avoid(
      Set<IpAddress> hosts, List<Backend> usable, ExcludedNodes excluded, BackendStates states) {
    List<Backend> rest =
        usable.stream()
            .filter(b -> !hosts.contains(b.host()) || excluded.names().contains(b.name()))
            .toList();
    if (rest.equals(usable)
        || excluded.names().contains(machine.files().active().node())
        || !anyServes(rest, excluded, states)) {
      return usable;
    }
    usable.stream().filter(backend -> !rest.contains(backend)).forEach(loadBalancers::drain);
    return rest;
  }

  private static boolean anyServes(
      List<Backend> servers, ExcludedNodes excluded, BackendStates states) {
    return servers.stream().anyMatch(b -> states.isUp(b) && !excluded.names().contains(b.name()));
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
