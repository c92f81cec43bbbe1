package dev.mainstay.operator.etcd.monitor;

import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.ForeignMembers;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that the rounds of all stacked etcd clusters exclude. An exclusion outlasts its proof
 * for a short time, or each election would send clients to the other cluster. Thread-safe.
 */
public final class Exclusions {
  private static final Logger LOG = LoggerFactory.getLogger(Exclusions.class);

  /** Enough for a split vote with an election timeout of 5 s. */
  private static final Duration HOLD = Duration.ofSeconds(25);

  private final LongSupplier nanos;

  /** By node, when the last proof against it stops counting. */
  private final Map<String, Long> excludedUntil = new HashMap<>();

  private @Nullable Long provenUntil;

  /** {@code nanos}: a monotonic counter in nanoseconds. */
  Exclusions(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Called after each round. {@code interval}: until the next one. */
  synchronized void observed(List<NodeFact> nodes, List<Answer> answers, Duration interval) {
    long until = nanos.getAsLong() + HOLD.plus(interval).toNanos();
    ForeignMembers.of(nodes, answers)
        .ifPresent(
            proven -> {
              provenUntil = until;
              proven.names().forEach(node -> exclude(node, until));
            });
  }

  private void exclude(String node, long until) {
    if (excludedUntil.put(node, until) == null) {
      LOG.atWarn()
          .addKeyValue("node", node)
          .log("the etcd member belongs to another cluster: its node's API server is not used");
    }
  }

  /** Empty if no recent round has proven a majority. */
  public synchronized Optional<ExcludedNodes> current() {
    long now = nanos.getAsLong();
    excludedUntil.values().removeIf(until -> now - until >= 0);
    boolean proven = !excludedUntil.isEmpty() || (provenUntil != null && now - provenUntil < 0);
    return proven ? Optional.of(new ExcludedNodes(excludedUntil.keySet())) : Optional.empty();
  }
}
