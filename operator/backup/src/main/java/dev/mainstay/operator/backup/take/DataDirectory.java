package dev.mainstay.operator.backup.take;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The data directory of the node's etcd member.
 *
 * @param root below which the directory is mounted
 * @param hostPath of the directory on the node; empty if it is not mounted
 */
public record DataDirectory(Path root, String hostPath) {
  private static final Pattern SET_ASIDE =
      Pattern.compile("member\\.(before|undone)-\\d{8}T\\d{6}Z");

  /** Where the pod has the directory; empty if it is not mounted. */
  Optional<Path> path() {
    return hostPath.isEmpty() ? Optional.empty() : Optional.of(Path.of(root + hostPath));
  }

  /** The node's path of the oldest data that the restore script has set aside. Never throws. */
  Optional<String> oldestSetAside(Consumer<String> log) {
    if (hostPath.isEmpty()) {
      return Optional.empty();
    }
    try (var files = Files.list(Path.of(root + hostPath))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(SET_ASIDE.asMatchPredicate())
          .min(Comparator.comparing(name -> name.substring(name.indexOf('-'))))
          .map(name -> hostPath + "/" + name);
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      log.accept("Old data in " + hostPath + " is not reported, because it cannot be listed: " + e);
      return Optional.empty();
    }
  }
}
