package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Delete the DaemonSets of the provider that the resource had before. Their pods have the virtual
 * IPs until then. Repeated until the pods are gone.
 */
public record EndPredecessor(Set<Component> components) implements RolloutStep.Other {
  public EndPredecessor {
    components = Set.copyOf(components);
  }

  @Override
  public String text() {
    return "Stopping %s, the previous provider of the virtual IPs."
        .formatted(
            components.stream().map(Component::text).sorted().collect(Collectors.joining(", ")));
  }
}
