package dev.mainstay.e2e.bench.result;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section about Services in {@code docs/benchmarks.md}. Pure. */
public final class ServicesSection {
  static final String HEADING = "## Services";

  private static final String METHOD =
      """
      The cluster also has two workers, each with one pod of the Service. The pool has 64 addresses, all five nodes and the
      profile Balanced. The peers have the default settings of their own manifests: kube-vip with ARP and a Lease for each
      Service, MetalLB on layer 2.

      - A probe outside the cluster opens a new connection every 20 ms, with a timeout of 1 s. The worker with the address
        loses its power. With Local, a run's time is its longest outage. With Cluster, it ends with the last failed request.
      - **No API**: all API servers are frozen two seconds before the fault, and until the run has ended.
      - A new Service selects pods that are ready. Its time starts before the request that creates it.
      - **Under load**, probes ask two other Services and the API's address, with a timeout of 5 s. Moves are read from the
        nodes' kernels.
      - **Idle** is the pool's pod on each node for a minute, without kube-proxy: its share of one core, and its working set.
      - The 5 000 Services are headless and have no selector. The memory is the highest working set of the operator's leader
        in the half minute before and after them.
      - A large Service has 250 kB in the annotation that asks for an address. A row "beside" other Services has a result
        only if the operator's leader has neither restarted nor changed. Its first run begins as soon as the other Services
        exist, while the operator is still receiving them.
      - The rows with a /24 or with 500 Nodes have pools of their own, in a dual-stack cluster whose nodes are also in a /16.
        The three pools run in the same minute, and each figure is the mean of a pool's pods.
      - Of the 500 Nodes, 495 have no machine and are not ready. The memory is measured as for the 5 000 Services.
      """;

  private ServicesSection() {}

  /** Returns the page with this section in place of the former one, whose other rows stay. */
  public static String into(String page, List<ServiceResult> results) {
    String machines =
        results.stream()
            .map(r -> r.machine().text())
            .distinct()
            .collect(Collectors.joining(" and on "));
    var former = new FormerSection(page, HEADING, machines);
    String rows =
        Stream.of(ServiceRow.values())
            .map(row -> line(row, results, former))
            .collect(Collectors.joining());
    String table =
        """
      %s

      Measured with `make bench-services` on %s.

      | what | provider | result |
      |---|---|---|
      %s
      """
            .formatted(HEADING, machines, rows);
    return BenchmarksPage.with(page, HEADING, table + METHOD);
  }

  private static String line(ServiceRow row, List<ServiceResult> results, FormerSection former) {
    String beginning = "| %s | %s | ".formatted(row.what(), row.provider().label());
    return results.stream()
        .filter(result -> result.row() == row)
        .map(result -> beginning + result.figures().text() + " |\n")
        .findFirst()
        .orElseGet(() -> former.lines(beginning));
  }
}
