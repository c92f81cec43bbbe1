package dev.mainstay.e2e.bench.result;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The section about backups in {@code docs/benchmarks.md}. Pure. */
public final class BackupSection {
  static final String HEADING = "## Backups";

  private BackupSection() {}

  /** The results for one size of the database. */
  public record Row(
      List<Backup> backups,
      long memoryMiB,
      String failedWrites,
      long elections,
      List<Restore> restores) {}

  /** The times from the first command of a restore. */
  public record Restore(long apiMillis, long votersMillis) {}

  /** Returns the page with this section in place of the former one. */
  public static String into(String page, List<Row> rows, Machine machine) {
    var text =
        new StringBuilder(
            """
            %s

            Measured with `make bench-backup` on %s.

            | database | backups | save | restore | compare | memory | failed writes | changes of the leader | API back | three voters | restores |
            |---|---|---|---|---|---|---|---|---|---|---|
            """
                .formatted(HEADING, machine.text()));
    for (Row row : rows) {
      text.append(
          "| %d MB | %d | %s | %s | %s | %d MiB | %s | %d | %s | %s | %d |\n"
              .formatted(
                  row.backups().getLast().bytes() / 1_000_000,
                  row.backups().size(),
                  median(row.backups(), Backup::saveMillis),
                  median(row.backups(), Backup::restoreMillis),
                  median(row.backups(), Backup::proveMillis),
                  row.memoryMiB(),
                  row.failedWrites(),
                  row.elections(),
                  median(row.restores(), Restore::apiMillis),
                  median(row.restores(), Restore::votersMillis),
                  row.restores().size()));
    }
    text.append(
        """

        The database is filled with values of 10 kB. The times of a backup are medians of what the resource reports, while a
        client writes ten times a second with a timeout of 5 s. Memory is the peak of the pod's processes without the page
        cache, read five times a second in one more backup. Before each [restore](backup.md#restore), all three data folders
        are emptied. **API back** and **three voters** are medians, and count from its first command: until the virtual IP
        lists the Nodes, and until the last `rejoin` has ended.
        """);
    return BenchmarksPage.with(page, HEADING, text.toString());
  }

  private static <T> String median(List<T> runs, Function<T, Long> millis) {
    long median = Spread.of(runs.stream().map(millis).toList()).median();
    return String.format(Locale.ROOT, "%.1f s", median / 1000.0);
  }
}
