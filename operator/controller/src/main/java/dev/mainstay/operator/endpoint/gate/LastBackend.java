package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a node and its API server in the endpoint while none of the other API servers answers.
 * Pure.
 */
public final class LastBackend {
  private LastBackend() {}

  /** Checks whether the API servers that are not in the plan may be removed. */
  public static Verdict mayLeave(EndpointFacts facts, EndpointPlan plan) {
    List<String> staying = plan.backends().stream().map(Backend::name).toList();
    Set<String> leaving =
        new TreeSet<>(ServerList.stored(facts.name(), facts.configMaps()).names());
    leaving.removeAll(staying);
    // An older agent does not name the API servers that are down, so only named ones count. If no
    // API server answers, the change cannot make it worse and may repair it.
    if (leaving.isEmpty()
        || !facts.anyBackendUp()
        || !Set.copyOf(facts.backendsDown()).containsAll(staying)) {
      return new Verdict.Allow();
    }
    return new Verdict.Hold(
        EndpointReason.LAST_BACKEND,
        ("ControlPlaneEndpoint %1$s: spec.nodeSelector no longer matches Node %2$s,"
                + " but none of the remaining API servers (%3$s) answers the health check GET"
                + " %4$s. HAProxy keeps the API server of %2$s until one does; repair one of"
                + " them, or restore Node %2$s with its labels.")
            .formatted(
                plan.endpoint(),
                String.join(", ", leaving),
                String.join(", ", staying),
                plan.spec().healthCheck().path()));
  }
}
