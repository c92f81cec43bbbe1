package dev.mainstay.operator.kube;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Repeats a job on its own thread. After an error, it logs that and goes on. */
public final class PeriodicTask implements AutoCloseable {
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /** Starts with a pause. */
  public PeriodicTask(String name, Duration pause, Runnable job) {
    this(name, pause, () -> pause, job);
  }

  /** Runs the job after {@code first}, and asks for the {@code pause} after each run. */
  public PeriodicTask(String name, Duration first, Supplier<Duration> pause, Runnable job) {
    // A virtual thread would need twice the CPU, because other threads wake it.
    thread = Thread.ofPlatform().daemon().name(name).start(() -> repeat(name, first, pause, job));
  }

  private void repeat(String name, Duration first, Supplier<Duration> pause, Runnable job) {
    var guard = new LoopGuard(name);
    try {
      for (var next = first;
          !closed.await(next.toNanos(), TimeUnit.NANOSECONDS);
          next = pause.get()) {
        guard.run(job);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Gives a running job this long to end, and then interrupts it. */
  public void close(Duration grace) {
    closed.countDown();
    try {
      var _ = thread.join(grace);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }

  @Override
  public void close() {
    close(Duration.ZERO);
  }
}
