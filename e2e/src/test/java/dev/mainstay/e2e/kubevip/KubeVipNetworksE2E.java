package dev.mainstay.e2e.kubevip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.network.TwoNetworkEndpoint;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** kube-vip itself supports only one network. Mainstay runs one for each. */
@RequiresDocker
@Tag("whole")
class KubeVipNetworksE2E {
  private static final int PORT = 8443;

  private TwoNetworkEndpoint endpoint;
  private KubeadmCluster cluster;

  @BeforeEach
  void apply() {
    endpoint = TwoNetworkEndpoint.connect(SharedCluster.settled(), "two-leases", PORT);
    cluster = endpoint.mainstay().cluster();
    KubeVipE2E.loadImage(cluster);
    endpoint.apply(
        "provider: KubeVip",
        "kubeVip: {lease: {durationSeconds: 5, renewDeadlineSeconds: 3, retryPeriodSeconds: 1}}");
  }

  @AfterEach
  void remove() {
    endpoint.remove();
  }

  /**
   * The first node is back before the second one fails, because two of three dead nodes would end
   * etcd's quorum, and no Lease could move.
   */
  @Test
  void eachAddressSurvivesLossOfItsHolder() {
    for (String address : List.of(endpoint.first(), endpoint.second().virtualIp())) {
      // Given
      LabNode holder = cluster.node(cluster.kernelHolders(address, cluster.nodes()).getFirst());
      try (OutageProbe probe = OutageProbe.to(address, PORT).every(Duration.ofMillis(50)).start()) {
        // When
        cluster.faults().killNode(holder);
        try {
          // Then
          assertThat(probe.awaitQuiet(Duration.ofSeconds(3), Duration.ofMinutes(1))).isTrue();
          System.out.println("holder of " + address + " killed: " + probe.stop().summary());
          assertThat(cluster.kernelHolders(address, cluster.others(holder))).hasSize(1);
        } finally {
          cluster.faults().startNode(holder);
          cluster.awaitReady(holder);
        }
      }
      endpoint.awaitReady("the node is back", _ -> true);
    }
  }
}
