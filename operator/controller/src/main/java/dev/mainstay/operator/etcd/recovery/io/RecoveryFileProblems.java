package dev.mainstay.operator.etcd.recovery.io;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Warnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Asks the replicas whether their nodes lack a current recovery file, or kubectl. Thread-safe. */
public final class RecoveryFileProblems {
  /**
   * Where a replica serves {@link #NO_KUBECTL} if it applies, and then the text of {@link
   * #CAUSE_PATH}.
   */
  public static final String PATH = "/recovery-problems";

  /**
   * Why the file is not written, or an empty line. Version 0.6.0 knows only this page, and takes
   * any text on it for such a cause.
   */
  public static final String CAUSE_PATH = "/recovery-file-problem";

  static final String NO_KUBECTL = "kubectl-missing\n";

  private static final long INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();
  private static final int LONGEST_CAUSE = 300;

  private final Function<NodeFact, Optional<String>> page;
  private final Executor threads;
  private final LongSupplier nanos;
  private final Map<String, NodeProblems> problems = new ConcurrentHashMap<>();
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
    Map<String, NodeProblems> known = Map.copyOf(problems);
    List<Warning> warnings = new ArrayList<>();
    List<String> failing = names(nodes, known, node -> !node.cause().isEmpty());
    if (!failing.isEmpty()) {
      String text =
          "The recovery file is not written on %s. %s reports: %s. See docs/recovery.md#the-recovery-file."
              .formatted(
                  String.join(", ", failing),
                  failing.getFirst(),
                  known.getOrDefault(failing.getFirst(), NodeProblems.NONE).cause());
      warnings.add(
          Warnings.of(EtcdReason.RECOVERY_FILE_NOT_WRITTEN, String.join(", ", failing), text));
    }
    String lacking = String.join(", ", names(nodes, known, NodeProblems::noKubectl));
    if (!lacking.isEmpty()) {
      String text =
          "A restore needs kubectl, which is not in /usr/bin or /usr/local/bin on %s. Install it there. If it is elsewhere, run as root: ln -s PATH /var/lib/mainstay/etcd/kubectl"
              .formatted(lacking);
      warnings.add(Warnings.of(EtcdReason.KUBECTL_MISSING, lacking, text));
    }
    return new FeaturePlan<>(null, List.copyOf(warnings), false, null, () -> {});
  }

  private static List<String> names(
      List<NodeFact> nodes, Map<String, NodeProblems> known, Predicate<NodeProblems> has) {
    return nodes.stream()
        .map(NodeFact::name)
        .filter(name -> has.test(known.getOrDefault(name, NodeProblems.NONE)))
        .sorted()
        .toList();
  }

  /** {@code cause}: why the recovery file is not written; empty if it is. */
  private record NodeProblems(boolean noKubectl, String cause) {
    static final NodeProblems NONE = new NodeProblems(false, "");

    static NodeProblems of(String page) {
      boolean noKubectl = page.startsWith(NO_KUBECTL);
      String cause = page.substring(noKubectl ? NO_KUBECTL.length() : 0);
      return new NodeProblems(
          noKubectl, Excerpt.cut(cause.strip().replace('\n', ' '), LONGEST_CAUSE));
    }
  }

  private void ask(NodeFact node) {
    long now = nanos.getAsLong();
    Long last = asked.get(node.name());
    if (last == null || now - last >= INTERVAL_NANOS) {
      asked.put(node.name(), now);
      threads.execute(
          () ->
              page.apply(node)
                  .map(NodeProblems::of)
                  .ifPresent(found -> problems.put(node.name(), found)));
    }
  }
}
