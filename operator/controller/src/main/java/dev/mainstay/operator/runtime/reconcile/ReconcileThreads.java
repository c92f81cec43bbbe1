package dev.mainstay.operator.runtime.reconcile;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;

/**
 * Lets reconciles run only while all caches are filled. JOSDK starts a reconciler also when waiting
 * for its caches was interrupted, and empties them at a stop while a reconcile still runs. A
 * reconcile that sees no ConfigMaps would give the nodes new numbers. Thread-safe.
 */
final class ReconcileThreads implements ThreadFactory {
  private final CountDownLatch opened = new CountDownLatch(1);
  private final Set<Thread> running = new HashSet<>();
  private boolean closed;

  @Override
  public Thread newThread(Runnable reconcile) {
    return Thread.ofVirtual().unstarted(() -> run(reconcile));
  }

  /** Call it when the caches are filled. */
  void open() {
    opened.countDown();
  }

  /**
   * Call it before the caches are emptied. No reconcile begins any more, and one that has not ended
   * within {@code limit} is interrupted.
   */
  void close(Duration limit) {
    List<Thread> last = lastOnes();
    long end = System.nanoTime() + limit.toNanos();
    try {
      for (Thread thread : last) {
        var _ = thread.join(Duration.ofNanos(end - System.nanoTime()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    last.forEach(Thread::interrupt);
  }

  private void run(Runnable reconcile) {
    try {
      opened.await();
      if (enter()) {
        reconcile.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      leave();
    }
  }

  private synchronized boolean enter() {
    return !closed && running.add(Thread.currentThread());
  }

  private synchronized void leave() {
    running.remove(Thread.currentThread());
  }

  private synchronized List<Thread> lastOnes() {
    closed = true;
    return List.copyOf(running);
  }
}
