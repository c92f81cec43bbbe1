package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.runtime.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes the list from which mainstay-renew gives the addresses their lifetimes. That program runs
 * beside keepalived, so the addresses outlast the agent, but not the pod.
 */
final class Lifetimes {
  static final String FILE = "lifetimes";

  /** As for an endpoint. It is renewed every five seconds. */
  private static final long SECONDS = 12;

  private static final long FOREVER = 0xffffffffL;

  private Lifetimes() {}

  /** Returns false if it has to be tried again. */
  static boolean write(PoolHost host, List<AssignedAddress> assignments) {
    var text = new StringBuilder();
    for (AssignedAddress assignment : assignments) {
      if (assignment.isOffered()) {
        text.append("# mainstay lifetime seconds=")
            .append(assignment.hasSuccessor() ? SECONDS : FOREVER);
        text.append("\n# mainstay instance address=").append(assignment.address().hostPrefix());
        text.append(" interface=").append(assignment.seat().nic()).append('\n');
      }
    }
    try {
      new AtomicFile(host.files().folder().resolve(FILE))
          .write(text.toString().getBytes(StandardCharsets.UTF_8));
      return true;
    } catch (IOException e) {
      host.log("the lifetimes of the addresses cannot be written: " + e);
      return false;
    }
  }
}
