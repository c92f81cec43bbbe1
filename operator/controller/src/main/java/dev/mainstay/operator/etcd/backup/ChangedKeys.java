package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupProblem.ChangedKey;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.status.Excerpt;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which backups may need a key that their node no longer has. */
public final class ChangedKeys {
  /** With this, the message about all keys fits into an Event. */
  private static final int MAX_NODES_TEXT = 150;

  private ChangedKeys() {}

  /** For the condition, the Event and the status page; empty if no backup is affected. */
  public static String message(BackupStatus status) {
    var text = new StringBuilder();
    for (KeyChange.Key key : KeyChange.Key.values()) {
      Map<String, KeyChange> nodes = byNode(status, key);
      if (!nodes.isEmpty()) {
        var all =
            new KeyChange(
                key,
                nodes.values().stream().mapToInt(KeyChange::backups).sum(),
                Collections.min(nodes.values().stream().map(KeyChange::from).toList()),
                Collections.max(nodes.values().stream().map(KeyChange::to).toList()));
        String names = Excerpt.cut(String.join(", ", nodes.keySet()), MAX_NODES_TEXT);
        text.append("On %s: %s ".formatted(names, sentence(all)));
      }
    }
    return text.isEmpty()
        ? ""
        : text
            + "Keep the old files as long as these backups, but not in their directory. See docs/backup.md#keep-old-keys.";
  }

  /** Whether a node reports a backup that it did not report before. */
  public static boolean grew(@Nullable BackupStatus before, BackupStatus now) {
    for (KeyChange.Key key : KeyChange.Key.values()) {
      Map<String, KeyChange> known = before == null ? Map.of() : byNode(before, key);
      for (var node : byNode(now, key).entrySet()) {
        KeyChange old = known.get(node.getKey());
        KeyChange change = node.getValue();
        if (old == null
            || change.backups() > old.backups()
            || change.to().compareTo(old.to()) > 0
            || change.from().compareTo(old.from()) < 0) {
          return true;
        }
      }
    }
    return false;
  }

  static ChangedKey field(KeyChange change) {
    return new ChangedKey(value(change.key()), change.backups(), change.from(), change.to());
  }

  /** Empty for a key that only a later release knows. */
  static Stream<KeyChange> ofField(ChangedKey field) {
    return Stream.of(KeyChange.Key.values())
        .filter(key -> value(key).equals(field.key()))
        .map(key -> new KeyChange(key, field.backups(), field.oldestTime(), field.newestTime()));
  }

  private static String value(KeyChange.Key key) {
    return switch (key) {
      case ENCRYPTION -> "EncryptionConfiguration";
      case CA -> "CA";
      case SERVICE_ACCOUNT -> "ServiceAccountKey";
    };
  }

  static String sentence(KeyChange change) {
    String backups =
        change.backups() == 1
            ? "1 backup from " + change.from()
            : change.backups() + " backups from " + change.from() + " to " + change.to();
    return backups + " may need an older " + name(change.key()) + ".";
  }

  private static Map<String, KeyChange> byNode(BackupStatus status, KeyChange.Key key) {
    var nodes = new TreeMap<String, KeyChange>();
    for (NodeBackups node : status.nodes()) {
      NodeProblem.of(node).keyChanges().stream()
          .filter(change -> change.key() == key)
          .forEach(change -> nodes.put(node.name(), change));
    }
    return nodes;
  }

  private static String name(KeyChange.Key key) {
    return switch (key) {
      case ENCRYPTION -> "encryption configuration";
      case CA -> "CA";
      case SERVICE_ACCOUNT -> "service account key";
    };
  }
}
