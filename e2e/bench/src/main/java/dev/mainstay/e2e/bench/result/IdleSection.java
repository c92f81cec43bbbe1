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
import java.util.regex.Pattern;

/** Writes the page's section about the CPU usage while idle. Pure. */
public final class IdleSection {
  static final String HEADING = "## Idle";
  private static final String ONE_ENDPOINT = MeasuredSystem.MAINSTAY_BALANCED.provider();

  /** Provider of the rows that were measured with a second ControlPlaneEndpoint. */
  public static final String TWO_ENDPOINTS = ONE_ENDPOINT + ", two endpoints";

  /** Provider of the rows that were measured while the EtcdTopology still existed. */
  public static final String BOTH_RESOURCES = ONE_ENDPOINT + " and EtcdTopology";

  private static final Pattern PROVIDERS = Pattern.compile(" after the installation: (.+)");

  private IdleSection() {}

  /** Whether the section can be written from this table without erasing a provider of the page. */
  static boolean replaces(String page, IdleTable table) {
    return !table.rows().isEmpty()
        && PROVIDERS
            .matcher(BenchmarksPage.section(page, HEADING))
            .results()
            .allMatch(line -> table.providers().containsAll(List.of(line.group(1).split("; "))));
  }

  public static String of(IdleTable table) {
    return HEADING
        + "\n\n"
        + """
        CPU usage while nothing happens, in per cent of one core: of containers by their cgroups, of the kubelet by its
        process. Mainstay had one `ControlPlaneEndpoint` with the profile Balanced, and no `EtcdTopology` unless the row says so.

        """
        + taken(table)
        + """

        The node with the virtual IP, and the average of the standby nodes. Each run is a new installation, and each figure
        the mean of the runs. Memory is the sum of the working sets of the provider's containers. **Busiest node** is the most
        CPU that these containers used on any node in any run.

        | provider | all its containers | kube-apiserver | etcd | kubelet | provider / kube-apiserver | all its containers, standby | memory | memory, standby | runs | busiest node |
        |---|---|---|---|---|---|---|---|---|---|---|
        """
        + String.join("", table.providers().stream().map(p -> line(p, table.only(p))).toList())
        + containers(table.only(BOTH_RESOURCES))
        + secondEndpoint(table.only(ONE_ENDPOINT), table.only(TWO_ENDPOINTS));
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
          "- Measured with `make bench-idle` on %s, for %d s, beginning %d s after the installation: %s\n"
              .formatted(
                  taken.machine().text(),
                  taken.measureSeconds(),
                  taken.settleSeconds(),
                  String.join("; ", providers)));
    }
    return text.toString();
  }

  private static String line(String provider, IdleTable table) {
    double own = table.cpu(HOLDER, IdleRow::own);
    double apiServer = table.cpu(HOLDER, named(API_SERVER));
    return "| %s | %s | %s | %s | %s | %s | %s | %d MiB | %d MiB | %d | %s |\n"
        .formatted(
            provider,
            number(own),
            number(apiServer),
            number(table.cpu(HOLDER, named(ETCD))),
            number(table.cpu(HOLDER, named(KUBELET))),
            number(own / apiServer),
            number(table.cpu(BACKUP, IdleRow::own)),
            table.memoryMiB(HOLDER),
            table.memoryMiB(BACKUP),
            table.runs(),
            number(table.highestCpu()));
  }

  private static String containers(IdleTable mainstay) {
    if (mainstay.rows().isEmpty()) {
      return "";
    }
    var text =
        new StringBuilder(
            """

            The containers of Mainstay with both resources. The working set is the largest of any node in any run:

            | container | node with the virtual IP | standby | working set |
            |---|---|---|---|
            """);
    for (String name :
        mainstay.rows().stream()
            .filter(IdleRow::own)
            .map(IdleRow::container)
            .distinct()
            .sorted()
            .toList()) {
      text.append(
          "| %s | %s | %s | %d MiB |\n"
              .formatted(
                  name,
                  number(mainstay.cpu(HOLDER, named(name))),
                  number(mainstay.cpu(BACKUP, named(name))),
                  mainstay.rows().stream()
                      .filter(named(name))
                      .mapToLong(IdleRow::workingSetMiB)
                      .max()
                      .orElseThrow()));
    }
    return text.toString();
  }

  private static String secondEndpoint(IdleTable one, IdleTable two) {
    if (one.rows().isEmpty() || two.rows().isEmpty()) {
      return "";
    }
    return """

        A second `ControlPlaneEndpoint` adds %s on the node that has both virtual IPs, and %s on each other node.
        """
        .formatted(
            percent(two.cpu(HOLDER, IdleRow::own) - one.cpu(HOLDER, IdleRow::own)),
            percent(two.cpu(BACKUP, IdleRow::own) - one.cpu(BACKUP, IdleRow::own)));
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
