package dev.mainstay.operator.endpoint.keepalived;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.vrrp.dataplane.KeepalivedInstances;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.Timing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The keepalived.conf of each node. */
public final class NodeTexts {
  private NodeTexts() {}

  /**
   * Renders everything.
   *
   * @param generation of the resource, written into files that change
   * @param written what the ConfigMap has now
   * @param confirmed whether every node that is up runs what is written for it
   */
  public static Map<String, String> of(
      EndpointPlan plan, long generation, NodeConfigs written, boolean confirmed) {
    Timing timing = KeepalivedInstances.timing(plan.timing(), written, confirmed);
    Map<String, String> texts = new HashMap<>();
    for (String node : plan.candidates()) {
      texts.put(node, config(plan, node, generation, timing).replacing(written.text(node)).text());
    }
    return texts;
  }

  /** For one node. Its keepalived checks the two load balancers. */
  public static NodeConfig config(EndpointPlan plan, String node, long generation, Timing timing) {
    var slot = new PortSlot(plan.slot());
    return NodeConfig.ofVrrp(
        NodeHead.of(
            plan, node, generation, timing.takeoverMillis(), KeepalivedInstances.LIFETIME_SECONDS),
        List.of(slot.healthPortA(), slot.healthPortB()),
        KeepalivedInstances.of(plan.instances(), node, slot, timing).stream()
            .map(vrrp -> holderRises(plan.spec(), vrrp) ? vrrp.rising() : vrrp)
            .toList(),
        plan.spec().failover().detectsPartialFailures());
  }

  /**
   * A standby node that stops hearing the holder takes the address too, and the lower priority
   * gives way. So the holder gets the higher one, unless the spec says which node should have it.
   * The agents confirm a holder with what they measure for partial failures.
   */
  private static boolean holderRises(ControlPlaneEndpointSpec spec, Vrrp vrrp) {
    return spec.failover().detectsPartialFailures()
        && vrrp.hasWitnesses()
        && !spec.failover().preempt()
        && SpecValues.virtualIps(spec).stream()
            .noneMatch(vip -> vip.address().equals(vrrp.address()) && vip.preferredNode() != null);
  }
}
