package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;

/** Switches the node off like a power failure, and on again. */
public record NodeKill(KubeadmCluster cluster) implements Fault {
  @Override
  public void strike(LabNode holder) {
    cluster.faults().killNode(holder);
  }

  @Override
  public void strike(LabNode holder, Runnable inPlace) {
    cluster.faults().killNode(holder, inPlace);
  }

  @Override
  public Duration untilReported() {
    return Duration.ofMinutes(1);
  }

  @Override
  public void repair(LabNode holder) {
    cluster.faults().startNode(holder);
    cluster.awaitReady(holder);
  }
}
