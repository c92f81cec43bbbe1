package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupProblem;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.status.Excerpt;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong on a node. The status has it in fields, and in sentences for people. Sentences
 * without the fields stay as text until the node's next pod.
 *
 * @param historyShortened whether lack of space has cost the node a backup within the last day
 * @param keyChanges the backups that may need older keys than the node has
 * @param failure of the node's last pod; null if it has succeeded
 */
public record NodeProblem(
    boolean historyShortened, List<KeyChange> keyChanges, @Nullable String failure) {
  private static final String SHORTENED = "Lack of space has shortened the backup history.";

  public static NodeProblem of(NodeBackups node) {
    BackupProblem details = node.problemDetails();
    return details == null
        ? new NodeProblem(false, List.of(), node.problem())
        : new NodeProblem(
            details.historyShortened(),
            details.changedKeys().stream().flatMap(ChangedKeys::ofField).toList(),
            details.failure());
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
    return ("Lack of space has shortened the backup history on %s. Free space there, or set the"
            + " chart's value backup.hostPath to a directory on another disk. See"
            + " docs/alerts.md#mainstayetcdbackuphistoryshortened.")
        .formatted(Excerpt.cut(String.join(", ", nodes), 253));
  }

  @Nullable BackupProblem details() {
    return text() == null
        ? null
        : new BackupProblem(
            historyShortened,
            keyChanges.stream().map(ChangedKeys::field).toList(),
            failure == null ? null : Excerpt.cut(failure, 1024));
  }

  @Nullable String text() {
    var parts = new ArrayList<String>();
    if (historyShortened) {
      parts.add(SHORTENED);
    }
    keyChanges.forEach(change -> parts.add(ChangedKeys.sentence(change)));
    if (failure != null) {
      parts.add(failure);
    }
    return parts.isEmpty() ? null : Excerpt.cut(String.join(" ", parts), 1024);
  }
}
