package dev.mainstay.e2e.bench;

import java.time.Duration;

/** Reads a process's {@code /proc/PID/stat}. */
final class ProcessStat {
  /** One tick of USER_HZ, which is 100 on all current architectures of Linux. */
  private static final Duration TICK = Duration.ofMillis(10);

  private ProcessStat() {}

  /** Returns user time plus system time since the start. The process name may contain spaces. */
  static Duration cpuTime(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return TICK.multipliedBy(Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
  }
}
