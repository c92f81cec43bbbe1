package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.IdleRow.API_SERVER;
import static dev.mainstay.e2e.bench.result.IdleRow.BACKUP;
import static dev.mainstay.e2e.bench.result.IdleRow.HOLDER;

import dev.mainstay.e2e.bench.result.IdleRow.Taken;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Makes the tables of CPU and memory while idle. Pure. */
public final class IdleSection {
  private static final String ONE_ENDPOINT = MeasuredSystem.MAINSTAY_BALANCED.provider();

  /** Provider of the rows that were measured with a second ControlPlaneEndpoint. */
  public static final String TWO_ENDPOINTS = ONE_ENDPOINT + ", two endpoints";

  /** Provider of the rows that were measured while the EtcdTopology still existed. */
  public static final String BOTH_RESOURCES = ONE_ENDPOINT + " and EtcdTopology";

  private IdleSection() {}

  public static List<Table> tables(IdleTable table) {
    return List.of(
        providers(table).withNotes(taken(table)), containers(table.only(BOTH_RESOURCES)));
  }

  /** Returns one line for the console. */
  public static String summary(String provider, IdleTable table) {
    IdleTable own = table.only(provider);
    return "%s: %s of a core on the node with the virtual IP; its kube-apiserver %s"
        .formatted(
            provider,
            percent(own.cpu(HOLDER, IdleRow::own)),
            percent(own.cpu(HOLDER, named(API_SERVER))));
  }

  private static String taken(IdleTable table) {
    var text = new StringBuilder();
    for (Taken taken : table.rows().stream().map(IdleRow::taken).distinct().toList()) {
      List<String> providers =
          table.rows().stream()
              .filter(row -> row.taken().equals(taken))
              .map(IdleRow::provider)
              .distinct()
              .toList();
      text.append(
          "Measured with `make bench-idle` on %s, for %d s, beginning %d s after the installation: %s.\n"
              .formatted(
                  taken.machine().text(),
                  taken.measureSeconds(),
                  taken.settleSeconds(),
                  String.join("; ", providers)));
    }
    return text.toString();
  }

  private static Table providers(IdleTable all) {
    Table providers =
        Table.of(
            "idle",
            "provider | CPU, holder | CPU, standby | CPU, busiest node | memory, holder | memory, standby | runs");
    for (String provider : all.providers()) {
      IdleTable table = all.only(provider);
      providers =
          providers.withRow(
              provider,
              number(table.cpu(HOLDER, IdleRow::own)),
              number(table.cpu(BACKUP, IdleRow::own)),
              number(table.highestCpu()),
              table.memoryMiB(HOLDER) + " MiB",
              table.memoryMiB(BACKUP) + " MiB",
              table.runs());
    }
    return providers;
  }

  private static Table containers(IdleTable mainstay) {
    Table table =
        Table.of("idle-containers", "container | node with the virtual IP | standby | working set");
    List<IdleRow> own = mainstay.rows().stream().filter(IdleRow::own).toList();
    for (String name : own.stream().map(IdleRow::container).distinct().sorted().toList()) {
      long memory =
          own.stream().filter(named(name)).mapToLong(IdleRow::workingSetMiB).max().orElseThrow();
      table =
          table.withRow(
              name,
              number(mainstay.cpu(HOLDER, named(name))),
              number(mainstay.cpu(BACKUP, named(name))),
              memory + " MiB");
    }
    return table;
  }

  private static Predicate<IdleRow> named(String container) {
    return row -> row.container().equals(container);
  }

  private static String percent(double value) {
    return number(value) + " %";
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
