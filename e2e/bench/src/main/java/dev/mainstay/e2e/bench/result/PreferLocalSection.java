package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Ending;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Makes the table of the algorithm PreferLocal. Pure. */
public final class PreferLocalSection {
  public static final int RUNS = 5;

  /** The fault in which the algorithm makes a difference. */
  public static final RowKey ROW =
      new RowKey(MeasuredSystem.MAINSTAY_PREFER_LOCAL, Scenario.OTHER_NODE_KILL);

  private static final List<ClientKind> KINDS =
      List.of(ClientKind.HOST_WATCH, ClientKind.QUIET_WATCH, ClientKind.NEW_CONNECTIONS);

  private PreferLocalSection() {}

  public static Table table(FaultTable table) {
    String kinds = KINDS.stream().map(ClientKind::text).collect(joining(" | "));
    return Table.of("prefer-local", kinds + " | watches that ended")
        .withRow(cells(table).toArray())
        .measuredWith("bench-clients ARGS=\"--preset prefer-local\"", table.machines());
  }

  private static List<String> cells(FaultTable table) {
    List<String> cells = new ArrayList<>();
    for (ClientKind kind : KINDS) {
      var figures = new ClientRow(ROW.scenario(), kind).figures(table, ROW.system(), false);
      cells.add(figures.map(Figures::text).orElse("not measured"));
    }
    int watches = Arrays.stream(Ending.values()).mapToInt(end -> watches(table, end)).sum();
    cells.add("%d of %d".formatted(watches - watches(table, Ending.NONE), watches));
    return cells;
  }

  private static int watches(FaultTable table, Ending ending) {
    return table.row(ROW).stream()
        .flatMap(row -> row.samples().stream())
        .map(FaultRun::clients)
        .filter(Objects::nonNull)
        .mapToInt(times -> times.endings().getOrDefault(ending, 0))
        .sum();
  }
}
