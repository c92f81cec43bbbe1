package dev.mainstay.e2e.kubevip;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * kube-vip keeps its Lease, with the default times, while etcd has a quorum. Its request timeout is
 * as long as its renew deadline, so one request that hangs costs the address, unless the agent ends
 * the connection.
 */
@RequiresDocker
@Tag("whole")
class KubeVipEtcdE2E {
  private static final String NAME = "kube-vip-etcd";
  private static final int ROUNDS = 3;

  /** Twice the duration of the Lease. */
  private static final Duration STOPPED = Duration.ofSeconds(30);

  private KubeadmCluster cluster;
  private Mainstay mainstay;

  @BeforeEach
  void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    KubeVipE2E.loadImage(cluster);
    mainstay = Mainstay.install(cluster);
    cluster.apply(mainstay.etcdSample());
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: main}
        spec: {provider: KubeVip, virtualIPs: [{address: %s}]}
        """
            .formatted(mainstay.virtualIp()));
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  /** Each round meets etcd's leader, and the API server to which the holder is connected. */
  @Test
  void nineStopsOfAnEtcdMemberMoveNoAddress() {
    // Given
    String holder = mainstay.holder().name();
    AddressWatch watch = AddressWatch.start(cluster, mainstay.virtualIp());

    // When
    for (int round = 0; round < ROUNDS; round++) {
      cluster.controlPlaneNodes().forEach(this::stopAndStartMember);
    }

    // Then
    AddressTimeline seen = watch.stop();
    assertThat(seen.changes())
        .as(seen.summary())
        .allMatch(change -> change.present() == change.node().equals(holder));
  }

  private void stopAndStartMember(LabNode node) {
    String leader = mainstay.etcd().at("/status/leader/node").asText();
    System.out.printf("%s: etcd stops on %s, and %s leads%n", Instant.now(), node.name(), leader);
    cluster.faults().stopEtcd(node);
    Waiting.sleep(STOPPED);
    cluster.faults().startEtcd(node);
    StaticPods.awaitReady(cluster, node);
    mainstay.awaitSettled(3, 1, LONG);
  }
}
