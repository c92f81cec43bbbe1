package dev.mainstay.e2e.bench.result;

import java.util.List;
import java.util.Locale;

/** The section of {@code docs/benchmarks.md} about leader election, from milliseconds. Pure. */
public record LeasesSection(
    Machine machine, List<Long> noFault, List<Long> scheduler, List<Long> controllerManager) {
  static final String HEADING = "## Scheduler and controller manager";

  /** Returns the page with this section in place of the former one. */
  public String into(String page) {
    String text =
        """
        %s

        Mainstay does not speed up their leader election. Measured with `make bench-leases` on %s.

        | the node that loses its power | runs | median | slowest |
        |---|---|---|---|
        | none | %s |
        | has the scheduler's Lease | %s |
        | has the controller manager's Lease | %s |

        Right after the fault, `kubectl scale` on a surviving node adds a pod to a Deployment. The time ends when that pod
        has a node. Both Leases have the default duration of 15 s, and one node may hold both. etcd's leader survives.
        """
            .formatted(
                HEADING,
                machine.text(),
                cells(noFault),
                cells(scheduler),
                cells(controllerManager));
    return BenchmarksPage.with(page, HEADING, text);
  }

  private static String cells(List<Long> millis) {
    Spread spread = Spread.of(millis);
    return String.format(
        Locale.ROOT,
        "%d | %.1f s | %.1f s",
        millis.size(),
        spread.median() / 1000.0,
        spread.slowest() / 1000.0);
  }
}
