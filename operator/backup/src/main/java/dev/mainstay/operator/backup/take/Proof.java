package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.etcd.Entry;
import dev.mainstay.operator.backup.etcd.Etcdctl;
import dev.mainstay.operator.backup.etcd.ProgramException;
import dev.mainstay.operator.backup.etcd.ThrowAwayEtcd;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.KeyHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores a snapshot, and compares the copy with a live member, the witness. */
final class Proof {
  /** What the copy has shown. */
  record Result(
      long revision,
      long keys,
      long restoreMillis,
      long proveMillis,
      long keysCompared,
      @Nullable KeyHash hash,
      @Nullable Boolean membersAgree) {}

  private final Pod pod;
  private final Etcdctl witness;
  private final Etcdctl.Count before;

  /**
   * Prepares the proof.
   *
   * @param before what the witness had before the snapshot was saved
   */
  Proof(Pod pod, Etcdctl witness, Etcdctl.Count before) {
    this.pod = pod;
    this.witness = witness;
    this.before = before;
  }

  Result prove(Path snapshot, long bytes, @Nullable KeyHash compareWith) throws BackupException {
    long start = pod.nanoTime().getAsLong();
    try (var server =
        ThrowAwayEtcd.start(pod.programs(), snapshot, pod.limits().restoreOf(bytes))) {
      // Leases expire in the copy too, so all later reads name the revision of this one.
      var first = server.awaitFirstRead(pod.nanoTime());
      long restoreMillis = pod.millisSince(start);
      pod.log()
          .accept(
              "Restored "
                  + first.keys()
                  + " keys at revision "
                  + first.revision()
                  + " in "
                  + restoreMillis
                  + " ms");
      long proveStart = pod.nanoTime().getAsLong();
      var copy = server.client();
      requireComplete(copy, first);
      long compared = compareSample(copy, first, bytes);
      var version = copy.status().version();
      var hash = server.hash(version, first.revision()).orElse(null);
      var agree = membersAgree(server, version, compareWith);
      return new Result(
          first.revision(),
          first.keys(),
          restoreMillis,
          pod.millisSince(proveStart),
          compared,
          hash,
          agree);
    } catch (IOException e) {
      throw DiskSpaceCheck.explain(pod, Cause.RESTORE_FAILED, "The snapshot cannot be restored", e);
    }
  }

  private void requireComplete(Etcdctl copy, Etcdctl.Count first)
      throws IOException, BackupException {
    if (first.revision() < before.revision()) {
      throw Comparison.differs(
          "it has revision "
              + first.revision()
              + ", but the cluster had "
              + before.revision()
              + " before the save");
    }
    try {
      long keys = copy.count(before.revision()).keys();
      if (keys != before.keys()) {
        throw Comparison.differs(
            "it has "
                + keys
                + " keys instead of "
                + before.keys()
                + " at revision "
                + before.revision());
      }
    } catch (ProgramException e) {
      if (!e.compacted()) {
        throw e;
      }
      pod.log()
          .accept(
              "The number of keys is not compared, because etcd compacted just before the save");
    }
  }

  private long compareSample(Etcdctl copy, Etcdctl.Count first, long bytes)
      throws IOException, BackupException {
    long compared = 0;
    long read = 0;
    for (var batch : Sample.batches(copy, first, bytes)) {
      var saved = copy.read(batch, first.revision()).entries();
      if (saved.size() != batch.size()) {
        throw new IOException(
            "the copy returns only "
                + saved.size()
                + " of "
                + batch.size()
                + " keys that it lists");
      }
      compared += Comparison.compare(saved, first.revision(), readLive(batch));
      read += saved.stream().mapToLong(Entry::bytes).sum();
      if (read >= Sample.MAX_BYTES) {
        break;
      }
    }
    return compared;
  }

  /** If the witness fails, nothing is known to be wrong with the snapshot. */
  private Etcdctl.Read readLive(List<String> keys) throws BackupException {
    try {
      return witness.read(keys, 0);
    } catch (IOException e) {
      throw DiskSpaceCheck.explain(
          pod, Cause.SAVE_FAILED, "The snapshot cannot be compared with the live cluster", e);
    }
  }

  private static @Nullable Boolean membersAgree(
      ThrowAwayEtcd server, String version, @Nullable KeyHash other) {
    if (other == null || !other.etcdVersion().equals(version) || other.revision() <= 0) {
      return null;
    }
    return server
        .hash(version, other.revision())
        .filter(own -> own.compactRevision() == other.compactRevision())
        .map(own -> own.hash() == other.hash())
        .orElse(null);
  }
}
