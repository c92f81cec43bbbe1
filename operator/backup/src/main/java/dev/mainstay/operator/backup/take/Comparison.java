package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.etcd.Entry;
import dev.mainstay.operator.backup.etcd.Etcdctl;
import dev.mainstay.operator.backup.etcd.KeyText;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import java.util.HashMap;
import java.util.List;

/** Compares keys of the restored copy with the same keys of a live member, which has moved on. */
final class Comparison {
  private Comparison() {}

  /**
   * Returns the number of keys that could be compared. A live key that was not changed after the
   * snapshot must be equal in the copy. This holds after a compaction too.
   *
   * @param revision of the snapshot
   */
  static int compare(List<Entry> copy, long revision, Etcdctl.Read live) throws BackupException {
    if (live.revision() < revision) {
      throw differs(
          "it has revision "
              + revision
              + ", but the live cluster has only reached "
              + live.revision());
    }
    var liveByKey = new HashMap<String, Entry>();
    live.entries().forEach(entry -> liveByKey.put(entry.key(), entry));
    int compared = 0;
    for (var saved : copy) {
      var current = liveByKey.get(saved.key());
      if (current == null) {
        // Deleting the key would have raised the revision.
        if (live.revision() == revision) {
          throw differs("the key " + KeyText.shown(saved.key()) + " is only in the snapshot");
        }
      } else if (current.modRevision() <= revision) {
        if (!current.equals(saved)) {
          throw differs(
              "the key " + KeyText.shown(saved.key()) + " has " + difference(saved, current));
        }
        compared++;
      }
    }
    return compared;
  }

  static BackupException differs(String detail) {
    return new BackupException(
        Cause.DATA_DIFFERS,
        "The snapshot differs from the live cluster: "
            + detail
            + ". If this repeats, the data of a member may be damaged: compare the members.");
  }

  private static String difference(Entry saved, Entry current) {
    if (saved.modRevision() != current.modRevision()) {
      return "mod_revision " + saved.modRevision() + " instead of " + current.modRevision();
    }
    return saved.version() == current.version()
        ? "another value"
        : "version " + saved.version() + " instead of " + current.version();
  }
}
