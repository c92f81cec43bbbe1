package dev.mainstay.operator.runtime.api;

import dev.mainstay.operator.status.RootCause;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for a node's API server while a session uses the cluster's Service. There, each connection
 * may lead to another server. So a watch can hang for minutes on a dead one, while the requests for
 * the lease succeed.
 */
public final class DirectServerSearch implements AutoCloseable {
  public static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(DirectServerSearch.class);

  /** With a wrong port in the chart, no search ever succeeds. */
  private static final long MAX_PAUSE_MILLIS = 120_000;

  private final Thread thread;
  private volatile boolean found;

  /** Returns at once. It does nothing if {@code server}, the session's URL, is that of a node. */
  public DirectServerSearch(ApiServers servers, String server, Duration firstPause) {
    thread =
        Thread.ofVirtual().name("API server search").unstarted(() -> search(servers, firstPause));
    if (servers.isService(server)) {
      thread.start();
    }
  }

  public boolean found() {
    return found;
  }

  private void search(ApiServers servers, Duration firstPause) {
    try {
      for (long pause = firstPause.toMillis();
          !found;
          pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
        Thread.sleep(pause);
        found = servers.anyNodeReady();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("no node's API server is reachable");
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
