package dev.mainstay.operator.endpoint.observe;

import java.util.Optional;
import java.util.Set;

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

  public boolean permits(String node) {
    return permit.filter(node::equals).isPresent();
  }

  /** Whether the node should hold no virtual IP. */
  public boolean releases(String node) {
    return permits(node) || gone.contains(node);
  }
}
