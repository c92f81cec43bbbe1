package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Gap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Makes the tables of partial failures. Pure. */
public final class PartialFailuresSection {
  private static final String MISSING = "not measured";

  private PartialFailuresSection() {}

  public static Table table(FaultTable runs) {
    Table table =
        Table.of(
            "partial-failures",
            "fault | Mainstay | Mainstay, sum of the gaps | kube-vip's manifest");
    for (Scenario scenario : Scenario.values()) {
      if (scenario.partial().isPresent()) {
        var own = new RowKey(MeasuredSystem.MAINSTAY_BALANCED, scenario);
        table =
            table.withRow(
                scenario.partial().orElseThrow().text(),
                cell(gaps(runs, own)),
                cell(sums(runs, own)),
                cell(gaps(runs, new RowKey(MeasuredSystem.KUBE_VIP_DEFAULT, scenario))));
      }
    }
    return runs.rows().isEmpty()
        ? table
        : table.measuredWith("bench-partial-failures", runs.machines());
  }

  public static Table slowLeader(FaultTable runs) {
    FaultTable own = runs.only(Set.copyOf(RowKey.named(Scenario.SLOW_LEADER.label())));
    Table table =
        Table.of(
            "slow-leader",
            "run | new connections, before | after 60 s | open connections, before | after 60 s");
    for (FaultTableRow row : own.rows()) {
      String system =
          row.key().orElseThrow().system().competitor() ? "kube-vip's manifest" : "Mainstay";
      for (FaultRun run : row.samples()) {
        table =
            table.withRow(
                Stream.concat(
                        Stream.of(system), Objects.requireNonNull(run.writes()).cells().stream())
                    .toArray());
      }
    }
    return own.rows().isEmpty()
        ? table
        : table.measuredWith("bench-partial-failures", own.machines());
  }

  private static List<Gap> gaps(FaultTable runs, RowKey key) {
    return runs.row(key).stream()
        .flatMap(row -> row.samples().stream())
        .map(run -> new Gap(run.outageMs(), run.over()))
        .toList();
  }

  private static List<Gap> sums(FaultTable runs, RowKey key) {
    return runs.row(key).stream()
        .flatMap(row -> row.samples().stream())
        .flatMap(run -> Stream.ofNullable(run.gapsMs()).map(sum -> new Gap(sum, run.over())))
        .toList();
  }

  private static String cell(List<Gap> gaps) {
    if (gaps.isEmpty()) {
      return MISSING;
    }
    String median = text(Percentile.among(gaps, 50));
    return (gaps.size() == 1 ? median : median + ", " + text(Percentile.among(gaps, 100)))
        + " (%d)".formatted(gaps.size());
  }

  private static String text(Gap gap) {
    return gap.over() ? String.format(Locale.ROOT, "%.1f", gap.millis() / 1000.0) : "no recovery";
  }
}
