package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Ending;
import java.util.Arrays;
import java.util.List;

/** Writes the page's section about the algorithm PreferLocal. Pure. */
public final class PreferLocalSection {
  static final String HEADING = "## PreferLocal";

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

  /** Returns the page with this section, or unchanged if a row lacks runs. */
  static String into(String page, FaultTable table) {
    if (!ROWS.stream().allMatch(key -> table.row(key).filter(r -> r.runs() >= RUNS).isPresent())) {
      return page;
    }
    String section =
        """
        %s

        Measured with `make bench-clients ARGS="--preset prefer-local"` on %s.

        %s
        Five watches run on the worker's host, and etcd's leader survives. The rest is as for [real clients](#real-clients).
        """
            .formatted(HEADING, table.machines(), table(table));
    return BenchmarksPage.with(page, HEADING, section);
  }

  /** Returns the figures, also for the console. */
  public static String table(FaultTable table) {
    return """
        Each time has the median and the slowest run in seconds, and in brackets the number of runs.

        | fault | system | %s | watches that ended |
        |---|---|---|---|---|---|
        """
            .formatted(KINDS.stream().map(ClientKind::text).collect(joining(" | ")))
        + ROWS.stream().map(key -> line(key, table)).collect(joining());
  }

  private static String line(RowKey key, FaultTable table) {
    List<FaultTableRow> row = table.row(key).stream().toList();
    int watches =
        Arrays.stream(Ending.values()).mapToInt(end -> ClientsSection.watches(row, end)).sum();
    return "| %s | %s | %s | %d of %d |\n"
        .formatted(
            ClientsSection.fault(key.scenario()),
            ClientsSection.name(key.system()),
            KINDS.stream()
                .map(
                    kind -> new ClientRow(key.scenario(), kind).figures(table, key.system(), false))
                .map(figures -> figures.map(Figures::text).orElse("not measured"))
                .collect(joining(" | ")),
            watches - ClientsSection.watches(row, Ending.NONE),
            watches);
  }
}
