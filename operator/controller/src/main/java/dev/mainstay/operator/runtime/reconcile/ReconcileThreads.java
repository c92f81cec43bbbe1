package dev.mainstay.operator.runtime.reconcile;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Lets reconciles run only while all caches are filled. JOSDK starts a reconciler also when waiting
 * for its caches was interrupted, and empties them at a stop while a reconcile still runs. A
 * reconcile that sees no ConfigMaps would give the nodes new numbers. Thread-safe.
 */
final class ReconcileThreads {
  private final CountDownLatch opened = new CountDownLatch(1);
  private final Set<Thread> running = new HashSet<>();
  private boolean closed;

  /**
   * Drops new reconciles after its shutdown. JOSDK shuts it down before it stops the event sources,
   * and a refusal would be thrown on the thread of whoever sends an event then.
   */
  ExecutorService executor() {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        0,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        Thread.ofVirtual().factory(),
        new ThreadPoolExecutor.DiscardPolicy()) {
      @Override
      public void execute(Runnable reconcile) {
        super.execute(() -> run(reconcile));
      }
    };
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

  void run(Runnable reconcile) {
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
