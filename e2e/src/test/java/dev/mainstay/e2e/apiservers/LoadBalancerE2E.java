package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes on the holder fail or are replaced under up to 200 new connections per second. */
@RequiresDocker
public class LoadBalancerE2E {
  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode holder;

  @BeforeEach
  void whole() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    holder = mainstay.holder();
  }

  @Test
  void killedApiServerLosesOnlyOpenRequests() {
    assertOnlyOpenRequestsFail(
        mainstay,
        holder,
        "API server killed on the holder",
        () -> cluster.faults().killProcess(holder, "^kube-apiserver", "KILL"));
  }

  /** {@code StoryE2E} kills the first one. */
  @Test
  void killedSecondHaproxyLosesOnlyOpenRequests() {
    assertKilledHaproxyLosesOnlyOpenRequests(mainstay, "9442");
  }

  public static void assertKilledHaproxyLosesOnlyOpenRequests(
      Mainstay mainstay, String healthPort) {
    KubeadmCluster cluster = mainstay.cluster();
    LabNode holder = mainstay.holder();
    assertOnlyOpenRequestsFail(
        mainstay,
        holder,
        "HAProxy " + healthPort + " killed on the holder",
        () ->
            cluster
                .faults()
                .signal(
                    holder,
                    cluster
                        .faults()
                        .processes(holder, "^haproxy", "MAINSTAY_HEALTH_PORT", healthPort),
                    "KILL"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lb-a", "lb-b"})
  void aReplacedHaproxyPodCostsNothing(String component) {
    // When
    OutageReport seen = replace(component);
    System.out.println("pod " + component + " of the holder replaced: " + seen.summary());

    // Then
    assertThat(seen.failed()).as(seen.summary()).isZero();
    assertThat(mainstay.holder().name()).isEqualTo(holder.name());
  }

  private OutageReport replace(String component) {
    String before = pod(component);
    try (OutageProbe probe = probe(mainstay)) {
      cluster
          .kubectl("delete", "pod", "-n", Mainstay.NAMESPACE, "--wait=false", before)
          .orThrow("delete pod");
      Waiting.until(
          component + " of the holder is replaced",
          LONG,
          Duration.ofSeconds(5), // rarely, because kubectl needs the CPU that the load needs
          () -> !pod(component).isEmpty() && !pod(component).equals(before));
      probe.awaitQuiet(Duration.ofSeconds(2), LONG);
      return probe.stop();
    }
  }

  /** Returns the name of the holder's ready pod, or "" if there is not exactly one. */
  private String pod(String component) {
    List<String> found =
        new Pods(cluster, component, holder)
            .get(
                "{range .items[?(@.status.containerStatuses[0].ready==true)]}"
                    + "{.metadata.name}{\"\\n\"}{end}")
            .lines()
            .toList();
    return found.size() == 1 ? found.getFirst() : "";
  }

  /**
   * Asserts that only requests fail which started before the fault or up to 100 ms after it, until
   * the kernel has closed the port. A busy machine delays that as much as it delays the probe. The
   * address must stay on the holder.
   */
  private static void assertOnlyOpenRequestsFail(
      Mainstay mainstay, LabNode holder, String what, Runnable fault) {
    Instant struck;
    OutageReport seen;

    // When
    try (OutageProbe probe = probe(mainstay)) {
      fault.run();
      struck = Instant.now(); // the fault is certainly in place now
      probe.awaitQuiet(Duration.ofSeconds(4), LONG);
      seen = probe.stop();
    }
    System.out.println(what + ": " + seen.summary());

    // Then
    Instant closed = struck.plusMillis(100 + seen.maxLatenessMillis());
    assertThat(seen.failures()).as(seen.summary()).noneMatch(a -> a.start().isAfter(closed));
    assertThat(mainstay.kernelHolders(mainstay.cluster().nodes())).containsExactly(holder.name());
  }

  /**
   * The time-out is five seconds, because a busy machine may need them. The address does not move,
   * so there are no lost SYNs that a shorter time-out would have to show.
   */
  private static OutageProbe probe(Mainstay mainstay) {
    return OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT)
        .every(Duration.ofMillis(5))
        .asLoad()
        .start();
  }
}
