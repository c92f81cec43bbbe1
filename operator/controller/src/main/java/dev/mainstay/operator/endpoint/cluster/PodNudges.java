package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.util.function.Predicate;

/**
 * The change of a pod's annotation that makes the kubelet update its volumes at once instead of
 * after a minute. The value is the time, because the same value again would be no change.
 */
public record PodNudges(KubernetesClient client, String namespace, Clock clock) {
  /** For the pod that reads the node's configuration. */
  public void agent(EndpointFacts snapshot, String node) {
    nudge(snapshot, node, Component.VIP::equals);
  }

  /** For the pods that read the list of API servers. */
  public void loadBalancers(EndpointFacts snapshot, String node) {
    nudge(snapshot, node, Component::balances);
  }

  private void nudge(EndpointFacts snapshot, String node, Predicate<Component> components) {
    snapshot.pods().stream()
        .filter(p -> Component.of(p).filter(components).isPresent())
        .filter(p -> node.equals(p.getSpec().getNodeName()))
        .filter(p -> p.getMetadata().getDeletionTimestamp() == null)
        .forEach(
            p ->
                client
                    .pods()
                    .inNamespace(namespace)
                    .withName(p.getMetadata().getName())
                    .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
                            .formatted(Labels.NUDGE, clock.instant())));
  }
}
