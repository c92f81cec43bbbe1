package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.IdleRow.API_SERVER;
import static dev.mainstay.e2e.bench.result.IdleRow.BACKUP;
import static dev.mainstay.e2e.bench.result.IdleRow.ETCD;
import static dev.mainstay.e2e.bench.result.IdleRow.HOLDER;
import static dev.mainstay.e2e.bench.result.IdleRow.KUBELET;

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
        providers(table).withNotes(taken(table)),
        containers(table.only(BOTH_RESOURCES)),
        secondEndpoint(table.only(ONE_ENDPOINT), table.only(TWO_ENDPOINTS)));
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
            "provider | all its containers | kube-apiserver | etcd | kubelet"
                + " | provider / kube-apiserver | all its containers, standby | memory"
                + " | memory, standby | runs | busiest node");
    for (String provider : all.providers()) {
      IdleTable table = all.only(provider);
      double own = table.cpu(HOLDER, IdleRow::own);
      double apiServer = table.cpu(HOLDER, named(API_SERVER));
      providers =
          providers.withRow(
              provider,
              number(own),
              number(apiServer),
              number(table.cpu(HOLDER, named(ETCD))),
              number(table.cpu(HOLDER, named(KUBELET))),
              number(own / apiServer),
              number(table.cpu(BACKUP, IdleRow::own)),
              table.memoryMiB(HOLDER) + " MiB",
              table.memoryMiB(BACKUP) + " MiB",
              table.runs(),
              number(table.highestCpu()));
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

  private static Table secondEndpoint(IdleTable one, IdleTable two) {
    Table table = Table.of("idle-second-endpoint", "node with both virtual IPs | each other node");
    return one.rows().isEmpty() || two.rows().isEmpty()
        ? table
        : table.withRow(
            percent(two.cpu(HOLDER, IdleRow::own) - one.cpu(HOLDER, IdleRow::own)),
            percent(two.cpu(BACKUP, IdleRow::own) - one.cpu(BACKUP, IdleRow::own)));
  }

  private static Predicate<IdleRow> named(String container) {
    return row -> row.container().equals(container);
  }

  static String percent(double value) {
    return number(value) + " %";
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
