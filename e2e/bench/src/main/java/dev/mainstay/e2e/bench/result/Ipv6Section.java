package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.Optional;

/** Makes the table that compares IPv6 with IPv4. Pure. */
public final class Ipv6Section {
  private static final List<Line> LINES =
      List.of(
          new Line(Scenario.NODE_KILL, ClientKind.HOST_WATCH, ClientKind.SECOND_WATCH),
          new Line(Scenario.NODE_KILL, ClientKind.QUIET_WATCH, ClientKind.SECOND_QUIET_WATCH),
          new Line(
              Scenario.NODE_KILL, ClientKind.NEW_CONNECTIONS, ClientKind.SECOND_NEW_CONNECTIONS),
          new Line(Scenario.SWITCHOVER, ClientKind.HOST_WATCH, ClientKind.SECOND_WATCH));

  /** One kind of client, at the first virtual IP of a cluster and at the second. */
  private record Line(Scenario scenario, ClientKind first, ClientKind second) {}

  private Ipv6Section() {}

  public static Table table(FaultTable table) {
    Table times =
        Table.of("ipv6", "fault | client | dual stack: IPv4 | dual stack: IPv6 | IPv6 only");
    for (Line line : LINES) {
      var first = new ClientRow(line.scenario(), line.first());
      var second = new ClientRow(line.scenario(), line.second());
      Optional<Figures> ipv4 = first.figures(table, MeasuredSystem.MAINSTAY_DUAL_STACK, false);
      Optional<Figures> ipv6 = second.figures(table, MeasuredSystem.MAINSTAY_DUAL_STACK, false);
      Optional<Figures> only = first.figures(table, MeasuredSystem.MAINSTAY_IPV6, false);
      if (ipv6.isPresent() || only.isPresent()) {
        times =
            times.withRow(
                ClientsSection.fault(line.scenario()),
                line.first().text(),
                cell(ipv4),
                cell(ipv6),
                cell(only));
      }
    }
    return withDirectWrites(times, table).measuredWith("bench-clients", table.machines());
  }

  /** They use no virtual IP, so they show how much of a switchover's time is the machine's. */
  private static Table withDirectWrites(Table times, FaultTable table) {
    var row = new ClientRow(Scenario.SWITCHOVER, ClientKind.DIRECT_WRITER);
    Optional<Figures> dual = row.figures(table, MeasuredSystem.MAINSTAY_DUAL_STACK, false);
    Optional<Figures> only = row.figures(table, MeasuredSystem.MAINSTAY_IPV6, false);
    return dual.isEmpty() && only.isEmpty()
        ? times
        : times.withRow(
            ClientsSection.fault(Scenario.SWITCHOVER),
            "longest pause of the direct writes",
            cell(dual),
            "",
            cell(only));
  }

  private static String cell(Optional<Figures> figures) {
    return figures.map(Figures::text).orElse("not measured");
  }
}
