package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Gone;
import dev.mainstay.api.v1alpha1.GuardStatus.Waiting;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.etcd.safety.DrainSafety;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a decision of the guard depends on.
 *
 * @param before the state in the resource
 * @param nodes the Nodes that are judged, have objects or are named in {@code before}; by name
 * @param withObjects names of the nodes with a budget or a pod, also if the Node was deleted
 * @param safety judged with {@link #gone} counted as switched off
 * @param traffic of the node that has the permit in {@code before}
 * @param moveError why the last move of the leader under this permit failed; null if it did not
 * @param apiError why the last change of a budget or pod failed; empty if it did not
 * @param nanos the same time as {@code now}, on the monotonic counter
 */
public record DrainFacts(
    GuardStatus before,
    List<GuardedNode> nodes,
    Set<String> withObjects,
    DrainSafety safety,
    Progress traffic,
    @Nullable MoveError moveError,
    String apiError,
    boolean paused,
    String namespace,
    Instant now,
    long nanos) {

  /** {@code denied}: whether etcd's user management forbids the call. */
  public record MoveError(String message, boolean denied) {}

  /** The nodes that count as switched off. One that is back counts until that is recorded. */
  public static Set<String> gone(GuardStatus before, List<GuardedNode> nodes) {
    Set<String> gone = new TreeSet<>(Disruptions.gone(before));
    nodes.stream().filter(GuardedNode::gone).forEach(node -> gone.add(node.name()));
    return gone;
  }

  /** Whether a node counts as switched off only because its return is not recorded yet. */
  boolean nodeIsBack() {
    Set<String> counted = Disruptions.gone(before);
    return nodes.stream().anyMatch(node -> !node.gone() && counted.contains(node.name()));
  }

  Optional<GuardedNode> node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  Optional<Waiting> waited(String node) {
    return before.waiting().stream().filter(entry -> entry.node().equals(node)).findFirst();
  }

  Optional<Gone> wasGone(String node) {
    return before.gone().stream().filter(entry -> entry.node().equals(node)).findFirst();
  }

  String drainingSince(String node) {
    return waited(node).map(Waiting::since).orElse(time());
  }

  String time() {
    return Timestamps.format(now);
  }
}
