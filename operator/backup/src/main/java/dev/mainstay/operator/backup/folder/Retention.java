package dev.mainstay.operator.backup.folder;

import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides which backups are deleted, and which one is reported. */
public final class Retention {
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  private Retention() {}

  /**
   * The names beyond {@code keep}, oldest first. The backup just made always stays, because it has
   * the oldest name after the clock was set back.
   */
  public static List<String> surplus(Collection<String> names, String justMade, int keep) {
    var others = names.stream().filter(name -> !name.equals(justMade)).sorted().toList();
    return others.subList(0, Math.max(0, others.size() - (Math.max(keep, 1) - 1)));
  }

  /** A backup from the future is left out. It would look current however old it is. */
  public static Optional<ProvenBackup> newest(Collection<ProvenBackup> backups, Instant now) {
    return backups.stream()
        .filter(backup -> !Instant.parse(backup.time()).isAfter(now.plus(CLOCK_TOLERANCE)))
        .max(Comparator.comparing(ProvenBackup::name));
  }
}
