package dev.mainstay.operator.agent.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads the kernel's lists of sockets, {@code /proc/net/tcp} and its siblings. */
public final class ProcNet {
  /** Ports from here on are node ports and ports of outgoing connections. */
  private static final int FIRST_NODE_PORT = 30000;

  private static final int MOST = 256;
  private static final String LISTENS = "0A";

  /** IP protocol number of VRRP. For raw sockets the kernel shows it in place of the port. */
  private static final int VRRP = 112;

  /** The column with a socket's inode. */
  private static final int INODE = 9;

  /**
   * About one line. To fill a larger buffer, the kernel searches its whole table of connections,
   * which takes some milliseconds.
   */
  private static final int CHUNK = 150;

  private ProcNet() {}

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

  /**
   * The port of a line if the socket listens. The kernel lists listening sockets before all others,
   * so readers may stop at the first other one.
   */
  public static OptionalInt listening(String line) {
    String[] words = line.strip().split(" +", 5);
    return words.length > 3 && words[3].equals(LISTENS) ? port(words) : OptionalInt.empty();
  }

  /**
   * Whether a program has a socket for VRRP that no keepalived of Mainstay has marked; see
   * vrrp-sockets.c. {@code net}: the folder of the lists.
   */
  static boolean hasForeignVrrp(Path net) {
    Set<String> marks = new HashSet<>();
    for (String list : List.of("raw", "raw6")) {
      read(
          net.resolve(list),
          line -> {
            String[] words = line.strip().split(" +", -1);
            if (words.length > INODE && port(words).equals(OptionalInt.of(VRRP))) {
              marks.add("@mainstay-vrrp-" + words[INODE]);
            }
            return true;
          });
    }
    if (!marks.isEmpty()) {
      read(
          net.resolve("unix"),
          line -> {
            marks.remove(line.substring(line.lastIndexOf(' ') + 1));
            return !marks.isEmpty();
          });
    }
    return !marks.isEmpty();
  }

  /** Ports for the report, in ascending order. */
  public static List<Integer> reported(Collection<Integer> ports) {
    return new TreeSet<>(ports).headSet(FIRST_NODE_PORT).stream().limit(MOST).toList();
  }

  private static OptionalInt port(String[] words) {
    int colon = words.length > 1 ? words[1].lastIndexOf(':') : -1;
    return colon < 0
        ? OptionalInt.empty()
        : OptionalInt.of(Integer.parseInt(words[1].substring(colon + 1), 16));
  }
}
