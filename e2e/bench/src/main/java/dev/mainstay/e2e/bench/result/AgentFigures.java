package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.mainstay.e2e.lab.LabException;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Memory, start time and CPU of the node agent.
 *
 * @param privateMiB memory that only its process uses, on the node where that is most
 * @param startToReadyMs from the start of its process to its first report, median over the nodes
 * @param corePercent of one core that its container uses at rest, on the node where that is most
 */
@JsonPropertyOrder({"privateMiB", "startToReadyMs", "corePercent"})
public record AgentFigures(long privateMiB, long startToReadyMs, double corePercent) {
  private static final Pattern PRIVATE =
      Pattern.compile("(?m)^Private_(?:Clean|Dirty):\\s+(\\d+) kB$");
  private static final Pattern READY =
      Pattern.compile("(?m)^mainstay_agent_ready_seconds ([0-9.]+)$");

  /**
   * Computes the figures.
   *
   * @param privateKiB of each node, see {@link #privateKiB}
   * @param readyMillis of each node, see {@link #readyMillis}
   * @param corePercents CPU usage of each node's container, in per cent of one core
   */
  public static AgentFigures of(
      List<Long> privateKiB, List<Long> readyMillis, List<Double> corePercents) {
    return new AgentFigures(
        Math.round(Collections.max(privateKiB) / 1024.0),
        Percentile.of(readyMillis, 50),
        Math.round(10 * Collections.max(corePercents)) / 10.0);
  }

  /** Reads the private memory from a process's {@code /proc/PID/smaps_rollup}. */
  public static long privateKiB(String smaps) {
    Matcher line = PRIVATE.matcher(smaps);
    long sum = 0;
    while (line.find()) {
      sum += Long.parseLong(line.group(1));
    }
    return sum;
  }

  /** Reads the time until ready from the agent's metrics. */
  public static long readyMillis(String metrics) {
    Matcher line = READY.matcher(metrics);
    if (!line.find()) {
      throw new LabException("no mainstay_agent_ready_seconds in the agent's metrics");
    }
    return Math.round(Double.parseDouble(line.group(1)) * 1000);
  }

  /** Returns one line for the console. */
  public String text() {
    return "agent: private memory %d MiB, ready after %d ms, %.1f %% of a core at rest"
        .formatted(privateMiB, startToReadyMs, corePercent);
  }
}
