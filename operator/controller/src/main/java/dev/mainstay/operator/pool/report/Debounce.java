package dev.mainstay.operator.pool.report;

import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds back bad news about an address for a few seconds. The nodes are asked one after the other,
 * so a new address and each move look like a fault for a moment.
 */
public final class Debounce {
  /** Longer than the last report of a dead node is kept. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  private Map<IpAddress, Long> since = Map.of();

  /** {@code nanos}: monotonic nanoseconds. */
  public List<HolderStatus> next(Pool pool, List<HolderStatus> seen, long nanos) {
    Map<IpAddress, Long> troubled = new HashMap<>();
    List<HolderStatus> told = new ArrayList<>();
    for (HolderStatus holding : seen) {
      Optional<AddressStatus> before =
          pool.shown().stream()
              .filter(s -> s.address().equals(holding.address().toString()))
              .findFirst();
      long begun =
          since.getOrDefault(
              holding.address(), isKnown(holding, before) ? nanos - PATIENCE.toNanos() : nanos);
      if (!holding.isWhole()) {
        troubled.put(holding.address(), begun);
      }
      told.add(
          holding.isWhole() || nanos - begun >= PATIENCE.toNanos()
              ? holding
              : holding.asBefore(before));
    }
    since = troubled;
    return told;
  }

  /** A new leader must not take back what the last one has reported. */
  private static boolean isKnown(HolderStatus holding, Optional<AddressStatus> before) {
    return before
        .filter(status -> status.holder() == null || List.of().equals(status.backups()))
        .filter(status -> holding.holder().equals(Optional.ofNullable(status.holder())))
        .isPresent();
  }
}
