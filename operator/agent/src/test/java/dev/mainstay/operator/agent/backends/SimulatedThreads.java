package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Time;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Threads in simulated time. One runs until it sleeps, so each run has the same order. The thread
 * that creates this is one of them.
 */
public final class SimulatedThreads implements Time, Executor, AutoCloseable {
  private final PriorityQueue<Turn> turns =
      new PriorityQueue<>(Comparator.comparingLong(Turn::millis).thenComparingLong(Turn::number));
  private long millis;
  private long count;
  private volatile boolean closed;
  private Throwable failure;

  private record Turn(long millis, long number, Semaphore signal) {}

  @Override
  public long millis() {
    return millis;
  }

  @Override
  public String now() {
    return "2026-01-01";
  }

  @Override
  public void sleep(long duration) {
    Semaphore own = enqueue(duration);
    handOver();
    await(own);
  }

  @Override
  public void execute(Runnable task) {
    Semaphore own = enqueue(0);
    Thread.startVirtualThread(
        () -> {
          try {
            await(own);
            task.run();
          } catch (CancellationException e) {
            // Its process or the simulation has ended.
          } catch (RuntimeException | AssertionError e) {
            failure = e;
          }
          if (!closed) {
            handOver();
          }
        });
  }

  private Semaphore enqueue(long after) {
    var turn = new Turn(millis + after, count++, new Semaphore(0));
    turns.add(turn);
    return turn.signal();
  }

  private void handOver() {
    Turn next = turns.remove();
    millis = next.millis();
    next.signal().release();
  }

  private void await(Semaphore own) {
    own.acquireUninterruptibly();
    if (closed) {
      throw new CancellationException();
    }
  }

  /** Ends the other threads, and fails if one of them has. */
  @Override
  public void close() {
    closed = true;
    turns.forEach(turn -> turn.signal().release());
    if (failure != null) {
      throw new AssertionError(failure);
    }
  }
}
