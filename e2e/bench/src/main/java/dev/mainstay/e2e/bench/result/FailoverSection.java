package dev.mainstay.e2e.bench.result;

import java.util.Comparator;

/** Makes the table of new connections. Pure. */
public final class FailoverSection {
  private FailoverSection() {}

  public static Table table(FaultTable table) {
    Table times = Table.of("failover", "scenario | provider | profile | outage | disturbed | runs");
    Comparator<FaultTableRow> order = Comparator.comparing(r -> r.key().orElseThrow().scenario());
    for (FaultTableRow row : table.rows().stream().sorted(order).toList()) {
      times =
          times.withRow(
              row.scenario(),
              row.provider(),
              row.profile(),
              row.medianMs() + ", " + row.slowest(FaultRun::outageMs),
              row.disturbedMedianMs() + ", " + row.slowest(FaultRun::disturbedMs),
              row.runs());
    }
    return times.measuredWith("bench-failover", table.machines());
  }
}
