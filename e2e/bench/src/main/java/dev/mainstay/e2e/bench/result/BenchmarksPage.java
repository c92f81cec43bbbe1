package dev.mainstay.e2e.bench.result;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the text of {@code docs/benchmarks.md} from the measured figures. Pure. */
public final class BenchmarksPage {
  private static final String HEAD =
      """
      # Benchmarks

      The `make bench-...` commands generate this page. Each system runs alone, on three kubeadm control-plane nodes with
      stacked etcd, in containers on one bridge. Of an even number of runs, the median is the lower middle one.

      """;

  /** Its times are copied from the output of end-to-end tests. */
  private static final String REPAIRS = "## Certificates and repairs";

  private BenchmarksPage() {}

  /**
   * Returns the new text of the page.
   *
   * @param before its former text; a section whose figures are missing is taken from there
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
                ClientsSection.COMPARISON.replaces(before, ipv4)
                    ? ClientsSection.of(ipv4)
                    : section(before, ClientsSection.HEADING),
                section(before, PreferLocalSection.HEADING),
                Ipv6Section.COMPARISON.replaces(before, ipv6)
                    ? Ipv6Section.of(ipv6)
                    : section(before, Ipv6Section.HEADING),
                section(before, MaintenanceSection.HEADING),
                table.rows().isEmpty()
                    ? section(before, FailoverSection.HEADING)
                    : new FailoverSection(before, table).text(),
                throughput
                    .map(ThroughputSection::of)
                    .orElseGet(() -> section(before, ThroughputSection.HEADING)),
                IdleSection.replaces(before, idle)
                    ? IdleSection.of(idle)
                    : section(before, IdleSection.HEADING),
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
}
