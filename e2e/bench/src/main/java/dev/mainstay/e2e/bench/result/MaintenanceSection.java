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

/** Makes the table of drains, reboots and upgrades. Pure. */
public final class MaintenanceSection {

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

  private MaintenanceSection() {}

  public static Table table(FaultTable table) {
    Table all =
        Table.of(
            "maintenance", "on three nodes | Mainstay | kube-vip | kubeadm's documented files");
    for (Line line : LINES) {
      all =
          all.withRow(
              line.what(),
              cell(line, runs(line, table, MeasuredSystem.MAINSTAY_BALANCED)),
              cell(line, runs(line, table, MeasuredSystem.KUBE_VIP_DEFAULT)),
              cell(line, runs(line, table, MeasuredSystem.KUBEADM_DOCUMENT)));
    }
    return all.measuredWith("bench-maintenance", table.machines());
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

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f", millis / 1000.0);
  }
}
