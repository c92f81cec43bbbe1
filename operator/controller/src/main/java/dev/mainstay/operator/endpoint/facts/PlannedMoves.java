package dev.mainstay.operator.endpoint.facts;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operator's own steps that can move a virtual IP. Such a move is not a failover. */
public final class PlannedMoves {
  private final Map<String, Instant> replacedAt = new HashMap<>();
  private @Nullable Instant providerChangedAt;

  public void recordReplacement(String node, Instant now) {
    replacedAt.put(node, now);
  }

  public void recordProviderChange(Instant now) {
    providerChangedAt = now;
  }

  /** When the operator last replaced the provider's pod on this node. */
  public Optional<Instant> replacedAt(String node) {
    return Optional.ofNullable(replacedAt.get(node));
  }

  /** When the addresses were last about to pass to another provider. */
  public Optional<Instant> providerChangedAt() {
    return Optional.ofNullable(providerChangedAt);
  }
}
