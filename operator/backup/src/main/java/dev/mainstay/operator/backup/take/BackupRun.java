package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.backup.folder.BackupInfo;
import dev.mainstay.operator.backup.folder.FolderLock;
import dev.mainstay.operator.backup.folder.KeptKeys;
import dev.mainstay.operator.backup.folder.LimitedBackups;
import dev.mainstay.operator.backup.folder.RestoreKit;
import dev.mainstay.operator.backup.folder.Retention;
import dev.mainstay.operator.backup.folder.ShortenedMark;
import dev.mainstay.operator.backup.folder.StoreMemory;
import dev.mainstay.operator.backup.offsite.ArchiveEncryptor;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
  private final KeptKeys kept;
  private final StoreMemory memory;
  private NodeKeys keys = NodeKeys.NONE;
  private Proof.@Nullable Result proof;
  private @Nullable String provenTools;
  private boolean cannotRestore;

  public BackupRun(Pod pod, BackupOrder order) {
    this.pod = pod;
    this.order = order;
    var folders = pod.folders();
    this.folder = new BackupFolder(folders.backups());
    this.kept = new KeptKeys(folders.keptKeys(), folders.backups(), folders.hostPath());
    this.memory = new StoreMemory(folders.backups());
  }

  /** Failures are part of the result, which also names the older backups. */
  public TakeResult run() {
    try (var _ = FolderLock.acquire(pod.folders().backups(), pod.limits().lock())) {
      return runLocked();
    } catch (IOException e) {
      readKeys();
      return report(folderFailure(e));
    }
  }

  private TakeResult runLocked() {
    BackupFailure failure = null;
    // Before the save: the last step of a rotation may remove a key that the snapshot still needs.
    readKeys();
    var keyFailure = keepKey();
    try {
      cleanUp();
      var tools = pod.programs().toolsChecksum();
      boolean known = order.provenTools().contains(tools);
      var problem = installKit(known);
      var snapshot = order.snapshot();
      if (snapshot != null) {
        requireRestorer();
        proof = new NewBackup(pod, order, folder).make(snapshot, keys);
        provenTools = tools;
        if (!known || problem != null) {
          problem = installKit(true);
        }
      }
      new DiskSpaceCheck(pod, order, folder).trimHistory();
      failure = problem != null ? problem : keyFailure;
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
      pod.log().accept("Temporary files remain until the next run: " + e);
    }
    try {
      memory.remember(order);
      kept.prune();
    } catch (IOException e) {
      failure = failure == null ? folderFailure(e) : failure;
    }
    return report(failure);
  }

  private void readKeys() {
    keys = order.stacked() ? NodeKeys.read(pod.folders().kubernetes(), pod.log()) : NodeKeys.NONE;
  }

  /** Also for the backups of earlier versions, as long as the node has their configuration. */
  private @Nullable BackupFailure keepKey() {
    var config = keys.encryptionConfig();
    try {
      if (config != null
          && (order.snapshot() != null
              || folder.neededKeys().contains(keys.fingerprints().get(BackupInfo.ENCRYPTION)))) {
        kept.keep(config.getBytes(StandardCharsets.ISO_8859_1));
      }
      return null;
    } catch (IOException e) {
      return new BackupFailure(
          Cause.SAVE_FAILED,
          "The encryption configuration that the backups need cannot be kept. Make sure that root"
              + " can write to /etc/kubernetes/mainstay-keys: "
              + e);
    }
  }

  /** Returns a failure instead of throwing it, because the backup may yet free a full disk. */
  private @Nullable BackupFailure installKit(boolean toolsAreProven) {
    var folders = pod.folders();
    try {
      RestoreKit.install(folders.backups(), folders.programs(), order, toolsAreProven);
      pod.log().accept("The restore script and its tools are in " + folders.hostPath());
      return null;
    } catch (IOException e) {
      return folderFailure(e);
    }
  }

  private void requireRestorer() throws BackupException {
    try {
      cannotRestore = !pod.programs().canRestore(pod.limits().request());
    } catch (IOException e) {
      throw DiskSpaceCheck.explain(
          pod, Cause.SAVE_FAILED, "The tools of etcd's image do not run", e);
    }
    if (cannotRestore) {
      throw new BackupException(
          Cause.RESTORE_FAILED,
          "The image of etcd has no etcdutl, and its etcdctl cannot restore a snapshot. Set the"
              + " chart's value backup.image to an image of the same minor version that has etcdutl,"
              + " such as registry.k8s.io/etcd:3.6.5-0.");
    }
  }

  private TakeResult report(@Nullable BackupFailure earlier) {
    var failure = earlier;
    List<ProvenBackup> proven = List.of();
    List<KeyChange> keyChanges = null;
    StoreVersion newerStore = null;
    try {
      proven = folder.proven();
      newerStore = memory.newerThan(order).orElse(null);
      keyChanges =
          order.stacked()
              ? keys.changesSince(folder.infos(), kept.fingerprints()).orElse(null)
              : List.of();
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
        sealFailure,
        newest == null ? null : proven.getFirst().time(),
        provenTools,
        cannotRestore,
        ShortenedMark.in(pod.folders().backups()).isRecent(now),
        keyChanges,
        pod.folders().data().oldestSetAside(pod.log()).orElse(null),
        new LimitedBackups(pod.folders().backups()).any(),
        keys.digest(),
        newerStore,
        order.stacked() ? KubeadmCertificates.read(pod.folders().kubernetes()) : null);
  }

  private @Nullable BackupFailure seal(String name, Instant now) {
    var folders = pod.folders();
    try {
      var store = order.store();
      if (store != null && memory.newerThan(order).filter(store::hasTargetDroppedBy).isPresent()) {
        return new BackupFailure(
            Cause.OFFSITE_FAILED,
            ("Nothing is uploaded: the off-site Secret is from %s, and its recipients or its"
                    + " bucket were replaced after that. A restore brings such a Secret back. Write it"
                    + " again with the current values, or annotate it if it is right. See docs/backup.md#replace-the-age-key.")
                .formatted(store.time()));
      }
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
    } catch (IOException e) {
      return new BackupFailure(Cause.OFFSITE_FAILED, folderFailure(e).message());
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
    var step =
        "The directory " + pod.folders().hostPath() + " on " + order.node() + " cannot be used";
    return DiskSpaceCheck.explain(pod, Cause.SAVE_FAILED, step, error).failure();
  }

  private BackupFailure unexpected(Cause cause, RuntimeException error) {
    pod.log().accept(error + " at " + List.of(error.getStackTrace()));
    return new BackupFailure(cause, "Unexpected error. Report it as a bug: " + error);
  }
}
