package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/**
 * Kills all processes of one kind with SIGKILL. The kubelet starts them again.
 *
 * @param pattern selects the processes, as with {@code pgrep -f}
 * @param healthPort also selects by this health port, if several kinds of processes have the same
 *     command line; else empty
 * @param probe command that succeeds on the node as soon as the process works again
 */
public record ProcessKill(
    KubeadmCluster cluster,
    String pattern,
    String healthPort,
    List<String> probe,
    Duration untilReported)
    implements Fault {

  /** The kubelet waits up to five minutes before it restarts a container that failed repeatedly. */
  private static final Duration RESTART = Duration.ofMinutes(6);

  public ProcessKill {
    probe = List.copyOf(probe);
  }

  public static ProcessKill apiServer(KubeadmCluster cluster) {
    return new ProcessKill(
        cluster,
        "^kube-apiserver",
        "",
        List.of("curl", "-skf", "-m", "2", "https://127.0.0.1:6443/readyz"),
        Duration.ZERO);
  }

  /** Kills one of Mainstay's two HAProxy processes on a node, selected by its health port. */
  public static ProcessKill twin(KubeadmCluster cluster, String healthPort) {
    return new ProcessKill(
        cluster,
        "^haproxy",
        healthPort,
        List.of("curl", "-sf", "-m", "2", "http://127.0.0.1:" + healthPort + "/healthz"),
        Duration.ZERO);
  }

  /** Kills all HAProxy processes on a node. They serve on this port. */
  public static ProcessKill haproxy(KubeadmCluster cluster, int port) {
    return new ProcessKill(
        cluster,
        "^haproxy",
        "",
        List.of("curl", "-skf", "-m", "2", "https://127.0.0.1:" + port + "/healthz"),
        Duration.ZERO);
  }

  /**
   * If keepalived restarts in time, the address does not move. So we wait only briefly for a
   * report.
   */
  public static ProcessKill keepalived(KubeadmCluster cluster) {
    return new ProcessKill(cluster, "^keepalived", "", List.of("true"), Duration.ofSeconds(15));
  }

  private List<Integer> processes(LabNode node) {
    return healthPort.isEmpty()
        ? cluster.faults().processes(node, pattern)
        : cluster.faults().processes(node, pattern, "MAINSTAY_HEALTH_PORT", healthPort);
  }

  @Override
  public void strike(LabNode holder) {
    List<Integer> found = processes(holder);
    if (found.isEmpty()) {
      throw new LabException("no process " + pattern + " " + healthPort + " on " + holder.name());
    }
    cluster.faults().signal(holder, found, "KILL");
  }

  @Override
  public void repair(LabNode holder) {
    Waiting.until(
        pattern.substring(1) + " " + healthPort + " serves again on " + holder.name(),
        RESTART,
        Duration.ofSeconds(1),
        () ->
            !processes(holder).isEmpty()
                && cluster.exec(holder, probe.toArray(String[]::new)).exitCode() == 0);
  }
}
