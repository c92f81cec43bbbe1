package dev.mainstay.operator.endpoint.keepalived;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.VacantAddresses;
import java.util.Map;
import java.util.Set;

/** The provider {@code HAProxyKeepalived}: keepalived moves the virtual IPs by VRRP. */
public final class KeepalivedProvider implements Provider {
  @Override
  public String name() {
    return "keepalived";
  }

  @Override
  public String cause() {
    return "Keepalived";
  }

  @Override
  public boolean canLeaveAddress() {
    return true;
  }

  @Override
  public Map<String, String> texts(EndpointFacts facts, EndpointPlan plan) {
    Map<String, String> running = facts.running();
    boolean confirmed =
        facts.nodeConfigs().texts().entrySet().stream()
            .filter(written -> facts.ready(written.getKey()))
            .allMatch(w -> ConfigHash.of(w.getValue()).equals(running.get(w.getKey())));
    Map<String, String> texts =
        NodeTexts.of(plan, facts.generation(), facts.nodeConfigs(), confirmed);
    texts.replaceAll(
        (node, text) -> VacantAddresses.stillYielding(node, text, facts.nodeConfigs(), running));
    boolean changes = !Predecessor.of(facts).isEmpty() || facts.keepsAddress();
    if (changes || facts.former().kubeVip() != null) {
      int port = changes ? 0 : FormerOwners.KUBE_VIP_PORT;
      texts.replaceAll((node, text) -> NodeConfig.read(text).awaiting(port).text());
    }
    return texts;
  }

  /** Until the kube-vips of a resource that had the other provider are gone, they have them. */
  @Override
  public Map<Component, Set<String>> holding(
      EndpointFacts facts, EndpointPlan plan, Map<String, String> texts) {
    Map<Component, Set<String>> predecessor = Predecessor.of(facts);
    return predecessor.isEmpty() ? Map.of(Component.VIP, texts.keySet()) : predecessor;
  }
}
