package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps connections open, and counts those that end. A connection that has ended is opened again.
 *
 * <p>Each sends a request every few seconds. {@link HeldWatches} only read, so they would not
 * notice that the other side has lost its power.
 */
public final class OpenConnections implements AutoCloseable {
  /** The number of connections. */
  public static final int COUNT = 30;

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final String address;
  private final int port;
  private final List<Client> clients = Stream.generate(Client::new).limit(COUNT).toList();
  private final AtomicInteger ended = new AtomicInteger();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /** Returns when all connections have had an answer. */
  public OpenConnections(String address, int port) {
    this.address = address;
    this.port = port;
    if (!requestOnAll()) {
      close();
      throw new LabException("cannot open %d connections to %s".formatted(COUNT, address));
    }
    long pause = PAUSE.toMillis();
    var _ = timer.scheduleWithFixedDelay(this::requestOnAll, pause, pause, TimeUnit.MILLISECONDS);
  }

  /** Tries each connection once more, and returns how many have ended since the start. */
  public int ended() {
    var _ = requestOnAll();
    return ended.get();
  }

  private synchronized boolean requestOnAll() {
    return !Parallel.map(clients, Client::request).contains(false);
  }

  @Override
  public void close() {
    timer.close(); // Waits for the running requests, each of which has a time limit.
    clients.forEach(Client::disconnect);
  }

  private final class Client {
    private @Nullable HeldConnection connection;

    boolean request() {
      boolean wasOpen = connection != null;
      try {
        if (connection == null) {
          connection = HeldConnection.openOneOfMany(address, port, TIMEOUT);
        }
        connection.exchange("/version");
        return true;
      } catch (IOException e) {
        if (wasOpen) {
          ended.incrementAndGet();
        }
        disconnect();
        return false;
      }
    }

    void disconnect() {
      if (connection != null) {
        connection.close();
        connection = null;
      }
    }
  }
}
