package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;

/** The step that gives the running load balancers a new list of API servers. */
public record WriteServers(ServerList list) implements RolloutStep.Other {
  @Override
  public String text() {
    return "Updating the API servers of the load balancers: %s."
        .formatted(String.join(", ", list.names()));
  }
}
