package dev.mainstay.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One three-node cluster with Mainstay for all scenarios, because its start takes longer than most
 * of them. Each scenario first waits until the cluster is healthy.
 */
public final class SharedCluster {
  public static final Duration LONG = Duration.ofMinutes(5);
  private static final String NAME = "e2e";
  private static @Nullable Mainstay mainstay;

  private SharedCluster() {}

  /**
   * Returns the cluster when three nodes can hold the address, three API servers answer, etcd may
   * lose one member, and the status names the one node that has the address. If that takes too
   * long, this scenario fails, and the next one gets a new cluster.
   */
  public static synchronized Mainstay settled() {
    Mainstay running = mainstay;
    if (running == null) {
      running = Mainstay.start(Mainstay.threeNodes(NAME).readyForIpv6());
      new BackupGuide(running).awaitIdle(); // the first backups would take a scenario's CPU
      mainstay = running;
    }
    try {
      running.awaitSettled(3, 1, LONG);
      awaitTrueHolder(running);
    } catch (LabException e) {
      mainstay = null;
      throw e;
    }
    return running;
  }

  /**
   * After a restart of the operator, or the end of a partition, a ready status may still name the
   * former holder.
   */
  public static void awaitTrueHolder(Mainstay running) {
    var _ =
        running.awaitEndpoint(
            "the status names the nodes whose kernels have the addresses",
            LONG,
            endpoint -> endpoint.getSpec().routed() || kernelsAgree(running.cluster(), endpoint));
  }

  private static boolean kernelsAgree(KubeadmCluster cluster, ControlPlaneEndpoint endpoint) {
    var addresses = endpoint.getStatus().virtualIPs();
    return addresses != null
        && addresses.stream()
            .allMatch(
                vip ->
                    cluster
                        .kernelHolders(vip.address(), cluster.controlPlaneNodes())
                        .equals(Stream.ofNullable(vip.holder()).toList()));
  }

  /**
   * Removes the cluster before a test makes a larger one of its own, because a small machine cannot
   * run both. The next scenario gets a new one.
   */
  public static synchronized void remove() {
    if (mainstay != null) {
      mainstay = null;
      KubeadmCluster.remove(NAME);
    }
  }

  /**
   * Changes back to the image of the chart, because a new node does not have the other image name.
   */
  public static void imageBack() {
    Mainstay running = settled();
    running.change("{\"haproxyKeepalived\":{\"images\":null}}");
    Waiting.until(
        "the image is the chart's again",
        LONG.plus(LONG),
        Duration.ofSeconds(1),
        running::rolledOut);
  }

  /** Waits until etcd may lose one member again, and asserts that all three members take part. */
  public static void awaitAllMembers(Mainstay mainstay) {
    mainstay.awaitTolerance(1, LONG);
    assertThat(mainstay.etcd().at("/status/quorum/participating").asInt()).isEqualTo(3);
  }
}
