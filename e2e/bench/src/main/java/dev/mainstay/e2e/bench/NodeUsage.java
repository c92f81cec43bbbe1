package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.result.OperatorFigures;
import dev.mainstay.e2e.bench.result.Usage;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Instant;
import java.util.List;

/** Reads the CPU time and memory of the containers on a node, and of its kubelet. */
public record NodeUsage(KubeadmCluster cluster, LabNode node) {
  /** For bash, with cgroup v1 or v2: {@code cpu FOLDER} sets {@code micros}, and forks nothing. */
  static final String CGROUPS =
      """
      root=/sys/fs/cgroup/cpuacct/
      [ -d $root ] || root=/sys/fs/cgroup/
      cpu() { if read -r micros <$1/cpuacct.usage; then micros=$((micros / 1000)); else read -r _ micros <$1/cpu.stat; fi; } 2>/dev/null
      """;

  /** Prints nanoseconds. A cgroup keeps the CPU time of its children when they end. */
  private static final String ENDED_PODS =
      CGROUPS
          + """
          ended=0
          for class in $(find $root -regextype egrep -type d -regex '.*(besteffort|burstable)(.slice)?' -prune -print); do
            for pod in $class/*/; do if cpu $pod; then ended=$((ended - micros)); fi; done
            cpu $class
            ended=$((ended + micros))
          done
          : ${class:?no cgroup of pods}
          echo $((ended * 1000))
          """;

  public List<Usage> containers() {
    return Usage.containers(
        cluster
            .kubectl("get", "--raw", "/api/v1/nodes/" + node.name() + "/proxy/stats/summary")
            .json("statistics of " + node.name()));
  }

  /** Returns the container with this {@link Usage#name}. */
  public Usage container(String name) {
    return containers().stream()
        .filter(container -> container.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new LabException(
                    "the kubelet of %s has no values of %s".formatted(node.name(), name)));
  }

  /**
   * The kubelet runs outside all pods, and in the lab it has no cgroup of its own. So this reads
   * its process, and the memory is its resident memory.
   */
  Usage kubelet() {
    int pid =
        cluster.faults().processes(node, "^kubelet ").stream()
            .findFirst()
            .orElseThrow(() -> new LabException("no kubelet runs on " + node.name()));
    long cpuNanos = ProcessStat.cpuTime(read(pid, "stat")).toNanos();
    return new Usage(
        "kubelet",
        "process " + pid,
        Instant.now(),
        cpuNanos,
        OperatorFigures.rssKiB(read(pid, "status")) * 1024);
  }

  /** The pods that have ended. In a cluster at rest, these are the backup pods. */
  Usage endedPods() {
    String nanos = cluster.exec(node, "bash", "-ec", ENDED_PODS).orThrow("reading the cgroups");
    return new Usage("backup pods", "", Instant.now(), Long.parseLong(nanos.strip()), 0);
  }

  private String read(int pid, String file) {
    return cluster
        .exec(node, "cat", "/proc/" + pid + "/" + file)
        .orThrow("reading " + file + " of the kubelet on " + node.name());
  }
}
