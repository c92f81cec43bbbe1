package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the CPU time and the memory of the two HAProxy processes on a node. */
record LoadBalancers(KubeadmCluster cluster, LabNode node) {
  private static final Pattern ANONYMOUS = Pattern.compile("(?m)^RssAnon:\\s+(\\d+) kB$");

  /** CPU time that the running processes have used since their start. */
  double cpuSeconds() {
    return pids().stream()
            .map(pid -> ProcessStat.cpuTime(read(pid, "stat")))
            .reduce(Duration.ZERO, Duration::plus)
            .toMillis()
        / 1000.0;
  }

  double anonymousMiB() {
    return pids().stream().mapToLong(pid -> anonymousKiB(read(pid, "status"))).sum() / 1024.0;
  }

  static long anonymousKiB(String status) {
    Matcher matcher = ANONYMOUS.matcher(status);
    if (!matcher.find()) {
      throw new LabException("no RssAnon in the process's status");
    }
    return Long.parseLong(matcher.group(1));
  }

  private List<Integer> pids() {
    List<Integer> pids =
        Stream.of("9441", "9442")
            .flatMap(
                health ->
                    cluster
                        .faults()
                        .processes(node, "^haproxy", "MAINSTAY_HEALTH_PORT", health)
                        .stream())
            .toList();
    if (pids.isEmpty()) {
      throw new LabException("no HAProxy runs on " + node.name());
    }
    return pids;
  }

  private String read(int pid, String file) {
    return cluster
        .exec(node, "cat", "/proc/" + pid + "/" + file)
        .orThrow("reading " + file + " of a HAProxy on " + node.name());
  }
}
