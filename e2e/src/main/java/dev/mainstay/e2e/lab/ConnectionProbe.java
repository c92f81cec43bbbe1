package dev.mainstay.e2e.lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens TCP connections to an address at a fixed pace and counts the failures. The node's kernel
 * answers them without any process. So even hundreds per second need almost no CPU time, and a lost
 * address still shows.
 */
public final class ConnectionProbe implements AutoCloseable {
  /** Shorter than one second, after which the kernel repeats a lost SYN. */
  private static final int TIMEOUT_MILLIS = 900;

  private final InetSocketAddress target;
  private final long paceNanos;
  private final AtomicInteger connections = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

  /** Starts the probe. */
  public ConnectionProbe(String address, int port, Duration pace) {
    this.target = new InetSocketAddress(address, port);
    this.paceNanos = pace.toNanos();
    Evidence.add(
        "failed-connections-%s-%d.txt".formatted(address, port), () -> String.join("\n", failures));
    Thread.ofPlatform().name("connection-probe").daemon().start(this::run);
  }

  private void run() {
    try {
      for (long due = System.nanoTime(); !stopping.get(); due += paceNanos) {
        LockSupport.parkNanos(due - System.nanoTime());
        executor.execute(this::connect);
      }
    } catch (RejectedExecutionException e) {
      // close() was called after the loop had checked for it.
    }
  }

  private void connect() {
    connections.incrementAndGet();
    try (Socket socket = new Socket()) {
      socket.connect(target, TIMEOUT_MILLIS);
    } catch (IOException e) {
      failures.add(Instant.now() + " " + e);
    }
  }

  /** Number of attempted connections so far. */
  public int connections() {
    return connections.get();
  }

  /** Number of failed connections so far. */
  public int failed() {
    return failures.size();
  }

  @Override
  public void close() {
    stopping.set(true);
    executor.close();
  }
}
