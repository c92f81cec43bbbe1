package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;

/** Something that happens to a node, usually the holder of the virtual IP, and how to repair it. */
public interface Fault {
  /** Causes the fault and returns when everything else happens by itself. */
  void strike(LabNode holder);

  /** Does the same, and calls {@code inPlace} as soon as clients can notice the fault. */
  default void strike(LabNode holder, Runnable inPlace) {
    strike(holder);
    inPlace.run();
  }

  /** How long to wait for the failover on the resource; zero if none is expected. */
  Duration untilReported();

  /** Repairs the node. When this returns, the cluster may still need time to recover. */
  void repair(LabNode holder);
}
