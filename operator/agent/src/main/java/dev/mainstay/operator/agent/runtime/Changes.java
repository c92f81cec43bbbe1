package dev.mainstay.operator.agent.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Wakes the agent between two rounds. Safe for concurrent use. */
public final class Changes {
  private final List<Path> folders;
  private final Semaphore told = new Semaphore(0);

  public Changes(Path... folders) {
    this.folders = List.of(folders);
  }

  /** Returns true at once if something has changed, and false after the given time. */
  public boolean await(long millis) {
    try {
      boolean changed = told.tryAcquire(millis, TimeUnit.MILLISECONDS);
      return told.drainPermits() > 0 || changed;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public void tell() {
    told.release();
  }

  /**
   * Tells of each new or changed file in the folders, until the thread is interrupted.
   *
   * @throws IOException if the kernel allows no more watches; the next round sees the files anyway
   */
  public void watchFolders() throws IOException {
    try (WatchService watch = folders.getFirst().getFileSystem().newWatchService()) {
      for (Path folder : folders) {
        folder.register(
            watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
      }
      while (true) {
        WatchKey key = watch.take();
        key.pollEvents();
        key.reset();
        tell();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
