package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the text of {@code docs/benchmarks.md} from the measured figures. Pure. */
public final class BenchmarksPage {
  private static final String HEAD =
      """
      # Benchmarks

      The `make bench-...` commands generate this page. Each system runs alone, on three kubeadm control-plane nodes with
      stacked etcd, in containers on one bridge. Of an even number of runs, the median is the lower middle one.

      """;

  private static final String FAILOVER = "## Failover";

  /** Its times are copied from the output of end-to-end tests. */
  private static final String REPAIRS = "## Certificates and repairs";

  private BenchmarksPage() {}

  /**
   * Returns the new text of the page.
   *
   * @param before its former text; a section without figures is taken from there
   * @param table the runs with new connections only
   * @param clients the runs with real clients
   */
  public static String of(
      String before,
      FaultTable table,
      Optional<Throughput> throughput,
      IdleTable idle,
      FaultTable clients) {
    FaultTable ipv4 = clients.withIpv6(false);
    FaultTable ipv6 = clients.withIpv6(true);
    List<String> sections =
        Stream.of(
                ipv4.rows().isEmpty()
                    ? section(before, ClientsSection.HEADING)
                    : ClientsSection.of(ipv4),
                ipv6.rows().isEmpty() ? section(before, Ipv6Section.HEADING) : Ipv6Section.of(ipv6),
                section(before, MaintenanceSection.HEADING),
                table.rows().isEmpty() ? section(before, FAILOVER) : failover(table),
                throughput
                    .map(ThroughputSection::of)
                    .orElseGet(() -> section(before, ThroughputSection.HEADING)),
                idle.rows().isEmpty() ? section(before, IdleSection.HEADING) : IdleSection.of(idle),
                section(before, BackupSection.HEADING),
                section(before, REPAIRS),
                section(before, ServicesSection.HEADING),
                section(before, LeasesSection.HEADING))
            .filter(section -> !section.isEmpty())
            .toList();
    return HEAD
        + (sections.isEmpty() ? "Nothing was measured yet.\n" : String.join("\n", sections));
  }

  /** Returns the page with this section in place of the former one, or else at its end. */
  static String with(String page, String heading, String section) {
    String old = section(page, heading);
    return old.isEmpty() ? page + "\n" + section : page.replace(old, section);
  }

  /** Returns the section with this heading, or an empty text. */
  static String section(String page, String heading) {
    int start = page.indexOf("\n" + heading + "\n") + 1;
    int next = page.indexOf("\n## ", start);
    return start == 0 ? "" : page.substring(start, next < 0 ? page.length() : next);
  }

  private static String failover(FaultTable table) {
    return FAILOVER
        + "\n\nHow long **new connections** fail after a fault, in milliseconds.\n"
        + "Measured with `make bench-failover` on "
        + table.machines()
        + ".\n\n"
        + figures(table)
        + "\n### Method\n\n"
        + Method.TEXT
        + "\n"
        + systems(table);
  }

  private static String systems(FaultTable table) {
    var text =
        new StringBuilder(
            """
            | provider | profile | configuration |
            |---|---|---|
            """);
    Set<String> lines = new LinkedHashSet<>();
    for (FaultTableRow row : table.rows()) {
      lines.add("| %s | %s | %s |\n".formatted(row.provider(), row.profile(), row.configuration()));
    }
    lines.forEach(text::append);
    return text.toString();
  }

  private static String figures(FaultTable table) {
    var text =
        new StringBuilder(
            """
            | scenario | provider | profile | runs | min | median | slowest | disturbed median | disturbed slowest | failed | in flight | requests | reported median |
            |---|---|---|---|---|---|---|---|---|---|---|---|---|
            """);
    for (Scenario scenario : Scenario.values()) {
      for (FaultTableRow row : rows(table, scenario)) {
        text.append(
            "| %s | %s | %s | %d | %d | %d | %d | %d | %d | %d | %d | %d | %s |\n"
                .formatted(
                    row.scenario(),
                    row.provider(),
                    row.profile(),
                    row.runs(),
                    row.minMs(),
                    row.medianMs(),
                    row.slowest(FaultRun::outageMs),
                    row.disturbedMedianMs(),
                    row.slowest(FaultRun::disturbedMs),
                    row.failedRequests(),
                    row.inHandRequests(),
                    row.requests(),
                    row.reportedMedianMs() == null ? "" : row.reportedMedianMs()));
      }
    }
    return text.append('\n').append(table.reports()).append(table.lateness()).toString();
  }

  private static List<FaultTableRow> rows(FaultTable table, Scenario scenario) {
    return table.rows().stream().filter(row -> row.scenario().equals(scenario.label())).toList();
  }
}
