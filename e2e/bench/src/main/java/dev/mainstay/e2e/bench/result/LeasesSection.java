package dev.mainstay.e2e.bench.result;

import java.util.List;
import java.util.Locale;

/** Makes the table of leader elections, from milliseconds. Pure. */
public record LeasesSection(
    Machine machine, List<Long> noFault, List<Long> scheduler, List<Long> controllerManager) {
  public Table table() {
    return Table.of("leases", "the node that loses its power | runs | median | slowest")
        .withRow(cells("none", noFault))
        .withRow(cells("has the scheduler's Lease", scheduler))
        .withRow(cells("has the controller manager's Lease", controllerManager))
        .measuredWith("bench-leases", machine.text());
  }

  private static Object[] cells(String node, List<Long> millis) {
    Spread spread = Spread.of(millis);
    return new Object[] {node, millis.size(), seconds(spread.median()), seconds(spread.slowest())};
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }
}
