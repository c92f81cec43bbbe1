package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Mark;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.util.function.Consumer;

/**
 * Marks the API servers that have the data of another cluster. Health checks cannot find them,
 * because such a server is ready.
 *
 * <p>An excluded node also gives up the virtual IPs, because its pods follow that other data. Its
 * load balancers use no API server at all, so kube-vip loses its Lease and withdraws its routes.
 *
 * <p>The kubelet of a restored node runs the pods of the snapshot. So that node excludes itself
 * only if the snapshot has an EtcdTopology. A member that is restored with the old cluster id is
 * not found this way, but it crashes as soon as the leader reaches it.
 */
public final class ExclusionWatch {
  private final EndpointAgentContext machine;
  private final ApiServers servers;
  private final Consumer<Boolean> selfExcluded;
  private volatile ExcludedNodes excluded = ExcludedNodes.NONE;

  /** {@code selfExcluded}: tells keepalived whether this node is excluded. */
  public ExclusionWatch(
      EndpointAgentContext machine, ApiServers servers, Consumer<Boolean> selfExcluded) {
    this.machine = machine;
    this.servers = servers;
    this.selfExcluded = selfExcluded;
  }

  /** The nodes of the last step. Safe for concurrent use. */
  public ExcludedNodes excluded() {
    return excluded;
  }

  /** For one thread. */
  public void step(ExcludedNodes now) {
    if (!now.equals(excluded)) {
      machine.log(describe(now));
    }
    boolean self = now.names().contains(machine.files().active().node());
    selfExcluded.accept(self);
    servers.mark(Mark.FOREIGN, backend -> self || now.names().contains(backend.name()));
    excluded = now;
  }

  private static String describe(ExcludedNodes nodes) {
    return nodes.names().isEmpty()
        ? "no node is excluded any more"
        : "the etcd member of %s belongs to another cluster: that node receives no traffic"
            .formatted(String.join(", ", nodes.names()));
  }
}
