package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.SendResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Sends the encrypted files of the outbox to an S3 store. It writes no file. */
public final class Sender {
  private Sender() {}

  /**
   * Never throws. The result has both a backup and a failure if the backup is stored but the bucket
   * could not be listed, because then no old backup is ever deleted.
   *
   * @param store the folder with the keys of the off-site Secret
   */
  public static SendResult send(BackupOrder order, Path outbox, Path store, Clock clock) {
    return send(order, outbox, store, clock, Timeouts.DEFAULT);
  }

  static SendResult send(
      BackupOrder order, Path outbox, Path store, Clock clock, Timeouts timeouts) {
    var task = new FutureTask<>(() -> transfer(order, outbox, store, clock, timeouts));
    // Sockets have no timeout for writing. The SDK interrupts a request that takes too long, and an
    // interrupt ends a blocked write only on a virtual thread.
    Thread.ofVirtual().name("send").start(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      return failed(
          switch (e.getCause()) {
            case BackupException known -> known.failure().message();
            case IOException io -> "The encrypted files cannot be read: " + io;
            // The text of an unknown error could contain a secret.
            case Throwable other ->
                "The upload failed with "
                    + other.getClass().getName()
                    + ". Check the off-site Secret, and that its endpoint is an S3 store.";
            case null -> "The upload failed.";
          });
    } catch (InterruptedException e) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      return failed("The upload was interrupted. The next backup tries again.");
    }
  }

  private static SendResult transfer(
      BackupOrder order, Path outbox, Path store, Clock clock, Timeouts timeouts)
      throws BackupException, IOException {
    var files = sealedFiles(outbox);
    if (files.isEmpty()) {
      return new SendResult(null, 0, null);
    }
    var settings = StoreSettings.read(store);
    try (var bucket = new Bucket(settings, order.topology(), timeouts)) {
      return new Transfer(bucket, settings.toString(), outbox, clock)
          .run(files, order.snapshot() != null);
    }
  }

  private static List<ObjectName> sealedFiles(Path outbox) throws IOException {
    try (var files = Files.list(outbox)) {
      return files
          .flatMap(file -> ObjectName.parse(outbox.relativize(file).toString()).stream())
          .sorted(Comparator.comparing(ObjectName::kind).thenComparing(ObjectName.OLDEST_FIRST))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private static SendResult failed(String message) {
    return new SendResult(null, 0, new BackupFailure(OFFSITE_FAILED, message));
  }
}
