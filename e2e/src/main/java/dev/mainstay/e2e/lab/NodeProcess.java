package dev.mainstay.e2e.lab;

/**
 * A command that runs in the background on a node.
 *
 * @param log file on the node for its output; one process at a time has this file
 */
public record NodeProcess(KubeadmCluster cluster, LabNode node, String log) {

  /** Starts a shell command without pipes, and ends the one that had the file before. */
  public void start(String command) {
    String script =
        """
        [ ! -f "$0.pid" ] || kill "$(cat "$0.pid")" 2>/dev/null
        : >"$0"
        setsid %s >>"$0" 2>&1 </dev/null &
        echo $! >"$0.pid"
        """
            .formatted(command);
    var _ = shell(script).orThrow(command + " on " + node.name());
  }

  public String output() {
    return shell("cat \"$0\"").orThrow("cat " + log + " on " + node.name());
  }

  /** Ends the process. The result has its output, and is a failure if it had already ended. */
  public ExecResult end() {
    return shell("cat \"$0\"; kill \"$(cat \"$0.pid\")\" && rm \"$0.pid\"");
  }

  private ExecResult shell(String script) {
    return cluster.exec(node, "sh", "-c", script, log);
  }
}
