package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NeighbourWatch;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Measures one run: start the probe, cause the fault, wait for the recovery, repair the cluster.
 */
record Measurement(Installation installation) {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration OUTAGE_LIMIT = Duration.ofMinutes(2);

  /** A dead node stays down during the run, so no timer of a system fails requests later. */
  private static final Duration QUIET_AFTER_NODE_KILL = Duration.ofSeconds(3);

  FaultRun take(Scenario scenario, Fault fault) {
    long began = System.nanoTime();
    LabNode holder = installation.holder();
    long known = installation.failovers();
    Instant struck;
    OutageReport seen;
    List<Instant> moves;
    try (NeighbourWatch neighbour = NeighbourWatch.start(installation.address());
        OutageProbe probe =
            OutageProbe.to(installation.address(), installation.port())
                .timeout(scenario.timeout())
                .start()) {
      struck = Instant.now();
      fault.strike(holder);
      // We wait before any kubectl call, because kubectl needs a whole core for a second.
      probe.awaitQuiet(
          scenario == Scenario.NODE_KILL ? QUIET_AFTER_NODE_KILL : installation.quiet(),
          OUTAGE_LIMIT);
      seen = probe.stop();
      moves = neighbour.stop();
    }
    Long reported = installation.reportedMillis(known, struck, fault.untilReported());
    fault.repair(holder);
    Waiting.sleep(installation.statusAge());
    installation.awaitWhole(LIMIT);
    return FaultRun.of(struck, seen, moves, reported, Duration.ofNanos(System.nanoTime() - began));
  }
}
