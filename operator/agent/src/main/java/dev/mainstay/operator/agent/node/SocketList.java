package dev.mainstay.operator.agent.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Reads a list of sockets from the kernel. */
final class SocketList {
  /**
   * About one line. To fill a larger buffer, the kernel searches its whole table of connections,
   * which takes some milliseconds.
   */
  private static final int CHUNK = 150;

  private SocketList() {}

  /**
   * Reads lines until {@code more} returns false, without the first line, which has the names of
   * the columns. A list that does not exist is empty, for example on a kernel without IPv6.
   */
  static void read(Path list, Predicate<String> more) {
    try (InputStream in = Files.newInputStream(list)) {
      byte[] chunk = new byte[CHUNK];
      var rest = new StringBuilder();
      boolean first = true;
      for (int got = in.read(chunk); got > 0; got = in.read(chunk)) {
        rest.append(new String(chunk, 0, got, StandardCharsets.US_ASCII));
        for (int end = rest.indexOf("\n"); end >= 0; end = rest.indexOf("\n")) {
          if (!first && !more.test(rest.substring(0, end))) {
            return;
          }
          first = false;
          rest.delete(0, end + 1);
        }
      }
    } catch (IOException e) {
      // What was read so far counts.
    }
  }
}
