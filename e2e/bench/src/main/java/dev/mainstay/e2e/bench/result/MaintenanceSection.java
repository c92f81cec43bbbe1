package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.fault.Scenario.DRAINED_RESTART;
import static dev.mainstay.e2e.bench.fault.Scenario.ETCD_STOP;
import static dev.mainstay.e2e.bench.fault.Scenario.REBOOT;
import static dev.mainstay.e2e.bench.fault.Scenario.THREE_DRAINS;
import static dev.mainstay.e2e.bench.fault.Scenario.UNSAFE_DRAIN;
import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/** The section about drains, reboots and upgrades in {@code docs/benchmarks.md}. Pure. */
public final class MaintenanceSection {
  static final String HEADING = "## Maintenance";

  private static final String METHOD =
      """
      Mainstay has the profile Balanced and the drain guard; the peers have their default settings. Six connections of
      client-go send 30 writes a second from a worker through the virtual IP. A write has 3 s, and is not repeated. With
      HAProxy, each API server begins with two of the connections.

      - Reboots and restarts take the nodes in turn; † marks a node that had the virtual IP. Writes count from the end of
        the drain until the node is uncordoned and everything works again.
      - Before each reboot, etcd's leadership is moved to the node. The node loses its power, which is harder on clients
        than an orderly shutdown. It stays off for 10 s, and up to a minute longer while a connection does not work.
      - A drain counts as waiting after four refusals. Nothing is uncordoned meanwhile.
      - The member that stops is killed. Its node has the virtual IP, but not etcd's leader.
      """;

  private record Line(String what, List<Scenario> scenarios, Function<FaultRun, String> figure) {}

  private static final List<Line> LINES =
      List.of(
          new Line(
              "three drains begin together: drains that end",
              List.of(THREE_DRAINS),
              run -> String.valueOf(drains(run).ended())),
          new Line(
              "one node is dead, and another is drained",
              List.of(UNSAFE_DRAIN),
              run -> outcome(drains(run))),
          new Line(
              "rolling reboot: writes that fail after the drain",
              List.of(REBOOT),
              MaintenanceSection::failures),
          new Line(
              "etcd and the API server restart, as in an upgrade: writes that fail after the drain",
              List.of(DRAINED_RESTART),
              MaintenanceSection::failures),
          new Line(
              "these drains: seconds",
              List.of(REBOOT, DRAINED_RESTART),
              run -> seconds(drains(run).millis())),
          new Line(
              "these drains: writes that fail",
              List.of(REBOOT, DRAINED_RESTART),
              run -> String.valueOf(drains(run).failed())),
          new Line(
              "an etcd member stops with no drain: seconds that a connection hangs",
              List.of(ETCD_STOP),
              run -> (run.over() ? "" : "over ") + seconds(run.outageMs())));

  static final Comparison COMPARISON =
      new Comparison(
          HEADING,
          MeasuredSystem.WITH_CLIENTS,
          LINES.stream().flatMap(line -> line.scenarios().stream()).toList(),
          key -> List.of(THREE_DRAINS, UNSAFE_DRAIN).contains(key.scenario()) ? 1 : 3);

  private MaintenanceSection() {}

  /**
   * Returns the page with this section in place of the former one, unless that would erase figures.
   */
  static String into(String page, FaultTable table) {
    String section =
        "%s\n\nEach cell lists all runs. Measured with `make bench-maintenance` on %s.\n\n%s\n%s"
            .formatted(HEADING, table.machines(), table(table), METHOD);
    return COMPARISON.replaces(page, table) ? BenchmarksPage.with(page, HEADING, section) : page;
  }

  /** Returns the table in Markdown. */
  public static String table(FaultTable table) {
    return """
        | on three nodes | Mainstay | kube-vip | kubeadm's documented files |
        |---|---|---|---|
        """
        + LINES.stream().map(line -> text(line, table)).collect(joining());
  }

  private static String text(Line line, FaultTable table) {
    return "| %s | %s | %s | %s |\n"
        .formatted(
            line.what(),
            cell(line, runs(line, table, MeasuredSystem.MAINSTAY_BALANCED)),
            cell(line, runs(line, table, MeasuredSystem.KUBE_VIP_DEFAULT)),
            cell(line, runs(line, table, MeasuredSystem.KUBEADM_DOCUMENT)));
  }

  private static List<FaultRun> runs(Line line, FaultTable table, MeasuredSystem system) {
    return line.scenarios().stream()
        .flatMap(scenario -> table.row(new RowKey(system, scenario)).stream())
        .flatMap(row -> row.samples().stream())
        .toList();
  }

  private static String cell(Line line, List<FaultRun> runs) {
    return runs.isEmpty()
        ? "not measured"
        : runs.stream().map(line.figure()).collect(joining(", "));
  }

  private static String outcome(Drains drains) {
    return drains.ended() > 0 ? "ends" : drains.warned() ? "waits" : "waits without an Event";
  }

  private static String failures(FaultRun run) {
    return "%d of %d%s"
        .formatted(run.failed(), run.requests(), drains(run).heldAddress() ? "†" : "");
  }

  private static Drains drains(FaultRun run) {
    return Objects.requireNonNull(run.drains());
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f", millis / 1000.0);
  }
}
