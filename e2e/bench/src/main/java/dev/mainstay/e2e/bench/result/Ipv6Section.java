package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.Optional;

/** Writes the page's section that compares IPv6 with IPv4. Pure. */
public final class Ipv6Section {
  static final String HEADING = "## IPv6";

  private static final List<Line> LINES =
      List.of(
          new Line(Scenario.NODE_KILL, ClientKind.HOST_WATCH, ClientKind.SECOND_WATCH),
          new Line(Scenario.NODE_KILL, ClientKind.QUIET_WATCH, ClientKind.SECOND_QUIET_WATCH),
          new Line(
              Scenario.NODE_KILL, ClientKind.NEW_CONNECTIONS, ClientKind.SECOND_NEW_CONNECTIONS),
          new Line(Scenario.SWITCHOVER, ClientKind.HOST_WATCH, ClientKind.SECOND_WATCH));

  static final Comparison COMPARISON =
      new Comparison(
          HEADING,
          List.of(MeasuredSystem.MAINSTAY_DUAL_STACK, MeasuredSystem.MAINSTAY_IPV6),
          LINES.stream().map(Line::scenario).toList(),
          _ -> 5);

  private static final String METHOD =
      """
      In the dual-stack cluster one node holds both virtual IPs, so the clients of both families see the same faults. They
      run on the worker's host, and etcd's leader survives. The rest is as for [real clients](#real-clients), with the
      profile Balanced. The direct writes use no virtual IP. The watches follow them, so a watch's time includes
      their pauses.
      """;

  /** One kind of client, at the first virtual IP of a cluster and at the second. */
  private record Line(Scenario scenario, ClientKind first, ClientKind second) {}

  private Ipv6Section() {}

  static String of(FaultTable table) {
    return HEADING
        + "\n\nMeasured with `make bench-clients` on "
        + table.machines()
        + ".\n\n"
        + table(table)
        + "\n"
        + METHOD;
  }

  /** Returns the figures, also for the console. */
  public static String table(FaultTable table) {
    var text =
        new StringBuilder(
            """
        Each cell has the median and the slowest run in seconds, and in brackets the number of runs.

        | fault | client | dual stack: IPv4 | dual stack: IPv6 | IPv6 only |
        |---|---|---|---|---|
        """);
    for (Line line : LINES) {
      var first = new ClientRow(line.scenario(), line.first());
      var second = new ClientRow(line.scenario(), line.second());
      Optional<Figures> ipv4 = first.figures(table, MeasuredSystem.MAINSTAY_DUAL_STACK, false);
      Optional<Figures> ipv6 = second.figures(table, MeasuredSystem.MAINSTAY_DUAL_STACK, false);
      Optional<Figures> only = first.figures(table, MeasuredSystem.MAINSTAY_IPV6, false);
      if (ipv6.isPresent() || only.isPresent()) {
        text.append(
            "| %s | %s | %s | %s | %s |\n"
                .formatted(
                    ClientsSection.fault(line.scenario()),
                    line.first().text(),
                    cell(ipv4),
                    cell(ipv6),
                    cell(only)));
      }
    }
    return text + directWrites(table);
  }

  /** They use no virtual IP, so they show how much of a switchover's time is the machine's. */
  private static String directWrites(FaultTable table) {
    var row = new ClientRow(Scenario.SWITCHOVER, ClientKind.DIRECT_WRITER);
    Optional<Figures> dual = row.figures(table, MeasuredSystem.MAINSTAY_DUAL_STACK, false);
    Optional<Figures> only = row.figures(table, MeasuredSystem.MAINSTAY_IPV6, false);
    return dual.isEmpty() && only.isEmpty()
        ? ""
        : "| %s | longest pause of the direct writes | %s | | %s |\n"
            .formatted(ClientsSection.fault(Scenario.SWITCHOVER), cell(dual), cell(only));
  }

  private static String cell(Optional<Figures> figures) {
    return figures.map(Figures::text).orElse("not measured");
  }
}
