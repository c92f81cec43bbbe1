package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The last report of one node and how fresh it is.
 *
 * @param report newest report; null if the node has never reported
 * @param seen when that report arrived; if its agent has stopped, when it first arrived; null if
 *     there is no report
 * @param failures number of polls since then that failed, or that returned an old report because
 *     the agent has stopped
 */
public record NodeObservation(
    String node, @Nullable NodeReport report, @Nullable Instant seen, int failures) {
  /** An agent that restarts may need five seconds, and the nodes are polled every second. */
  static final Duration FRESH = Duration.ofSeconds(7);

  private static final int SILENT = 3;

  /**
   * Detects whether a node's agent still reports. It may answer with its last report although its
   * work hangs. Clocks of nodes differ, so a report's time is compared only with the time of the
   * report before.
   *
   * @param time as the agent wrote it; null before the first answer, and if the agent writes no
   *     time
   * @param since when an answer first had this time, by this replica's clock
   * @param answers number of consecutive answers with this time
   */
  record Heartbeat(@Nullable String time, Instant since, int answers) {
    static final Heartbeat NONE = new Heartbeat(null, Instant.EPOCH, 0);

    /** The agent reports at least once a second; checking a configuration may delay it. */
    static final Duration PATIENCE = FRESH;

    /**
     * Number of answers with the same time that we require. A single one does not suffice, because
     * this replica may have been delayed itself.
     */
    private static final int REPEATED = 3;

    Heartbeat next(@Nullable String read, Instant now) {
      return read == null || !read.equals(time)
          ? new Heartbeat(read, now, 1)
          : new Heartbeat(time, since, Math.min(answers + 1, 1_000_000));
    }

    boolean stopped(Instant now) {
      return answers >= REPEATED && Duration.between(since, now).abs().compareTo(PATIENCE) >= 0;
    }
  }

  /**
   * The report, if it is recent. A report from the future does not count: the clock was set back,
   * and a dead node would seem alive until the clock has caught up.
   */
  public Optional<NodeReport> fresh(Instant now) {
    return seen != null && Duration.between(seen, now).abs().compareTo(FRESH) < 0
        ? Optional.ofNullable(report)
        : Optional.empty();
  }

  NodeObservation answered(NodeReport now, Heartbeat agent, Instant at) {
    return agent.stopped(at)
        ? new NodeObservation(node, now, agent.since(), agent.answers())
        : new NodeObservation(node, now, at, 0);
  }

  NodeObservation withBackendsDown(Set<String> nodes) {
    return report == null || nodes.isEmpty()
        ? this
        : new NodeObservation(node, report.withBackendsDown(nodes), seen, failures);
  }

  NodeObservation failed() {
    return new NodeObservation(node, report, seen, Math.min(failures + 1, 1_000_000));
  }

  private boolean silent() {
    return failures >= SILENT;
  }

  /**
   * Whether the node could hold an address. This changes only when {@link #differsFrom} says so.
   */
  boolean mayHold(Family family) {
    return !silent() && report != null && !report.demoted() && report.mayHold(family);
  }

  /**
   * Whether a reconcile is needed: the report changed, or the node became silent or reports again.
   */
  boolean differsFrom(NodeObservation before) {
    return silent() != before.silent() || (failures == 0 && !Objects.equals(report, before.report));
  }
}
