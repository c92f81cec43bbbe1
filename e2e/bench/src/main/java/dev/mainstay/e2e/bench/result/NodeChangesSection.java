package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.NodeChanges.Cost;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.OpenConnections;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Makes the table of a join and of the replacement of all nodes. Pure. */
public final class NodeChangesSection {

  private record Line(String what, Function<NodeChanges, Object> figure) {}

  private static final List<Line> LINES =
      List.of(
          new Line("a fourth node joins: seconds until it stands by", run -> slowest(run.join())),
          new Line("this join: connections that end", run -> run.join().ended()),
          new Line("this join: writes that fail", run -> failures(run.join())),
          new Line(
              "all three nodes are replaced: most seconds until a new one stands by",
              run -> slowest(run.replacement())),
          new Line("this replacement: connections that end", run -> run.replacement().ended()),
          new Line("this replacement: writes that fail", run -> failures(run.replacement())));

  private NodeChangesSection() {}

  public static Table table(FaultTable table) {
    Table all =
        Table.of(
            "node-changes",
            "with %d open connections | Mainstay | kube-vip".formatted(OpenConnections.COUNT));
    for (Line line : LINES) {
      all =
          all.withRow(
              line.what(),
              cell(line, table, MeasuredSystem.MAINSTAY_BALANCED),
              cell(line, table, MeasuredSystem.KUBE_VIP_DEFAULT));
    }
    return all.measuredWith("bench-maintenance", table.machines());
  }

  private static String cell(Line line, FaultTable table, MeasuredSystem system) {
    List<String> figures =
        table.row(new RowKey(system, Scenario.NODE_CHANGES)).stream()
            .flatMap(row -> row.samples().stream())
            .map(run -> line.figure().apply(Objects.requireNonNull(run.nodeChanges())).toString())
            .toList();
    return figures.isEmpty() ? "not measured" : String.join(", ", figures);
  }

  private static String slowest(Cost cost) {
    return MaintenanceSection.seconds(Collections.max(cost.standbyMillis()));
  }

  private static String failures(Cost cost) {
    return cost.failed() + " of " + cost.writes();
  }
}
