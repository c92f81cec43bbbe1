package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.Container;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Writes the logs and the state of all clusters of this process, with a folder for each container.
 * Docker reads the logs from the nodes' disks, so they need neither an API nor a running node. The
 * resources are a fixed list of kinds, without Secrets.
 */
final class ClusterDump {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);
  private static final int CONSOLE_LINES = 5000;

  private static final List<String> KINDS =
      List.of(
          "controlplaneendpoints",
          "etcdtopologies",
          "addresspools",
          "services",
          "addresspools",
          "services",
          "nodes",
          "pods",
          "daemonsets",
          "configmaps",
          "leases",
          "endpointslices",
          "events");

  /** By file. Processes are listed without their arguments, which may contain a token. */
  private static final Map<String, String> NODE_STATE =
      Map.of(
          "network.txt", "ip address; ip route; ip -6 route; ip neighbour; nft list ruleset",
          "processes.txt", "uptime; df -h; ps -eo pid,stat,etime,pcpu,rss,comm; crictl ps --all");

  private final EvidenceFolder folder;

  private ClusterDump(EvidenceFolder folder) {
    this.folder = folder;
  }

  /** Returns after {@link #LIMIT} at the latest. What could not be read is in a file "missing". */
  static void write(EvidenceFolder folder) {
    var dump = new ClusterDump(folder);
    Thread thread = Thread.ofVirtual().start(() -> dump.attempt("missing.txt", dump::all));
    try {
      if (!thread.join(LIMIT)) {
        folder.write("missing.txt", "not complete after " + LIMIT.toSeconds() + " s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      thread.interrupt();
    }
  }

  private void all() {
    Parallel.each(
        NodeContainers.ours(),
        container -> {
          String name = container.getNames()[0].substring(1) + "/";
          attempt(name + "missing-state.txt", () -> state(name, container));
          attempt(name + "missing-logs.txt", () -> logs(name, container));
        });
  }

  private void attempt(String file, Runnable reading) {
    try {
      reading.run();
    } catch (RuntimeException e) {
      folder.write(file, e.toString());
    }
  }

  private void state(String name, Container container) {
    folder.write(name + "status.txt", container.getStatus());
    if (!NodeContainers.isNode(container) || !LabDocker.running(container.getId())) {
      return;
    }
    if (NodeContainers.isControlPlane(container)) {
      resources(name, container);
    }
    NODE_STATE.forEach(
        (file, script) -> keep(name + file, run(container, List.of("sh", "-c", script))));
  }

  /** Each node is asked, because the nodes of a divided cluster know different things. */
  private void resources(String name, Container node) {
    for (String kind : KINDS) {
      ExecResult found = run(node, List.of("kubectl", "get", kind, "-A", "-o", "yaml"));
      keep(name + "resources/" + kind + ".yaml", found);
      // Before Mainstay is installed, its kinds are unknown. Any other error would only repeat.
      if (found.exitCode() != 0 && !found.stderr().contains("doesn't have a resource type")) {
        // A member answers from its own data, even without a quorum.
        List<String> get =
            Etcdctl.commandLine("get", "--consistency=s", "--prefix", "/registry/mainstay.dev/");
        keep(name + "resources/from-etcd.txt", run(node, get));
        return;
      }
    }
  }

  /** A node's /var/log has the kubelet, containerd, and the last two runs of each container. */
  private void logs(String name, Container container) {
    keep(name + "console.log", LabDocker.logs(container.getId(), CONSOLE_LINES));
    if (!NodeContainers.isNode(container)) {
      return;
    }
    try (var archive =
        new TarArchiveInputStream(
            LabDocker.client().copyArchiveFromContainerCmd(container.getId(), "/var/log").exec())) {
      for (TarArchiveEntry file; (file = archive.getNextEntry()) != null; ) {
        if (file.getSize() > 0
            && file.getName().matches("log/(pods/.*|(kubelet|containerd).log)")) {
          folder.write(name + file.getName(), file.getSize(), archive);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ExecResult run(Container node, List<String> command) {
    return LabDocker.exec(node.getId(), COMMAND_LIMIT, command);
  }

  private void keep(String file, ExecResult result) {
    String status = result.exitCode() == 0 ? "" : "ended with status " + result.exitCode() + "\n";
    folder.write(file, result.stdout() + result.stderr() + status);
  }
}
