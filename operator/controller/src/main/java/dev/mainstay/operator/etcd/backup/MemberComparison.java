package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus.Comparison;
import dev.mainstay.api.v1alpha1.BackupStatus.Hash;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.KeyHash;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.status.Excerpt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notes the hash of a backup, and whether it agrees with that of another member. */
final class MemberComparison {
  private MemberComparison() {}

  static @Nullable Comparison after(@Nullable Comparison before, Outcome outcome) {
    BackupOrder.Snapshot snapshot = outcome.task().order().snapshot();
    TakeResult taken = outcome.taken();
    KeyHash hash = taken == null ? null : taken.hash();
    if (snapshot == null || taken == null || hash == null) {
      // A failed attempt counts too. Otherwise each backup that replaces it would cause another.
      return before != null && outcome.task().comparing()
          ? new Comparison(before.hash(), outcome.time(), before.differing(), before.agreedTime())
          : before;
    }
    Comparison old = before == null ? new Comparison(null, null, null, null) : before;
    var own =
        new Hash(
            snapshot.member(),
            Excerpt.cut(hash.etcdVersion(), 32),
            hash.revision(),
            hash.compactRevision(),
            hash.hash());
    Hash other = old.hash();
    if (own.equals(other)) {
      return before;
    }
    String time = outcome.task().comparing() ? outcome.time() : old.time();
    Boolean agree = taken.membersAgree();
    if (agree == null || other == null) {
      return new Comparison(own, time, old.differing(), old.agreedTime());
    }
    return agree
        ? new Comparison(own, time, null, outcome.time())
        : new Comparison(own, time, List.of(other.member(), own.member()), null);
  }
}
