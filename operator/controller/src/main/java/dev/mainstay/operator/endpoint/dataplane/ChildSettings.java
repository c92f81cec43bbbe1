package dev.mainstay.operator.endpoint.dataplane;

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
 * @param loadBalancerImage data plane of the pods lb-a and lb-b
 * @param vipImage data plane of the pods vip
 * @param keepalived whether the pods vip have a container with keepalived
 * @param maxConnections maximum of one HAProxy process; determines its memory limit
 * @param nodeSelector labels of the nodes that run them; empty for all control-plane nodes, and
 *     null for only those that {@code seated} names
 * @param seated nodes that run VRRP. They keep their pods until the operator has removed their
 *     keepalived configuration, also if they lose the labels
 * @param caHash hash of the certificate authorities that the load balancers trust
 * @param pullSecrets names of image pull secrets in that namespace
 * @param pagePort of the replicas' pages, where the agents learn which nodes are excluded
 * @param layout of the nodes' files
 */
public record ChildSettings(
    String endpoint,
    String namespace,
    int slot,
    String loadBalancerImage,
    String vipImage,
    boolean keepalived,
    int maxConnections,
    @Nullable Map<String, String> nodeSelector,
    Set<String> seated,
    String caHash,
    List<String> pullSecrets,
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
        loadBalancerImage,
        vipImage,
        keepalived,
        maxConnections,
        selector,
        nodes,
        caHash,
        pullSecrets,
        pagePort,
        layout);
  }
}
