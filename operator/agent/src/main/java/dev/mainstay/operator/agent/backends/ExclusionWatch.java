package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps clients away from API servers that have the data of another cluster. Health checks cannot
 * do that, because such a server is ready.
 *
 * <p>An excluded node also gives up the virtual IPs, because its pods follow that other data. Its
 * load balancers use no API server at all, so kube-vip loses its Lease and withdraws its routes.
 */
public final class ExclusionWatch {
  private final Machine machine;
  private final LoadBalancers loadBalancers;
  private final Consumer<Boolean> selfExcluded;

  /** Servers known to be in use. An earlier agent may have left any other one disabled. */
  private final Set<Backend> enabled = new HashSet<>();

  private volatile ExcludedNodes excluded = ExcludedNodes.NONE;

  /** {@code selfExcluded}: tells keepalived whether this node is excluded. */
  public ExclusionWatch(
      Machine machine, LoadBalancers loadBalancers, Consumer<Boolean> selfExcluded) {
    this.machine = machine;
    this.loadBalancers = loadBalancers;
    this.selfExcluded = selfExcluded;
  }

  /** The nodes of the last step. Safe for concurrent use. */
  public ExcludedNodes excluded() {
    return excluded;
  }

  /**
   * Repeats the commands for excluded servers, because a load balancer that starts uses all of
   * them. For one thread.
   */
  public void step(ExcludedNodes now, List<Backend> backends) {
    if (!now.equals(excluded)) {
      machine.log(describe(now));
    }
    boolean self = now.names().contains(machine.files().active().node());
    selfExcluded.accept(self);
    enabled.retainAll(backends);
    for (Backend backend : backends) {
      if (self || now.names().contains(backend.name())) {
        enabled.remove(backend);
        loadBalancers.disable(backend);
        loadBalancers.endConnections(backend);
      } else if (!enabled.contains(backend) && loadBalancers.enable(backend)) {
        enabled.add(backend);
      }
    }
    excluded = now;
  }

  private static String describe(ExcludedNodes nodes) {
    return nodes.names().isEmpty()
        ? "no node is excluded any more"
        : "the etcd member of %s belongs to another cluster: that node receives no traffic"
            .formatted(String.join(", ", nodes.names()));
  }
}
