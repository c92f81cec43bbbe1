package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.support.SharedCluster;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One cluster with the drain guard for the part "maintenance". Its worker runs kubectl and the
 * clients, so that any control-plane node may be switched off.
 */
final class GuardedCluster {
  private static final String NAME = "guarded";

  private static @Nullable Mainstay mainstay;

  private GuardedCluster() {}

  /**
   * Ends what an earlier test has left, and returns the cluster when all nodes are guarded and
   * safe.
   */
  static synchronized Mainstay idle() {
    Mainstay running = Objects.requireNonNullElseGet(mainstay, GuardedCluster::start);
    mainstay = null; // if the cluster does not recover, the next test gets a new one
    KubeadmCluster cluster = running.cluster();
    cluster.faults().mendAll();
    cluster.controlPlaneNodes().forEach(node -> Drain.uncordon(cluster, node));
    running.change("{\"paused\":false}");
    running.awaitSettled(3, 1, LONG);
    new DrainGuard(running).awaitIdle();
    mainstay = running;
    return running;
  }

  private static Mainstay start() {
    SharedCluster.remove();
    KubeadmCluster cluster = Mainstay.threeNodes(NAME).workers(1).start();
    Mainstay started = Mainstay.install(cluster);
    cluster.apply(started.endpointSample());
    new DrainGuard(started).create();
    return started;
  }

  static synchronized void remove() {
    mainstay = null;
    KubeadmCluster.remove(NAME);
  }
}
