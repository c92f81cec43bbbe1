package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.backup.folder.FolderLock;
import dev.mainstay.operator.backup.folder.RestoreKit;
import dev.mainstay.operator.backup.folder.Retention;
import dev.mainstay.operator.backup.offsite.ArchiveEncryptor;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The work of the container {@code take}. */
public final class BackupRun {
  private final Pod pod;
  private final BackupOrder order;
  private final BackupFolder folder;

  public BackupRun(Pod pod, BackupOrder order) {
    this.pod = pod;
    this.order = order;
    this.folder = new BackupFolder(pod.folders().backups());
  }

  /** Failures are part of the result, which also names the older backups. */
  public TakeResult run() {
    try (var _ = FolderLock.acquire(pod.folders().backups(), pod.limits().lock())) {
      return runLocked();
    } catch (IOException e) {
      return report(folderFailure(e), null);
    }
  }

  private TakeResult runLocked() {
    BackupFailure failure = null;
    Proof.Result proof = null;
    try {
      cleanUp();
      RestoreKit.install(pod.folders().backups(), pod.folders().programs(), order);
      pod.log().accept("The restore script and its tools are in " + pod.folders().hostPath());
      var snapshot = order.snapshot();
      if (snapshot != null) {
        proof = new NewBackup(pod, order, folder).make(snapshot);
      }
    } catch (BackupException e) {
      failure = e.failure();
    } catch (IOException e) {
      failure = folderFailure(e);
    } catch (RuntimeException e) {
      failure = unexpected(Cause.SAVE_FAILED, e);
    }
    try {
      cleanUp();
    } catch (IOException | UncheckedIOException e) {
      pod.log().accept("Temporary files stay until the next run: " + e);
    }
    return report(failure, proof);
  }

  private TakeResult report(@Nullable BackupFailure earlier, Proof.@Nullable Result proof) {
    var failure = earlier;
    List<ProvenBackup> proven = List.of();
    try {
      proven = folder.proven();
    } catch (IOException e) {
      failure = failure == null ? folderFailure(e) : failure;
    }
    var now = pod.clock().instant();
    var newest = Retention.newest(proven, now).orElse(null);
    var sealFailure = order.offsite() && newest != null ? seal(newest.name(), now) : null;
    return new TakeResult(
        failure,
        newest,
        proven.size(),
        proof == null ? null : proof.hash(),
        proof == null ? null : proof.membersAgree(),
        sealFailure);
  }

  private @Nullable BackupFailure seal(String name, Instant now) {
    var folders = pod.folders();
    try {
      pod.log().accept("Encrypting " + name);
      ArchiveEncryptor.encrypt(
          order,
          name,
          folders.backups(),
          folders.kubernetes(),
          folders.store(),
          folders.outbox(),
          now);
      return null;
    } catch (BackupException e) {
      return e.failure();
    } catch (RuntimeException e) {
      return unexpected(Cause.OFFSITE_FAILED, e);
    }
  }

  private void cleanUp() throws IOException {
    var scratch = pod.folders().scratch();
    try (var files = Files.walk(scratch)) {
      for (var file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
    folder.removeLeftovers();
  }

  private BackupFailure folderFailure(IOException error) {
    var step = "The folder " + pod.folders().hostPath() + " on " + order.node() + " cannot be used";
    return DiskSpaceCheck.explain(pod, Cause.SAVE_FAILED, step, error).failure();
  }

  private BackupFailure unexpected(Cause cause, RuntimeException error) {
    pod.log().accept(error + " at " + List.of(error.getStackTrace()));
    return new BackupFailure(cause, "Unexpected error. Report it as a bug: " + error);
  }
}
