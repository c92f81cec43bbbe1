package dev.mainstay.operator.vrrp.dataplane;

import dev.mainstay.operator.status.Layout;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Settings that all operands of one endpoint share.
 *
 * @param endpoint name of the resource
 * @param namespace where the operands live; it needs the privileged Pod Security label
 * @param slot number of the slot, which decides the ports
 * @param vipImage data plane of the pods vip
 * @param nodeSelector labels of the nodes that run them; empty for all control-plane nodes, and
 *     null for only those that {@code seated} names
 * @param seated nodes that run VRRP. They keep their pods until the operator has removed their
 *     keepalived configuration, also if they lose the labels
 * @param pullSecrets names of image pull secrets in that namespace
 * @param seLinuxType of the pods with host folders; empty for the default of the runtime
 * @param pagePort of the replicas' pages, where the agents learn which nodes are excluded
 * @param layout of the nodes' files
 */
public record ChildSettings(
    String endpoint,
    String namespace,
    int slot,
    String vipImage,
    @Nullable Map<String, String> nodeSelector,
    Set<String> seated,
    List<String> pullSecrets,
    String seLinuxType,
    int pagePort,
    Layout layout) {
  public ChildSettings {
    nodeSelector = nodeSelector == null ? null : Map.copyOf(nodeSelector);
    seated = Set.copyOf(seated);
    pullSecrets = List.copyOf(pullSecrets);
  }

  /** The same for pods that run on these nodes only. */
  public ChildSettings seatedOnly(Set<String> nodes) {
    return placed(null, nodes);
  }

  /** The same for pods that run on these nodes as well. */
  public ChildSettings alsoSeated(Collection<String> nodes) {
    Set<String> all = new TreeSet<>(seated);
    all.addAll(nodes);
    return placed(nodeSelector, all);
  }

  private ChildSettings placed(@Nullable Map<String, String> selector, Set<String> nodes) {
    return new ChildSettings(
        endpoint,
        namespace,
        slot,
        vipImage,
        selector,
        nodes,
        pullSecrets,
        seLinuxType,
        pagePort,
        layout);
  }
}
