package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.LabException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The CPU time and memory that a container or process has used.
 *
 * @param name for example {@code mainstay-main-lb-a/haproxy}, or only {@code etcd} if the pod has
 *     the same name as the container
 * @param started differs after a restart, which sets the CPU time to zero
 * @param at when the CPU time was read
 * @param cpuNanos CPU time since the start
 * @param workingSetBytes memory without the inactive part of the file cache, as in {@code kubectl
 *     top pods}
 */
public record Usage(String name, String started, Instant at, long cpuNanos, long workingSetBytes) {
  /**
   * Reads all running containers from a kubelet's {@code /stats/summary}. The kubelet takes the
   * values from the containers' cgroups, of version 1 or 2, every 10 to 15 seconds. A container
   * without values has just started, and is left out.
   */
  public static List<Usage> containers(JsonNode summary) {
    String node = summary.at("/node/nodeName").asText();
    List<Usage> usages = new ArrayList<>();
    for (JsonNode pod : summary.path("pods")) {
      for (JsonNode container : pod.path("containers")) {
        JsonNode cpu = container.at("/cpu/usageCoreNanoSeconds");
        JsonNode memory = container.at("/memory/workingSetBytes");
        if (cpu.isNumber() && memory.isNumber()) {
          usages.add(
              new Usage(
                  name(node, pod.at("/podRef/name").asText(), container.path("name").asText()),
                  container.path("startTime").asText(),
                  Instant.parse(container.at("/cpu/time").asText()),
                  cpu.asLong(),
                  memory.asLong()));
        }
      }
    }
    return List.copyOf(usages);
  }

  /** Removes what makes the pod's name unique: the node's name or five random characters. */
  private static String name(String node, String pod, String container) {
    String workload = pod.replaceFirst("-(" + Pattern.quote(node) + "|[a-z0-9]{5})$", "");
    return workload.equals(container) ? container : workload + "/" + container;
  }

  /** Whether both are from the same start of the same container or process. */
  boolean continues(Usage before) {
    return name.equals(before.name) && started.equals(before.started);
  }

  /** Returns the CPU usage since an earlier reading, in per cent of one core. */
  public double cpuPercentSince(Usage before) {
    long nanos = Duration.between(before.at, at).toNanos();
    if (!continues(before) || nanos <= 0) {
      throw new LabException(
          "%s started anew or was read only once from %s to %s".formatted(name, before.at, at));
    }
    return 100.0 * (cpuNanos - before.cpuNanos) / nanos;
  }
}
