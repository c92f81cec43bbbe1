package dev.mainstay.e2e.bench.result;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Makes the table of backups and restores. Pure. */
public final class BackupSection {
  private BackupSection() {}

  /** The results for one size of the database. */
  public record Row(
      List<Backup> backups,
      long memoryMiB,
      String failedWrites,
      long elections,
      List<Restore> restores) {}

  /** The times from the first command of a restore. */
  public record Restore(long apiMillis, long votersMillis, long oneCommandMillis) {}

  public static Table table(List<Row> rows, Machine machine) {
    Table table =
        Table.of(
            "backups",
            "database | backups | save | restore | compare | memory | failed writes"
                + " | changes of the leader | API back | three voters | with one command | restores");
    for (Row row : rows) {
      table =
          table.withRow(
              row.backups().getLast().bytes() / 1_000_000 + " MB",
              row.backups().size(),
              median(row.backups(), Backup::saveMillis),
              median(row.backups(), Backup::restoreMillis),
              median(row.backups(), Backup::proveMillis),
              row.memoryMiB() + " MiB",
              row.failedWrites(),
              row.elections(),
              median(row.restores(), Restore::apiMillis),
              median(row.restores(), Restore::votersMillis),
              median(row.restores(), Restore::oneCommandMillis),
              row.restores().size());
    }
    return table.measuredWith("bench-backup", machine.text());
  }

  private static <T> String median(List<T> runs, Function<T, Long> millis) {
    long median = Spread.of(runs.stream().map(millis).toList()).median();
    return String.format(Locale.ROOT, "%.1f s", median / 1000.0);
  }
}
