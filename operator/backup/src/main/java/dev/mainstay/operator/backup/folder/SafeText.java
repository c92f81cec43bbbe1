package dev.mainstay.operator.backup.folder;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reduces text from etcd to characters that are harmless in the files that a shell script reads.
 */
public final class SafeText {
  /** With the time and the longest suffix, a file name stays below 255 bytes. */
  private static final int MAX_NAME = 200;

  private SafeText() {}

  public static String name(String name) {
    var safe = name.replaceAll("[^A-Za-z0-9._-]", "_");
    return safe.isEmpty() ? "_" : safe.substring(0, Math.min(safe.length(), MAX_NAME));
  }

  /** Pairs of name=URL, separated by spaces. The brackets of IPv6 addresses stay. */
  public static String members(List<BackupOrder.Peer> members) {
    return members.stream()
        .map(
            peer -> name(peer.name()) + "=" + peer.url().replaceAll("[^A-Za-z0-9._:/\\[\\]-]", "_"))
        .collect(Collectors.joining(" "));
  }
}
