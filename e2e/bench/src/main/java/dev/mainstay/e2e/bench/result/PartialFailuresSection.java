package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Gap;
import dev.mainstay.e2e.lab.PartialFault;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the tables of nodes that half work. Pure. */
public final class PartialFailuresSection {
  /** Shows that an ordinary failover has not become slower. */
  public static final RowKey POWER_LOSS =
      new RowKey(MeasuredSystem.MAINSTAY_BALANCED, Scenario.NODE_KILL);

  private static final String MISSING = "not measured";

  private PartialFailuresSection() {}

  public static Table table(FaultTable runs) {
    Table table =
        Table.of(
            "partial-failures",
            "fault | Mainstay, median | Mainstay, each run | kube-vip's manifest | Mainstay, sum of the gaps");
    for (Scenario scenario : Scenario.values()) {
      if (scenario.partial().isPresent() || scenario == POWER_LOSS.scenario()) {
        List<Gap> own = gaps(runs, new RowKey(MeasuredSystem.MAINSTAY_BALANCED, scenario));
        table =
            table.withRow(
                scenario.partial().map(PartialFault::text).orElse("the holder loses its power"),
                own.isEmpty() ? MISSING : text(Percentile.among(own, 50)),
                each(own),
                each(gaps(runs, new RowKey(MeasuredSystem.KUBE_VIP_DEFAULT, scenario))),
                each(sums(runs, new RowKey(MeasuredSystem.MAINSTAY_BALANCED, scenario))));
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

  public static Table idle(IdleTable idle) {
    Table table =
        Table.of("partial-failures-idle", "node with the virtual IP | standby | busiest node");
    return idle.rows().isEmpty()
        ? table.withRow(MISSING, MISSING, MISSING)
        : table.withRow(
            IdleSection.percent(idle.cpu(IdleRow.HOLDER, IdleRow::own)),
            IdleSection.percent(idle.cpu(IdleRow.BACKUP, IdleRow::own)),
            IdleSection.percent(idle.highestCpu()));
  }

  private static List<Gap> gaps(FaultTable runs, RowKey key) {
    return runs.row(key).stream()
        .flatMap(row -> row.samples().stream())
        .map(run -> new Gap(run.outageMs(), run.over()))
        .toList();
  }

  /** Empty for a power loss, which has one gap. */
  private static List<Gap> sums(FaultTable runs, RowKey key) {
    return runs.row(key).stream()
        .flatMap(row -> row.samples().stream())
        .flatMap(run -> Stream.ofNullable(run.gapsMs()).map(sum -> new Gap(sum, run.over())))
        .toList();
  }

  private static String each(List<Gap> gaps) {
    return gaps.isEmpty()
        ? MISSING
        : gaps.stream().map(PartialFailuresSection::text).collect(Collectors.joining(", "));
  }

  private static String text(Gap gap) {
    if (!gap.over()) {
      return "no recovery";
    }
    return gap.millis() < 1000
        ? gap.text()
        : String.format(Locale.ROOT, "%.1f s", gap.millis() / 1000.0);
  }
}
