package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Gap;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/** One row of the table of real clients: a fault and a kind of client. Pure. */
record ClientRow(Scenario scenario, ClientKind kind) {
  /** The gaps of at least one run. */
  record Figures(int runs, Gap median, Gap slowest) {
    static Optional<Figures> of(List<Gap> gaps) {
      return gaps.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Figures(gaps.size(), Percentile.among(gaps, 50), Percentile.among(gaps, 100)));
    }

    String text() {
      return (runs == 1 ? number(median) : number(median) + ", " + number(slowest))
          + " (%d)".formatted(runs);
    }
  }

  /** Returns the figures of one system; empty without a run. */
  Optional<Figures> figures(FaultTable table, MeasuredSystem system, boolean leaderDied) {
    return Figures.of(
        table.row(new RowKey(system, scenario)).stream()
            .flatMap(row -> row.samples().stream())
            .filter(run -> run.clients() != null && run.clients().leaderDied() == leaderDied)
            .flatMap(run -> run.gap(kind).stream())
            .toList());
  }

  private static String number(Gap gap) {
    return (gap.over() ? "" : "over ") + number(gap.millis());
  }

  /** Returns seconds without the unit. Rounds up, so that no figure flatters. */
  private static String number(long millis) {
    return BigDecimal.valueOf(millis, 3)
        .setScale(millis < 10_000 ? 2 : 1, RoundingMode.CEILING)
        .stripTrailingZeros()
        .toPlainString();
  }
}
