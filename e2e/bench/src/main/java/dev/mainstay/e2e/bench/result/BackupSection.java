package dev.mainstay.e2e.bench.result;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Makes the table of backups and restores. Pure. */
public final class BackupSection {
  private BackupSection() {}

  /** The results for one size of the database. */
  public record Row(List<Backup> backups, long memoryMiB, long elections, List<Restore> restores) {}

  /** The times from the first command of a restore. */
  public record Restore(long apiMillis, long votersMillis, long oneCommandMillis) {}

  /**
   * What one version costs with one size of the database.
   *
   * @param cpuMillis of all pods, for each interval
   * @param saveMillis CPU time of {@code etcdctl snapshot save}
   * @param traffic bytes to and from the bucket
   */
  public record Cost(
      String version,
      List<Backup> backups,
      List<Long> cpuMillis,
      long saveMillis,
      long traffic,
      String failedWrites) {}

  public static Table costs(List<Cost> rows, Machine machine) {
    Table table =
        Table.of(
            "backup-cost",
            "database | version | CPU in one interval | CPU of etcdctl's save | traffic of one copy | failed writes | intervals");
    for (Cost row : rows) {
      table =
          table.withRow(
              row.backups().getLast().bytes() / 1_000_000 + " MB",
              row.version(),
              seconds(
                  row.cpuMillis().stream().mapToLong(Long::longValue).sum()
                      / row.cpuMillis().size()),
              seconds(row.saveMillis()),
              row.traffic() / 1_000_000 + " MB",
              row.failedWrites(),
              row.cpuMillis().size());
    }
    return table.measuredWith("bench-backup", machine.text());
  }

  public static Table table(List<Row> rows, Machine machine) {
    Table table =
        Table.of(
            "backups",
            "database | backups | save | restore | compare | memory"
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
              row.elections(),
              median(row.restores(), Restore::apiMillis),
              median(row.restores(), Restore::votersMillis),
              median(row.restores(), Restore::oneCommandMillis),
              row.restores().size());
    }
    return table.measuredWith("bench-backup", machine.text());
  }

  private static <T> String median(List<T> runs, Function<T, Long> millis) {
    return seconds(Spread.of(runs.stream().map(millis).toList()).median());
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }
}
