package dev.mainstay.e2e.bench.result;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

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
      Duration apiBack,
      Duration votersBack) {}

  /** Returns the page with this section in place of the former one. */
  public static String into(String page, List<Row> rows, Machine machine) {
    var text =
        new StringBuilder(
            """
            %s

            Measured with `make bench-backup` on %s.

            | database | backups | save | restore | compare | memory | failed writes | changes of the leader | API back | three voters |
            |---|---|---|---|---|---|---|---|---|---|
            """
                .formatted(HEADING, machine.text()));
    for (Row row : rows) {
      text.append(
          "| %d MB | %d | %s | %s | %s | %d MiB | %s | %d | %d s | %d s |\n"
              .formatted(
                  row.backups().getLast().bytes() / 1_000_000,
                  row.backups().size(),
                  median(row, Backup::saveMillis),
                  median(row, Backup::restoreMillis),
                  median(row, Backup::proveMillis),
                  row.memoryMiB(),
                  row.failedWrites(),
                  row.elections(),
                  row.apiBack().toSeconds(),
                  row.votersBack().toSeconds()));
    }
    text.append(
        """

        The database is filled with values of 10 kB. The times of a backup are medians of what the resource reports, while a
        client writes ten times a second with a timeout of 5 s. Memory is the peak of the pod's processes without the page
        cache, read five times a second in one more backup. Then all three data folders are emptied, once. The last two
        columns count from the first command of [the restore](backup.md#restore): until the virtual IP lists the Nodes, and
        until the last `rejoin` has ended.
        """);
    return BenchmarksPage.with(page, HEADING, text.toString());
  }

  private static String median(Row row, ToLongFunction<Backup> millis) {
    long[] sorted = row.backups().stream().mapToLong(millis).sorted().toArray();
    return String.format(Locale.ROOT, "%.1f s", sorted[(sorted.length - 1) / 2] / 1000.0);
  }
}
