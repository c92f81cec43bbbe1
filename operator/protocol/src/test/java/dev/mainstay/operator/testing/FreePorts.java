package dev.mainstay.operator.testing;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that start later, restart, or listen on several addresses. They are below the
 * range from which the kernel chooses, so a test that runs at the same time does not get them.
 */
public final class FreePorts {
  private static final int LOWEST = 25_000;
  private static final int COUNT = 5_000;

  /** Begins anywhere, because another build may run on this machine. */
  private static int last = ThreadLocalRandom.current().nextInt(COUNT);

  private FreePorts() {}

  /** A port that is free on all addresses. */
  public static synchronized int next() throws IOException {
    for (int tried = 0; tried < COUNT; tried++) {
      last = (last + 1) % COUNT;
      try (var socket = new ServerSocket(LOWEST + last)) {
        return socket.getLocalPort();
      } catch (BindException e) {
        // Another program has it.
      }
    }
    throw new BindException(
        "ports %d to %d are all in use; end the programs that `ss -tlnp` lists for them"
            .formatted(LOWEST, LOWEST + COUNT - 1));
  }
}
