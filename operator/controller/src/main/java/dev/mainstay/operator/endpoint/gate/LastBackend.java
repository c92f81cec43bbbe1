package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps an API server in HAProxy while none of the others answers. The first pod of a roll-out
 * would also reveal the problem, but only after the node has stopped VRRP. Pure.
 */
public final class LastBackend {
  /** An API server; the address by which HAProxy reaches itself begins with {@code abns}. */
  private static final Pattern SERVER = Pattern.compile("(?m)^ +server (\\S+) (?!\"?abns@)");

  private LastBackend() {}

  /** Checks whether the API servers that are not in the plan may be removed. */
  public static Verdict mayLeave(Snapshot snapshot, EndpointPlan plan) {
    List<String> staying = plan.backends().stream().map(Backend::name).toList();
    Set<String> leaving = new TreeSet<>();
    inForce(snapshot)
        .flatMap(text -> SERVER.matcher(text).results())
        .forEach(server -> leaving.add(server.group(1)));
    leaving.removeAll(staying);
    // An older agent does not name the API servers that are down, so only named ones count. If no
    // API server answers, the change cannot make it worse and may repair it.
    if (leaving.isEmpty()
        || snapshot.backendsUp() == 0
        || !Set.copyOf(snapshot.backendsDown()).containsAll(staying)) {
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

  /**
   * HAProxy configurations that a pod may be running. This excludes configurations that only a
   * template names.
   */
  private static Stream<String> inForce(Snapshot snapshot) {
    return snapshot.pods().stream()
        .flatMap(pod -> pod.getSpec().getVolumes().stream())
        .filter(volume -> volume.getConfigMap() != null)
        .map(volume -> snapshot.configMaps().get(volume.getConfigMap().getName()))
        .filter(config -> config != null && config.getData() != null)
        .distinct()
        .flatMap(config -> config.getData().values().stream());
  }
}
