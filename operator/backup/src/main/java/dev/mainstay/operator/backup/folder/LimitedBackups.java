package dev.mainstay.operator.backup.folder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file that lists the backups which the limit of the history has deleted, until they would have
 * expired. {@link Retention} counts days that have a backup, so without this list, the backups that
 * the limit spares would stay for ever.
 */
public record LimitedBackups(Path folder) {
  static final String FILE = "history.limited";

  /** The rules of an order, for this folder. */
  public Retention retention(BackupOrder order, Instant now) throws IOException {
    return new Retention(order.keep(), order.keepDays(), now, read());
  }

  public boolean any() {
    return Files.exists(folder.resolve(FILE));
  }

  public void write(List<StoredBackup> backups) throws IOException {
    if (backups.isEmpty()) {
      Files.deleteIfExists(folder.resolve(FILE));
      return;
    }
    var text =
        backups.stream()
            .map(b -> b.name() + " " + b.time() + " " + SafeText.name(b.clusterId()) + "\n")
            .collect(Collectors.joining());
    DurableFiles.write(folder.resolve(FILE), text.getBytes(ISO_8859_1), DurableFiles.PRIVATE);
  }

  private List<StoredBackup> read() throws IOException {
    return any()
        ? Files.readAllLines(folder.resolve(FILE), ISO_8859_1).stream()
            .flatMap(line -> parse(line.split(" ", -1)))
            .toList()
        : List.of();
  }

  private static Stream<StoredBackup> parse(String[] words) {
    try {
      return words.length < 3
          ? Stream.empty()
          : Stream.of(
              new StoredBackup(words[0], Instant.parse(words[1]), words[2], 0, 0, null, true));
    } catch (DateTimeParseException _) {
      return Stream.empty();
    }
  }
}
