package dev.mainstay.e2e.bench.result;

import java.util.Comparator;
import java.util.List;

/** Makes the tables of new connections. Pure. */
public final class FailoverSection {
  private FailoverSection() {}

  public static List<Table> tables(FaultTable table) {
    return List.of(times(table), systems(table));
  }

  private static Table times(FaultTable table) {
    Table times =
        Table.of(
            "failover",
            "scenario | provider | profile | runs | min | median | slowest | disturbed median"
                + " | disturbed slowest | failed | in flight | requests | reported median");
    times = times.measuredWith("bench-failover", table.machines()).withNotes(table.reports());
    Comparator<FaultTableRow> order = Comparator.comparing(r -> r.key().orElseThrow().scenario());
    for (FaultTableRow row : table.rows().stream().sorted(order).toList()) {
      times =
          times.withRow(
              row.scenario(),
              row.provider(),
              row.profile(),
              row.runs(),
              row.minMs(),
              row.medianMs(),
              row.slowest(FaultRun::outageMs),
              row.disturbedMedianMs(),
              row.slowest(FaultRun::disturbedMs),
              row.failedRequests(),
              row.inHandRequests(),
              row.requests(),
              row.reportedMedianMs() == null ? "" : row.reportedMedianMs());
      if (row.late() > 0) {
        String name = "%s with %s %s: ".formatted(row.scenario(), row.provider(), row.profile());
        times = times.withNotes(name + new FaultTable(List.of(row)).lateness());
      }
    }
    return times;
  }

  private static Table systems(FaultTable table) {
    Table systems = Table.of("failover-systems", "provider | profile | configuration");
    for (FaultTableRow row : table.rows()) {
      List<String> cells = List.of(row.provider(), row.profile(), row.configuration());
      if (!systems.rows().contains(cells)) {
        systems = systems.withRow(cells.toArray());
      }
    }
    return systems;
  }
}
