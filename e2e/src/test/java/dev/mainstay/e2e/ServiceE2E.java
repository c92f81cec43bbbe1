package dev.mainstay.e2e;

import static dev.mainstay.e2e.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The first example of {@code docs/services.md} works, and survives the loss of its node. */
@RequiresDocker
class ServiceE2E {
  private static final String POOL = "lan";
  private static final String WEB = "web";
  private static final int SSH = 22;
  private static final int KUBELET = 10250;
  private static final Duration LOOK = Duration.ofMillis(500);

  private final Mainstay mainstay = SharedCluster.settled();
  private final KubeadmCluster cluster = mainstay.cluster();
  private final Pools pools = new Pools(cluster);
  private final Services services = new Services(cluster);
  private final WebPods pods = new WebPods(cluster);

  /** The feature stays on, because turning it off would replace the operator's pods again. */
  @AfterEach
  void removeEverything() {
    cluster.faults().mendAll();
    cluster.nodes().forEach(cluster::awaitReady);
    services.delete(WEB);
    pods.delete();
    pools.delete(POOL);
    pools.awaitGone(POOL);
  }

  @Test
  void serviceSurvivesTheLossOfItsNode() {
    // Given
    var _ = Pools.enable(mainstay);
    var _ = pools.applyFromGuide("A pool and a Service");
    String address = services.awaitAddress(WEB);
    // The leader keeps its power, so the status does not wait for an election.
    List<LabNode> withPod = cluster.others(mainstay.replicas().leader());
    pods.startOn(withPod);
    pools.awaitReady(POOL, 3);
    LabNode holder = pools.awaitHolderWithBackup(POOL, address);
    LabNode backup = withPod.get(1 - withPod.indexOf(holder));
    var web = new ServiceProbe(address, 80);
    assertThat(web.awaitAnswer()).isEqualTo(holder.name());
    assertOnlyTheServiceAnswers(address, holder);

    try (OutageProbe probe = web.outages().calmLimit(Duration.ofSeconds(5)).start()) {
      // When
      cluster.faults().killNode(holder);

      // Then
      assertThat(probe.awaitQuiet(Duration.ofSeconds(3), LONG)).as("served again").isTrue();
      System.out.println("the holder of a Service lost its power: " + probe.stop().summary());
    }
    assertThat(web.awaitAnswer()).isEqualTo(backup.name());
    assertThat(cluster.kernelHolders(address, cluster.others(holder)))
        .containsExactly(backup.name());
    pools.awaitHolder(POOL, address, backup);
    services.awaitEvent(WEB, "Failover", backup.name());

    // When
    cluster.faults().startNode(holder);
    cluster.awaitReady(holder);

    // Then
    pools.awaitReady(POOL, 3);
    assertThat(pools.awaitHolderWithBackup(POOL, address)).isEqualTo(backup);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).containsExactly(backup.name());

    // When
    services.delete(WEB);
    pools.delete(POOL);

    // Then
    pools.awaitGone(POOL);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).isEmpty();
    assertThat(cluster.nodes()).map(pools::portFilters).containsOnly("");
  }

  private void assertOnlyTheServiceAnswers(String address, LabNode holder) {
    // The lab's nodes have no SSH server.
    String listen =
        "setsid timeout 120 socat TCP4-LISTEN:%d,fork,reuseaddr /dev/null >/dev/null 2>&1 </dev/null &"
            .formatted(SSH);
    cluster.exec(holder, "sh", "-c", listen).orThrow("socat");
    int nodePort = services.get(WEB).at("/spec/ports/0/nodePort").asInt();
    for (int port : List.of(SSH, KUBELET, Mainstay.PORT, nodePort)) {
      Waiting.until(
          holder.name() + " answers on port " + port + " of its own address",
          Duration.ofSeconds(30),
          LOOK,
          new ServiceProbe(holder.address(), port)::connects);
      assertThat(new ServiceProbe(address, port).connects())
          .as("port %d of %s", port, address)
          .isFalse();
    }
    assertThat(pools.portFilters(holder)).contains(address);
  }
}
