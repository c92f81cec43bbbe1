package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Nudge;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.function.Predicate;

/** The {@link Nudge} for an endpoint's pods on one node. */
public record PodNudges(KubernetesClient client, Clock clock) {
  /** For the pod that reads the node's configuration. */
  public void agent(EndpointFacts facts, String node) {
    nudge(facts, node, Component.VIP::equals);
  }

  /** For the pods that read the list of API servers. */
  public void loadBalancers(EndpointFacts facts, String node) {
    nudge(facts, node, Component::balances);
  }

  private void nudge(EndpointFacts facts, String node, Predicate<Component> components) {
    facts.pods().stream()
        .filter(p -> Component.of(p).filter(components).isPresent())
        .filter(p -> node.equals(p.getSpec().getNodeName()))
        .filter(p -> p.getMetadata().getDeletionTimestamp() == null)
        .forEach(p -> Nudge.send(client, p, clock.instant()));
  }
}
