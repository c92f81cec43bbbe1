package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.result.ServiceResult.Churn;
import dev.mainstay.e2e.bench.result.ServiceResult.Growth;
import dev.mainstay.e2e.bench.result.ServiceResult.Idle;
import dev.mainstay.e2e.bench.result.ServiceResult.LargeCluster;
import dev.mainstay.e2e.bench.result.ServiceResult.Series;
import dev.mainstay.e2e.bench.result.ServiceResult.Sizes;
import dev.mainstay.e2e.bench.result.ServiceResult.Times;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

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
        only if the operator's leader has neither restarted nor changed.
      - The rows with a /24 or with 500 Nodes have pools of their own, in a dual-stack cluster whose nodes are also in a /16.
        The three pools run in the same minute, and each figure is the mean of a pool's pods.
      - Of the 500 Nodes, 495 have no machine and are not ready. The memory is measured as for the 5 000 Services.
      """;

  private ServicesSection() {}

  /** Returns the page with this section in place of the former one. */
  public static String into(String page, List<ServiceResult> results) {
    String machines =
        results.stream()
            .map(r -> r.machine().text())
            .distinct()
            .collect(Collectors.joining(" and on "));
    String rows =
        results.stream()
            .sorted(Comparator.comparing(ServiceResult::row))
            .map(
                r ->
                    "| %s | %s | %s | %s |\n"
                        .formatted(
                            r.row().what(),
                            r.row().provider().label(),
                            r.figures().text(),
                            goal(r, results)))
            .collect(Collectors.joining());
    String table =
        """
      %s

      Measured with `make bench-services` on %s.

      | what | provider | result | goal |
      |---|---|---|---|
      %s
      """
            .formatted(HEADING, machines, rows);
    return BenchmarksPage.with(page, HEADING, table + METHOD);
  }

  private static String goal(ServiceResult result, List<ServiceResult> all) {
    return switch (result.figures()) {
      case Times times -> goal(result.row(), times.spread(), all);
      case Churn churn -> verdict("none", churn.moves() + churn.apiMoves() + churn.failed() == 0);
      case Idle idle ->
          verdict("2 % on each node", idle.pods().stream().allMatch(pod -> pod.cpuPercent() <= 2));
      case Growth growth -> verdict("+10 MiB", growth.afterMiB() - growth.beforeMiB() <= 10);
      case Sizes sizes -> verdict("at most a tenth above the first", costAlike(sizes.pools()));
      case Series series ->
          verdict("each 5 s, no move", series.slowest() <= 5000 && series.otherMoves() == 0);
      case LargeCluster large -> verdict("below 110 MiB", large.leader().afterMiB() < 110);
    };
  }

  /** The tenth allows for the noise of one short measurement. */
  private static boolean costAlike(List<Sizes.Size> pools) {
    Sizes.Size first = pools.getFirst();
    return pools.stream()
        .allMatch(
            p ->
                p.cpuPercent() <= 1.1 * first.cpuPercent()
                    && p.memoryMiB() <= 1.1 * first.memoryMiB());
  }

  private static String goal(ServiceRow row, Spread times, List<ServiceResult> all) {
    return switch (row) {
      case POWER, NO_API -> verdict("p99 450 ms", times.p99() <= 450);
      case POWER_KUBE_VIP, POWER_METALLB -> tenTimes(times, ServiceRow.POWER, all);
      case NO_API_KUBE_VIP, NO_API_METALLB -> tenTimes(times, ServiceRow.NO_API, all);
      case CREATE_CLUSTER, CREATE_LOCAL -> verdict("p99 3 s", times.p99() <= 3000);
      case OTHER_CLASS, LARGE_OTHER_CLASS, LARGE_OWN_CLASS ->
          verdict("p99 5 s, no restart", times.p99() <= 5000);
      default -> "";
    };
  }

  private static String tenTimes(Spread peer, ServiceRow ours, List<ServiceResult> all) {
    for (ServiceResult result : all) {
      if (result.row() == ours && result.figures() instanceof Times times) {
        return verdict(
            "ten times Mainstay's median", peer.median() >= 10 * times.spread().median());
      }
    }
    return "";
  }

  private static String verdict(String goal, boolean met) {
    return goal + (met ? ": met" : ": **missed**");
  }
}
