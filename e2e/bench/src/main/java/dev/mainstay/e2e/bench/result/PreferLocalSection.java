package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Ending;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Makes the table of the algorithm PreferLocal. Pure. */
public final class PreferLocalSection {
  public static final int RUNS = 5;

  /** For each fault, PreferLocal stands beside the system that is otherwise fastest. */
  public static final List<RowKey> ROWS =
      List.of(
          new RowKey(MeasuredSystem.MAINSTAY_PREFER_LOCAL, Scenario.OTHER_NODE_KILL),
          new RowKey(MeasuredSystem.KUBE_VIP_DEFAULT, Scenario.OTHER_NODE_KILL),
          new RowKey(MeasuredSystem.MAINSTAY_PREFER_LOCAL, Scenario.NODE_KILL),
          new RowKey(MeasuredSystem.MAINSTAY_BALANCED, Scenario.NODE_KILL));

  private static final List<ClientKind> KINDS =
      List.of(ClientKind.HOST_WATCH, ClientKind.QUIET_WATCH, ClientKind.NEW_CONNECTIONS);

  private PreferLocalSection() {}

  public static Table table(FaultTable table) {
    String kinds = KINDS.stream().map(ClientKind::text).collect(joining(" | "));
    Table times = Table.of("prefer-local", "fault | system | " + kinds + " | watches that ended");
    for (RowKey key : ROWS) {
      times = times.withRow(cells(key, table).toArray());
    }
    return times.measuredWith("bench-clients ARGS=\"--preset prefer-local\"", table.machines());
  }

  private static List<String> cells(RowKey key, FaultTable table) {
    List<String> cells = new ArrayList<>();
    cells.add(ClientsSection.fault(key.scenario()));
    cells.add(ClientsSection.name(key.system()));
    for (ClientKind kind : KINDS) {
      var figures = new ClientRow(key.scenario(), kind).figures(table, key.system(), false);
      cells.add(figures.map(Figures::text).orElse("not measured"));
    }
    List<FaultTableRow> row = table.row(key).stream().toList();
    int watches =
        Arrays.stream(Ending.values()).mapToInt(end -> ClientsSection.watches(row, end)).sum();
    cells.add("%d of %d".formatted(watches - ClientsSection.watches(row, Ending.NONE), watches));
    return cells;
  }
}
