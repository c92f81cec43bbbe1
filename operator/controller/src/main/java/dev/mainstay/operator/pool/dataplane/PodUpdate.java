package dev.mainstay.operator.pool.dataplane;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.PoolNodes;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces the pods of a pool one at a time. keepalived hands its addresses over when it stops. The
 * DaemonSet's own rolling update would also replace all pods whenever a node joins.
 *
 * @param outdated whether a node that is up runs an old template
 * @param next name of the pod to delete now
 */
public record PodUpdate(boolean outdated, Optional<String> next) {
  /** A new keepalived needs some seconds until it is a backup for every address. */
  private static final Duration SETTLING = Duration.ofSeconds(15);

  /** {@code pods}: of this pool. {@code template}: hash of the one that the DaemonSet has. */
  public static PodUpdate of(PoolNodes nodes, List<Pod> pods, String template, Instant now) {
    List<Node> up = nodes.all().stream().filter(Node::ready).toList();
    Set<String> current = nodes.current();
    List<Pod> old = new ArrayList<>();
    List<Pod> oldAndBroken = new ArrayList<>();
    boolean waiting = false;
    for (Node node : up) {
      Optional<Pod> pod =
          pods.stream()
              .filter(
                  p -> node.name().equals(p.getSpec().getNodeName()) && !p.isMarkedForDeletion())
              .findFirst();
      boolean works = current.contains(node.name()) && pod.filter(p -> settled(p, now)).isPresent();
      if (pod.isPresent() && !template.equals(Labels.annotation(pod.get(), Labels.CONFIG_HASH))) {
        (works ? old : oldAndBroken).add(pod.get());
      } else {
        waiting |= !works; // the new template may be faulty
      }
    }
    // A pod that does not work comes first: the new template may repair it, and it is no backup.
    Optional<Pod> next = Stream.concat(oldAndBroken.stream(), old.stream()).findFirst();
    return new PodUpdate(
        next.isPresent(), waiting ? Optional.empty() : next.map(p -> p.getMetadata().getName()));
  }

  private static boolean settled(Pod pod, Instant now) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .filter(
            condition ->
                condition.getType().equals("Ready") && condition.getStatus().equals("True"))
        .flatMap(condition -> Stream.ofNullable(condition.getLastTransitionTime()))
        .anyMatch(
            since -> Duration.between(Instant.parse(since), now).abs().compareTo(SETTLING) >= 0);
  }
}
