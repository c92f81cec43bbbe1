package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.operator.status.Excerpt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The two parts of {@link NodeBackups#problem}. They share that field, because an outdated CRD
 * would refuse a new one, and has no place left for another condition.
 *
 * @param historyShortened whether lack of space has cost the node a backup within the last day
 * @param failure of the node's last pod; null if it has succeeded
 */
public record NodeProblem(boolean historyShortened, @Nullable String failure) {
  /** Later versions read this from the status, so it must not change. */
  private static final String SHORTENED = "Lack of space has shortened the backup history.";

  public static NodeProblem of(NodeBackups node) {
    String text = node.problem();
    if (text == null || !text.startsWith(SHORTENED)) {
      return new NodeProblem(false, text);
    }
    String rest = text.substring(SHORTENED.length()).strip();
    return new NodeProblem(true, rest.isEmpty() ? null : rest);
  }

  /** The names of the nodes whose history is shortened. */
  public static List<String> shortened(BackupStatus status) {
    return status.nodes().stream()
        .filter(node -> of(node).historyShortened())
        .map(NodeBackups::name)
        .toList();
  }

  /** For the condition, the Event and the status page. */
  public static String shortenedMessage(List<String> nodes) {
    return ("Lack of space has shortened the backup history on %s. Free space there, or set"
            + " the chart's value backup.hostPath to a folder on"
            + " another disk. See docs/alerts.md#mainstayetcdbackuphistoryshortened.")
        .formatted(Excerpt.cut(String.join(", ", nodes), 253));
  }

  @Nullable String text() {
    if (failure == null) {
      return historyShortened ? SHORTENED : null;
    }
    return Excerpt.cut(historyShortened ? SHORTENED + " " + failure : failure, 1024);
  }
}
