package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.SendResult;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;

/** One run against the bucket: list, upload, read back, and only then delete what has expired. */
final class Transfer {
  private static final System.Logger LOG = System.getLogger(Transfer.class.getName());
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  /** The result must be reported before the pod's deadline. The next pod deletes the rest. */
  private static final Duration PRUNE_FOR = Duration.ofSeconds(30);

  private final Bucket bucket;
  private final String store;
  private final Path outbox;
  private final Clock clock;
  private final Map<ObjectName, Instant> stored = new HashMap<>();
  private final Set<ObjectName> inUse = new HashSet<>();
  private @Nullable Instant storeTime;

  /**
   * Prepares a run.
   *
   * @param store names the store in messages
   */
  Transfer(Bucket bucket, String store, Path outbox, Clock clock) {
    this.bucket = bucket;
    this.store = store;
    this.outbox = outbox;
    this.clock = clock;
  }

  /** {@code newOrdered}: whether the pod had to take a backup, and not only to send one. */
  SendResult run(List<ObjectName> files, boolean newOrdered) throws IOException {
    long start = System.nanoTime();
    try {
      var listingFailure = list();
      if (newOrdered && files.stream().anyMatch(f -> f.isBackup() && stored.containsKey(f))) {
        // The backup has failed, and this is an older one. A bad upload would destroy its copy.
        return new SendResult(null, since(start).toMillis(), null);
      }
      if (listingFailure == null) {
        abortAbandonedUploads();
      }
      ObjectName backup = null;
      for (var file : files) {
        var unchanged = unchangedVersion(file);
        if (unchanged.isEmpty()) {
          uploadAndCompare(file);
        }
        inUse.add(unchanged.orElse(file));
        if (file.isBackup()) {
          backup = file;
        }
      }
      long millis = since(start).toMillis();
      if (backup != null && listingFailure == null) {
        prune(backup.cluster());
      }
      return new SendResult(backup == null ? null : backup.stem(), millis, listingFailure);
    } catch (BackupException e) {
      return new SendResult(null, since(start).toMillis(), e.failure());
    }
  }

  /**
   * Returns why the listing has failed. The backup is still worth sending then. With wrong settings
   * it is not: it could land in another place, and a refused upload does not say why.
   */
  private @Nullable BackupFailure list() throws BackupException {
    try {
      stored.putAll(bucket.list());
      return null;
    } catch (SdkException e) {
      var cause = "Cannot list " + store + ": " + StoreErrors.explain(e, "list");
      if (StoreErrors.isTimeout(e) || StoreErrors.blamesTheSettings(e)) {
        throw new BackupException(OFFSITE_FAILED, cause);
      }
      return new BackupFailure(
          OFFSITE_FAILED, "The upload has succeeded, but old backups are not deleted. " + cause);
    }
  }

  private void abortAbandonedUploads() {
    try {
      bucket.abortUploadsBefore(clock.instant().minus(ABANDONED_AFTER));
    } catch (SdkException e) {
      LOG.log(
          Level.INFO,
          "Unfinished uploads remain in "
              + store
              + ": "
              + StoreErrors.explain(e, "list and abort the uploads of"));
    }
  }

  /** The newest stored tools or keys of the node, if they have the same digest as the file. */
  private Optional<ObjectName> unchangedVersion(ObjectName file) {
    return stored.keySet().stream()
        .filter(name -> !name.isBackup() && name.isVersionOf(file))
        .filter(name -> !name.time().isAfter(file.time()))
        .max(ObjectName.OLDEST_FIRST)
        .filter(newest -> newest.digest().equals(file.digest()));
  }

  private void uploadAndCompare(ObjectName name) throws BackupException, IOException {
    var file = outbox.resolve(name.file());
    var object = bucket.key(name) + " in " + store;
    var sha256 = Digests.sha256(file);
    try {
      bucket.upload(name, file);
    } catch (SdkException e) {
      throw failure("Cannot upload " + object + ": " + StoreErrors.explain(e, "put"));
    }
    Bucket.Download download;
    try {
      download = bucket.download(name, Files.size(file));
    } catch (SdkException e) {
      // An earlier pod may have proven this backup, and nothing shows that the new copy is bad.
      var leftover = stored.containsKey(name) ? "" : discard(name);
      throw failure("Cannot read back " + object + ": " + StoreErrors.explain(e, "get") + leftover);
    }
    if (!sha256.equals(download.sha256())) {
      throw failure(
          "The object "
              + object
              + " differs from what was sent. Check the store's disks, and any proxy in front of"
              + " it."
              + discard(name));
    }
    storeTime = download.modified();
    stored.put(name, storeTime == null ? name.time() : storeTime);
  }

  /** Deletes an unproven object. Returns a sentence for the message if the object stays. */
  private String discard(ObjectName name) {
    try {
      bucket.delete(name);
      return "";
    } catch (SdkException e) {
      return " The unverified object could not be deleted. Delete it yourself.";
    }
  }

  private void prune(String cluster) {
    // A node whose clock is a month ahead must not delete all backups.
    var now = clock.instant();
    if (storeTime != null && storeTime.isBefore(now)) {
      now = storeTime;
    }
    long start = System.nanoTime();
    SdkException refusal = null;
    for (var name : Retention.expired(stored, cluster, inUse, now)) {
      if (since(start).compareTo(PRUNE_FOR) > 0) {
        break;
      }
      try {
        bucket.delete(name);
      } catch (SdkException e) {
        refusal = e; // This is normal with object lock, or without the right to delete.
      }
    }
    if (refusal != null) {
      LOG.log(
          Level.INFO,
          "Old objects remain in " + store + ": " + StoreErrors.explain(refusal, "delete"));
    }
  }

  private static BackupException failure(String message) {
    return new BackupException(OFFSITE_FAILED, message);
  }

  private static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }
}
