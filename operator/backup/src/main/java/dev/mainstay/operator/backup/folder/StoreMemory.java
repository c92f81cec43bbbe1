package dev.mainstay.operator.backup.folder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.operator.protocol.backup.StoreVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * The newest version of the off-site Secret that a node has heard of. A restore rolls the Secret
 * back, and with it a recipient or a bucket that was retired since. The file has one line: the time
 * of that version, and its targets.
 */
public record StoreMemory(Path folder) {
  private static final String FILE = "offsite.seen";
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  /** Whether a newer version has dropped one of this version's targets. */
  public boolean isRolledBack(StoreVersion present, Instant now) throws IOException {
    return newerThan(present, now).filter(line -> !line.containsAll(present.targets())).isPresent();
  }

  public void remember(StoreVersion present, Instant now) throws IOException {
    if (newerThan(present, now).isEmpty()) {
      var line = present.time() + " " + String.join(" ", present.targets()) + "\n";
      DurableFiles.write(folder.resolve(FILE), line.getBytes(ISO_8859_1), DurableFiles.PRIVATE);
    }
  }

  private Optional<List<String>> newerThan(StoreVersion present, Instant now) throws IOException {
    if (Files.notExists(folder.resolve(FILE))) {
      return Optional.empty();
    }
    var line = List.of(Files.readString(folder.resolve(FILE), ISO_8859_1).strip().split(" ", -1));
    try {
      var known = Instant.parse(line.getFirst());
      // No write of the Secret could outdo a time in the future.
      return known.isAfter(Instant.parse(present.time()))
              && known.isBefore(now.plus(CLOCK_TOLERANCE))
          ? Optional.of(line)
          : Optional.empty();
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
