package dev.mainstay.operator.backup.folder;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;

/** Keeps two pods from working in one folder. The kernel releases the lock when a pod dies. */
public final class FolderLock implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(100);

  private final FileChannel channel;

  private FolderLock(FileChannel channel) {
    this.channel = channel;
  }

  /** Also closes the folder to other users, because a backup holds every Secret of the cluster. */
  public static FolderLock acquire(Path folder, Duration wait) throws IOException {
    DurableFiles.chmod(folder, DurableFiles.EXECUTABLE);
    var channel =
        FileChannel.open(
            folder.resolve(".lock"),
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(
                PosixFilePermissions.fromString(DurableFiles.PRIVATE)));
    try {
      for (long polls = wait.dividedBy(POLL); !tryLock(channel); polls--) {
        if (polls <= 0) {
          throw new IOException(
              "another backup pod still holds the lock after " + wait.toSeconds() + " s");
        }
        Thread.sleep(POLL);
      }
      return new FolderLock(channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      channel.close();
      throw new IOException("interrupted while waiting for the lock", e);
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
