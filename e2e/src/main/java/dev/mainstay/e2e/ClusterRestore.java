package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;

/**
 * The command for the whole cluster, as {@code docs/recovery.md} shows it. It runs on {@code
 * client}, and reaches a real sshd on each node as a user with sudo.
 */
public record ClusterRestore(KubeadmCluster cluster, LabNode client, Guide page) {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final String KEY =
      """
      mkdir -p /support ~/.ssh && ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
      printf 'User admin\\nStrictHostKeyChecking accept-new\\nLogLevel error\\n' >~/.ssh/config
      """;

  private static final String USER =
      """
      useradd --create-home --password '*' admin
      mkdir ~admin/.ssh && echo 'PUBLIC_KEY' >~admin/.ssh/authorized_keys
      echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin
      """;

  /** Ends the command $2 with the signal $1 when it has printed a line that matches $3. */
  private static final String INTERRUPT =
      """
      : >/run/restore.log
      setsid bash -c "$2" >/run/restore.log 2>&1 &
      until grep -q "$3" /run/restore.log; do
        kill -0 $! 2>/dev/null || { cat /run/restore.log; exit 1; }
        sleep 0.05
      done
      if [ "$1" = DROP ]; then pkill -KILL --session $! -x ssh; else pkill "-$1" --session $!; fi
      wait $!
      cat /run/restore.log
      """;

  /** Sets the logins up. */
  public static ClusterRestore from(KubeadmCluster cluster, LabNode client) {
    var restore = new ClusterRestore(cluster, client, new Guide(cluster));
    String key = restore.page.run(KEY + "cat ~/.ssh/id_ed25519.pub", client).strip();
    cluster.copy(client, Checkout.root().resolve("support/restore-cluster.sh"), "/support");
    for (LabNode node : cluster.controlPlaneNodes()) {
      var _ = restore.page.run(USER.replace("PUBLIC_KEY", key), node);
      restore.startSshd(node);
      var _ =
          restore.page.run(
              "printf 'Host %s\\n  HostName %s\\n' >>~/.ssh/config"
                  .formatted(node.name(), node.address()),
              client);
    }
    return restore;
  }

  /** A lab node does not start it at its boot. */
  public void startSshd(LabNode node) {
    var _ = page.run("mkdir -p /run/sshd && /usr/sbin/sshd", node);
  }

  /** The command that proposes a recovery, with the answer to its question. */
  public String recovery() {
    return BackupGuide.ANSWER + page.block("Recover the whole cluster").strip();
  }

  public String restoreOf(String backup) {
    return BackupGuide.ANSWER
        + "NAME=%s\n".formatted(backup)
        + page.block("Restore a chosen backup").strip();
  }

  public ExecResult run(String command) {
    return cluster.exec(client, LIMIT, "bash", "-c", command);
  }

  /**
   * Fails if the command ends before it prints such a line.
   *
   * @param signal its name, or DROP to end only the connections
   */
  public String interrupt(String command, String signal, String line) {
    return cluster
        .exec(client, LIMIT, "bash", "-c", INTERRUPT, "interrupt", signal, command, line)
        .orThrow("waiting for \"" + line + "\"");
  }
}
