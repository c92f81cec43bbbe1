package dev.mainstay.e2e.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.lab.ConnectionProbe;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows {@code docs/new-cluster.md} on nodes that have IPv6 only. */
@RequiresDocker
@Tag("whole")
class Ipv6GuideE2E {
  private static final String NAME = "guide-ipv6";
  private static final Duration QUIET = Duration.ofSeconds(3);

  @BeforeAll
  static void makeRoom() {
    SharedCluster.remove();
  }

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void newClusterUsesVirtualIp() {
    // Given
    NewCluster made = NewCluster.of(Mainstay.threeNodes(NAME).workers(1).families(Families.IPV6));
    KubeadmCluster cluster = made.cluster();
    made.create();
    made.join();
    made.install();
    Mainstay mainstay = Mainstay.installed(cluster);

    try (var probe =
        new ConnectionProbe(mainstay.virtualIp(), Mainstay.PORT, Duration.ofMillis(5))) {
      // When
      made.protect();
      Waiting.sleep(QUIET);

      // Then
      assertThat(probe.connections()).isPositive();
      assertThat(probe.failed()).isZero();
    }
    cluster.nodes().forEach(node -> assertUsesOwnAddress(cluster, node));
    assertApiSurvivesLossOfHolder(mainstay);
  }

  /** The Node reports the node's own address, and that is the source of its connections. */
  private static void assertUsesOwnAddress(KubeadmCluster cluster, LabNode node) {
    String path = "jsonpath={.status.addresses[?(@.type==\"InternalIP\")].address}";
    assertThat(cluster.kubectl("get", "node", node.name(), "-o", path).orThrow("get node"))
        .isEqualTo(node.address());
    for (LabNode other : cluster.others(node)) {
      assertThat(cluster.exec(node, "ip", "route", "get", other.address()).orThrow("ip route"))
          .contains(" src " + node.address() + " ");
    }
  }

  private static void assertApiSurvivesLossOfHolder(Mainstay mainstay) {
    KubeadmCluster cluster = mainstay.cluster();
    LabNode holder = mainstay.holder();
    try (OutageProbe probe = OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).start()) {
      Instant killed = cluster.faults().killNode(holder);
      assertThat(probe.awaitQuiet(QUIET, SharedCluster.LONG)).as("served again").isTrue();
      System.out.println("holder killed: " + probe.stop().summary());
      var _ = Leases.awaitRenewal(cluster, cluster.node("worker-1"), killed);
    }
  }
}
