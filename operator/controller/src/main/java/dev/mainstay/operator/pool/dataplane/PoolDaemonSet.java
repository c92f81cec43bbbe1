package dev.mainstay.operator.pool.dataplane;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.vrrp.dataplane.JavaCommand;
import dev.mainstay.operator.vrrp.dataplane.NodeAgent;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import dev.mainstay.operator.vrrp.dataplane.VipDaemonSet;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The DaemonSet of a pool: keepalived and an agent, without credentials for the API. */
public final class PoolDaemonSet {
  /** Not that of the endpoints' pods, so that nothing that selects those sees these. */
  private static final String APPLICATION = "mainstay-pool";

  private PoolDaemonSet() {}

  /** The nodes are named one by one, so that a node keeps its pod until it has left the pool. */
  public static Workload of(PoolNodes nodes, PoolSlot slot, OperandSettings settings) {
    Pool pool = nodes.pool();
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withShareProcessNamespace(true)
            .withTerminationGracePeriodSeconds(NodeAgent.GRACE_SECONDS)
            .withVolumes(NodeAgent.run(), config(pool), NodeAgent.acceptedTokens());
    // The endpoint's own keepalived moves its address. The agent only looks for IPVS then.
    if (!pool.borrows()) {
      pod.addToContainers(
          VipDaemonSet.keepalived(
                  container("keepalived", slot, settings)
                      .withCommand("/usr/local/bin/pool-entrypoint.sh"))
              // Less than that of an endpoint, which runs checks. A node may have eight pools.
              .withResources(Operand.resources("50m", "16Mi", "128Mi"))
              .build());
    }
    ContainerBuilder agent =
        container("agent", slot, settings)
            .withCommand(
                JavaCommand.of(
                    NodeAgent.JVM_OPTIONS,
                    "dev.mainstay.operator.agent.pool.runtime.PoolAgentMain"))
            .addToVolumeMounts(NodeAgent.runMount(), Operand.readOnly("pool", "/etc/mainstay/pool"))
            // For addresses and nftables, for ARP, and for noticing a lost address in time.
            .withSecurityContext(Operand.user(0, "NET_ADMIN", "NET_RAW", "SYS_NICE").build());
    pod.addToContainers(NodeAgent.serving(agent, slot.statusPort()).build());
    // The default type may not make the kernel load the modules of the port filter.
    Operand.setSeLinuxType(pod, settings.seLinuxType());
    List<String> names = nodes.all().stream().map(Node::name).toList();
    PodSpec placed = Operand.onNodes(pod, Operand.places(null, names), settings.pullSecrets());
    // With the priority of an endpoint's pods, a pool could take the operator's room on a small
    // node.
    placed.setPriorityClassName("system-cluster-critical");
    return Workload.of(
        Operand.daemonSet(
            new ObjectMetaBuilder()
                .withName(Names.pool(pool.name()))
                .withNamespace(settings.namespace())
                .withLabels(labels(pool.name(), APPLICATION))
                .build(),
            Map.of(Labels.POOL, pool.name()),
            Map.of(),
            placed));
  }

  /** {@code application}: value of the label {@link Labels#NAME}. */
  public static Map<String, String> labels(String pool, String application) {
    return new TreeMap<>(
        Map.of(
            Labels.NAME,
            application,
            Labels.MANAGED_BY,
            Labels.MAINSTAY,
            Labels.COMPONENT,
            "pool",
            Labels.POOL,
            pool));
  }

  private static ContainerBuilder container(String name, PoolSlot slot, OperandSettings settings) {
    return Operand.container(name, settings.image())
        .withEnv(
            Operand.field("NODE_NAME", "spec.nodeName"),
            Operand.field("HOST_IPS", "status.hostIPs"),
            Operand.env("MAINSTAY_POOL_SLOT", Integer.toString(slot.number())));
  }

  /** Without the ledger. It is optional, so that the loss of the ConfigMap stops no pod. */
  private static Volume config(Pool pool) {
    return new VolumeBuilder(Operand.configMap("pool", Names.pool(pool.name())))
        .editConfigMap()
        .withOptional(true)
        .addNewItem()
        .withKey(PoolConfig.KEY)
        .withPath(PoolConfig.KEY)
        .endItem()
        .endConfigMap()
        .build();
  }
}
