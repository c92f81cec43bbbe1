package dev.mainstay.operator.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Metrics of the agent's own process. The JDK's management classes would need more memory than the
 * rest of the page.
 */
final class Figures {
  /** The kernel counts times of processes in hundredths of a second. */
  private static final double TICKS = 100.0;

  private final String version;
  private volatile double readySeconds;

  Figures(String version) {
    this.version = version;
  }

  /** Called when the first report can be read. Returns how many milliseconds that took. */
  long ready() {
    readySeconds = uptime() - Double.parseDouble(stat(21)) / TICKS;
    return Math.round(1000 * readySeconds);
  }

  String text() {
    return """
    # HELP mainstay_agent_info Version of the node agent.
    # TYPE mainstay_agent_info gauge
    mainstay_agent_info{version="%s"} 1
    # HELP mainstay_agent_ready_seconds Time from the start of the process to the first report.
    # TYPE mainstay_agent_ready_seconds gauge
    mainstay_agent_ready_seconds %.2f
    # HELP process_cpu_seconds_total CPU time of the process and of the commands that it ran.
    # TYPE process_cpu_seconds_total counter
    process_cpu_seconds_total %.2f
    """
        .formatted(version, readySeconds, cpuSeconds());
  }

  private static double cpuSeconds() {
    double ticks = 0;
    for (int field = 13; field <= 16; field++) {
      ticks += Double.parseDouble(stat(field));
    }
    return ticks / TICKS;
  }

  /** A field of {@code /proc/self/stat}, counted from 0. */
  private static String stat(int field) {
    // The name of the program ends with a bracket and may contain blanks.
    String stat = read("/proc/self/stat");
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[field - 2];
  }

  private static double uptime() {
    return Double.parseDouble(read("/proc/uptime").split(" ", -1)[0]);
  }

  private static String read(String file) {
    try {
      return Files.readString(Path.of(file));
    } catch (IOException e) {
      throw new IllegalStateException(file + " is part of every Linux", e);
    }
  }
}
