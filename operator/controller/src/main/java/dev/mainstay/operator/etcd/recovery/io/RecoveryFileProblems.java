package dev.mainstay.operator.etcd.recovery.io;

import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Warnings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Asks the replicas why their nodes have no current recovery file. Thread-safe. */
public final class RecoveryFileProblems {
  /** Where a replica serves the cause, or an empty line if there is none. */
  public static final String PATH = "/recovery-file-problem";

  private static final long INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();
  private static final int LONGEST_CAUSE = 300;

  private final Function<NodeFact, Optional<String>> page;
  private final Executor threads;
  private final LongSupplier nanos;
  private final Map<String, String> causes = new ConcurrentHashMap<>();
  private final Map<String, Long> asked = new ConcurrentHashMap<>();

  /** {@code page}: reads {@link #PATH} on a node; empty if the replica gives no answer. */
  public RecoveryFileProblems(
      Function<NodeFact, Optional<String>> page, Executor threads, LongSupplier nanos) {
    this.page = page;
    this.threads = threads;
    this.nanos = nanos;
  }

  /** From each node's last answer. It does not wait, because a dead node must delay no status. */
  public FeaturePlan<Void> plan(List<NodeFact> nodes) {
    nodes.forEach(this::ask);
    Map<String, String> known = Map.copyOf(causes);
    List<String> failing =
        nodes.stream()
            .map(NodeFact::name)
            .filter(name -> !known.getOrDefault(name, "").isEmpty())
            .sorted()
            .toList();
    if (failing.isEmpty()) {
      return FeaturePlan.only(null);
    }
    String text =
        "The recovery file is not written on %s. %s reports: %s. See docs/recovery.md#the-file-on-each-node."
            .formatted(
                String.join(", ", failing), failing.getFirst(), known.get(failing.getFirst()));
    return FeaturePlan.warning(
        Warnings.of(EtcdReason.RECOVERY_FILE_NOT_WRITTEN, String.join(", ", failing), text));
  }

  private void ask(NodeFact node) {
    long now = nanos.getAsLong();
    Long last = asked.get(node.name());
    if (last == null || now - last >= INTERVAL_NANOS) {
      asked.put(node.name(), now);
      threads.execute(
          () ->
              page.apply(node)
                  .map(text -> Excerpt.cut(text.strip().replace('\n', ' '), LONGEST_CAUSE))
                  .ifPresent(cause -> causes.put(node.name(), cause)));
    }
  }
}
