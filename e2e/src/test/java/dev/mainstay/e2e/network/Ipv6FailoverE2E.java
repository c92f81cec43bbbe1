package dev.mainstay.e2e.network;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An IPv6 virtual IP in front of an IPv4 cluster survives the loss of its holder. It has an
 * endpoint of its own, because a change of "main" and its reversal would take two roll-outs.
 */
@RequiresDocker
@Tag("whole")
class Ipv6FailoverE2E {
  private final Mainstay mainstay = SharedCluster.settled();
  private final KubeadmCluster cluster = mainstay.cluster();
  private final Ipv6Address ipv6 =
      new Ipv6Address(mainstay, "ipv6", cluster.virtualIp(Family.IPV6, 0));

  @AfterEach
  void removeIpv6() {
    cluster.faults().mendAll();
    cluster.nodes().forEach(cluster::awaitReady);
    mainstay.delete(ipv6.endpoint());
    cluster.removeIpv6();
  }

  @Test
  void watchComesBackAfterTheHolderDies() {
    // Given
    cluster.addIpv6();
    ipv6.apply();
    ipv6.awaitReady();

    // When, Then
    ipv6.assertSurvivesLossOfHolder();
  }

  @Test
  void endpointBecomesReadyIfIpv6WasOffWhenTheOperatorStarted() {
    // Given
    for (LabNode node : cluster.nodes()) {
      cluster.exec(node, "sysctl", "-w", "net.ipv6.conf.all.disable_ipv6=1").orThrow("sysctl");
      // An API server that started with IPv6 talks to itself on ::1.
      cluster.exec(node, "pkill", "-KILL", "-x", "kube-apiserver").orThrow("pkill");
      StaticPods.awaitReady(cluster, node);
    }
    cluster.nodes().forEach(node -> new Pods(cluster, "operator", node).delete());
    // "rollout status" could still read the DaemonSet's status from before the deletion.
    Waiting.until(
        "a replica runs on each node",
        Duration.ofMinutes(3),
        Duration.ofSeconds(1),
        () -> cluster.nodes().stream().allMatch(this::hasReadyReplica));

    // When
    cluster.addIpv6();
    ipv6.apply();

    // Then
    ipv6.awaitReady();
  }

  private boolean hasReadyReplica(LabNode node) {
    return new Pods(cluster, "operator", node)
        .get("{.items[*].status.conditions[?(@.type==\"Ready\")].status}")
        .equals("True");
  }
}
