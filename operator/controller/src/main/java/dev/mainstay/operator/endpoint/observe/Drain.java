package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.api.v1alpha1.GuardStatus;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the drain guard has decided.
 *
 * @param permit the node that the traffic has to leave
 * @param gone nodes that may go down at any time
 */
public record Drain(Optional<String> permit, Set<String> gone) {
  public static final Drain NONE = new Drain(Optional.empty(), Set.of());

  public Drain {
    gone = Set.copyOf(gone);
  }

  public static Drain of(GuardStatus guard) {
    return new Drain(
        Optional.ofNullable(guard.permit()).map(GuardStatus.Permit::node),
        guard.gone().stream().map(GuardStatus.Gone::node).collect(Collectors.toSet()));
  }

  public boolean permits(String node) {
    return permit.filter(node::equals).isPresent();
  }

  /** Whether the node should hold no virtual IP. */
  public boolean releases(String node) {
    return permits(node) || gone.contains(node);
  }
}
