package dev.mainstay.e2e;

import static dev.mainstay.e2e.SharedCluster.LONG;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An IPv6 virtual IP in front of an IPv4 cluster survives the loss of its holder. */
@RequiresDocker
class Ipv6FailoverE2E {
  private final Mainstay mainstay = SharedCluster.settled();
  private final KubeadmCluster cluster = mainstay.cluster();
  private final Ipv6Address ipv6 = new Ipv6Address(mainstay);

  @AfterEach
  void removeIpv6() {
    cluster.faults().mendAll();
    cluster.nodes().forEach(cluster::awaitReady);
    mainstay.setVirtualIps(mainstay.virtualIp());
    Waiting.until("the IPv6 address is removed", LONG, Duration.ofSeconds(1), mainstay::rolledOut);
    cluster.removeIpv6();
  }

  @Test
  void watchComesBackAfterTheHolderDies() {
    // Given
    cluster.addIpv6();
    mainstay.setVirtualIps(mainstay.virtualIp(), ipv6.address());
    ipv6.awaitReady();

    // When, Then
    ipv6.assertSurvivesLossOfHolder();
  }
}
