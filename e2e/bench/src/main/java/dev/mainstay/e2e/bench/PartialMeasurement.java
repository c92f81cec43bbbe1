package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.PartialFault;
import java.time.Duration;
import java.time.Instant;

/** Measures how long reads fail while one node half works, and repairs it. */
record PartialMeasurement(Installation installation, KubeadmCluster cluster) {
  private static final Duration STEADY = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofSeconds(60);

  FaultRun take(Scenario scenario) {
    Instant began = Instant.now();
    PartialFault fault = scenario.partial().orElseThrow();
    LabNode victim = installation.victim(fault, cluster);
    PartialFault.prepare(cluster, victim);
    Instant struck;
    boolean steady;
    OutageReport seen;
    try (OutageProbe probe =
        OutageProbe.to(installation.address(), installation.port())
            .readingAs(cluster.adminTls())
            .every(Duration.ofMillis(200))
            .timeout(scenario.timeout())
            .calmLimit(Duration.ofSeconds(5))
            .start()) {
      struck = Instant.now();
      fault.begin(cluster, victim);
      steady = probe.awaitQuiet(STEADY, LONGEST);
      seen = probe.stop();
    } finally {
      PartialFault.repair(cluster, victim);
    }
    installation.endDemotions();
    installation.awaitWhole(Duration.ofMinutes(5));
    return FaultRun.untilSteady(struck, seen, steady, Duration.between(began, Instant.now()));
  }
}
