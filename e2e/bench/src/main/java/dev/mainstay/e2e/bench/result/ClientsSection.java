package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Ending;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Makes the tables of real clients. Pure. */
public final class ClientsSection {
  static final String NAME = "clients";

  /** Every third run also ends etcd's leader, so seven runs leave five in which it lives. */
  public static final int RUNS = 7;

  private ClientsSection() {}

  public static List<Table> tables(FaultTable table) {
    List<FaultRun> runs = table.rows().stream().flatMap(row -> row.samples().stream()).toList();
    String lateness =
        "In %d of %d runs the probe was late by more than %d ms."
            .formatted(
                runs.stream().filter(FaultRun::late).count(), runs.size(), FaultRun.LATE_MILLIS);
    return List.of(
        times(NAME, table, false)
            .measuredWith("bench-clients", table.machines())
            .withNotes(lateness),
        times("clients-leader-dies", table, true),
        systems(table));
  }

  private static Table times(String name, FaultTable table, boolean leaderDied) {
    String systems =
        MeasuredSystem.WITH_CLIENTS.stream().map(ClientsSection::name).collect(joining(" | "));
    Table times = Table.of(name, "fault | client | " + systems);
    Set<Scenario> named = EnumSet.noneOf(Scenario.class);
    for (ClientRow row : ClientRow.ALL) {
      List<String> cells =
          MeasuredSystem.WITH_CLIENTS.stream()
              .map(s -> row.figures(table, s, leaderDied).map(Figures::text).orElse(""))
              .toList();
      boolean matters = leaderDied || row.kind() != ClientKind.DIRECT_WRITER;
      if (matters && !cells.stream().allMatch(String::isEmpty)) {
        String fault = named.add(row.scenario()) ? fault(row.scenario()) : "";
        times =
            times.withRow(
                Stream.concat(Stream.of(fault, row.kind().text()), cells.stream()).toArray());
      }
    }
    return times;
  }

  private static Table systems(FaultTable table) {
    Table systems =
        Table.of(
            "clients-systems",
            "system | configuration | watches reset | ended by their own ping | closed | not ended");
    for (MeasuredSystem system : MeasuredSystem.WITH_CLIENTS) {
      List<FaultTableRow> rows =
          table.rows().stream().filter(r -> r.key().orElseThrow().system() == system).toList();
      if (!rows.isEmpty()) {
        systems =
            systems.withRow(
                name(system),
                rows.getFirst().configuration(),
                watches(rows, Ending.RESET),
                watches(rows, Ending.PING),
                watches(rows, Ending.CLOSED),
                watches(rows, Ending.NONE));
      }
    }
    return systems;
  }

  static int watches(List<FaultTableRow> rows, Ending ending) {
    return rows.stream()
        .flatMap(row -> row.samples().stream())
        .map(FaultRun::clients)
        .filter(Objects::nonNull)
        .mapToInt(times -> times.endings().getOrDefault(ending, 0))
        .sum();
  }

  static String name(MeasuredSystem system) {
    return switch (system) {
      case MAINSTAY_BALANCED -> "Mainstay";
      case MAINSTAY_PREFER_LOCAL -> "Mainstay with `PreferLocal`";
      case KUBE_VIP_DEFAULT -> "kube-vip's manifest";
      case KUBEADM_DOCUMENT -> "kubeadm's documented files";
      default -> system.label();
    };
  }

  static String fault(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL -> "holder loses its power";
      case SWITCHOVER -> "planned switchover";
      case OTHER_NODE_KILL -> "another control-plane node loses its power";
      case ETCD_STOP -> "an etcd member stops";
      default -> scenario.label();
    };
  }
}
