package dev.mainstay.e2e.bench;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@link BackupBenchMain}.
 *
 * @param backups number of backups with 100 MB; 0 leaves out backups and restores
 */
record BackupOptions(int backups, boolean export) {
  static final String USAGE =
      "BackupBenchMain [--rows backups] [BACKUPS, 1 to 999] | --rows export";
  private static final Pattern BACKUPS =
      Pattern.compile("(--rows backups(?: |$))?([1-9][0-9]{0,2})?");

  /** Empty if the arguments are wrong. */
  static Optional<BackupOptions> parse(String... args) {
    String line = String.join(" ", args);
    if (line.equals("--rows export")) {
      return Optional.of(new BackupOptions(0, true));
    }
    var found = BACKUPS.matcher(line);
    if (!found.matches()) {
      return Optional.empty();
    }
    int backups = found.group(2) == null ? 10 : Integer.parseInt(found.group(2));
    return Optional.of(new BackupOptions(backups, found.group(1) == null));
  }
}
