package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.mainstay.e2e.lab.LabException;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Memory, start time and image size of the operator.
 *
 * @param rssMiB resident memory, median over the replicas
 * @param workingSetMiB working set of the replica with the largest one
 * @param workingSet5000NodesMiB the same, with 5 000 additional Nodes in the cluster
 * @param jvmStartToReadyMs median over the replicas
 */
@JsonPropertyOrder({
  "rssMiB",
  "workingSetMiB",
  "workingSet5000NodesMiB",
  "jvmStartToReadyMs",
  "imageMiB"
})
public record OperatorFigures(
    long rssMiB,
    long workingSetMiB,
    long workingSet5000NodesMiB,
    long jvmStartToReadyMs,
    long imageMiB) {
  private static final Pattern RSS = Pattern.compile("(?m)^VmRSS:\\s+(\\d+) kB$");
  private static final Pattern READY =
      Pattern.compile("(?m)^mainstay_start_to_ready_seconds ([0-9.]+(?:[eE][-+]?[0-9]+)?)$");

  /**
   * Computes the figures.
   *
   * @param rssKiB of each replica, see {@link #rssKiB}
   * @param workingSets of each replica in bytes
   * @param withManyNodes the same, with 5 000 additional Nodes in the cluster
   * @param readyMillis of each replica, see {@link #readyMillis}
   */
  public static OperatorFigures of(
      List<Long> rssKiB,
      List<Long> workingSets,
      List<Long> withManyNodes,
      List<Long> readyMillis,
      long imageBytes) {
    return new OperatorFigures(
        Math.round(Percentile.of(rssKiB, 50) / 1024.0),
        mebibytes(Collections.max(workingSets)),
        mebibytes(Collections.max(withManyNodes)),
        Percentile.of(readyMillis, 50),
        mebibytes(imageBytes));
  }

  private static long mebibytes(long bytes) {
    return Math.round(bytes / (1024.0 * 1024.0));
  }

  /** Reads VmRSS from a process's {@code /proc/PID/status}. */
  public static long rssKiB(String procStatus) {
    return Long.parseLong(first(RSS, procStatus, "no VmRSS in the process's status"));
  }

  /** Reads the time from the start of the JVM until ready from a replica's metrics. */
  public static long readyMillis(String metrics) {
    String seconds =
        first(
            READY,
            metrics,
            "no mainstay_start_to_ready_seconds in the operator's metrics; build its image anew");
    return Math.round(Double.parseDouble(seconds) * 1000);
  }

  private static String first(Pattern pattern, String text, String otherwise) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new LabException(otherwise);
    }
    return matcher.group(1);
  }

  /** Returns one line for the console. */
  public String text() {
    return ("operator: RSS %d MiB, working set %d MiB, with 5 000 Nodes more %d MiB;"
            + " ready %d ms after the start of its JVM, image %d MiB")
        .formatted(rssMiB, workingSetMiB, workingSet5000NodesMiB, jvmStartToReadyMs, imageMiB);
  }
}
