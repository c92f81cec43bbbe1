package dev.mainstay.e2e.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.SecondNetwork;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients use the API on two networks. The second network is not the one of the nodes' InternalIPs.
 * The test reads from the kernels which node has the address there. If VRRP used addresses of the
 * first network, all three nodes would have it.
 */
@RequiresDocker
@Tag("whole")
class TwoNetworksE2E {
  private static final int PORT = 7445;

  /** Setting of RHEL and related distributions. */
  private static final String STRICT_REVERSE_PATH = "rp_filter=1";

  /** Settings of kube-proxy in IPVS mode with {@code strictARP}. */
  private static final String STRICT_ARP = "arp_ignore=1 arp_announce=2";

  /** File on each node with its original settings. */
  private static final String SETTINGS = "/run/lab-settings";

  private TwoNetworkEndpoint endpoint;
  private KubeadmCluster cluster;
  private SecondNetwork second;

  @BeforeEach
  void connect() {
    endpoint = TwoNetworkEndpoint.connect(SharedCluster.settled(), "networks", PORT);
    cluster = endpoint.mainstay().cluster();
    second = endpoint.second();
    everywhere("sysctl -a -r 'conf.(all|eth0).(rp_filter|arp_ignore|arp_announce)' >" + SETTINGS);
  }

  @AfterEach
  void disconnect() {
    endpoint.remove();
    everywhere("sysctl -q -p " + SETTINGS);
  }

  @Test
  void oneNodeHoldsEachAddressWithStrictReversePathFilter() {
    assertOneNodeHoldsEachAddress(STRICT_REVERSE_PATH);
  }

  @Test
  void oneNodeHoldsEachAddressWithStrictArp() {
    assertOneNodeHoldsEachAddress(STRICT_ARP);
  }

  /** The subnet of the first interface contains that of the second one, as with 10.0.0.0/8. */
  @Test
  void addressIsOnTheInterfaceWithTheSmallerOfTwoOverlappingSubnets() {
    // Given
    set(STRICT_REVERSE_PATH);
    for (LabNode node : cluster.nodes()) {
      shell(node, "ip addr add 172.24.0.%d/13 dev eth0".formatted(10 + node.index()));
    }

    try {
      // When
      AddressTimeline installed = installOnBothNetworks();

      // Then
      assertThat(installed.holders()).as(installed.summary()).hasSize(1);
      LabNode holder = cluster.node(installed.holders().iterator().next());
      assertThat(shell(holder, "ip -4 -o addr show to " + second.virtualIp()))
          .contains(" " + second.interfaceOf(holder) + " ");
    } finally {
      for (LabNode node : cluster.nodes()) {
        shell(node, "ip addr del 172.24.0.%d/13 dev eth0".formatted(10 + node.index()));
      }
    }
  }

  private void assertOneNodeHoldsEachAddress(String settings) {
    // Given
    set(settings);

    // When
    AddressTimeline installed = installOnBothNetworks();

    // Then
    assertThat(installed.holders()).as(installed.summary()).hasSize(1);
    assertThat(installed.longestSharedMillis(Instant.EPOCH)).as(installed.summary()).isZero();

    // And when
    AddressTimeline moved = unplugSecondNetworkOfHolder();

    // Then
    assertThat(moved.everHeld()).as(moved.summary()).hasSize(2);
  }

  /**
   * Installs the endpoint, asserts that clients reach both addresses, and returns which nodes had
   * the address in the second network.
   */
  private AddressTimeline installOnBothNetworks() {
    AddressWatch watch = AddressWatch.start(cluster, second.virtualIp());
    endpoint.apply();
    try (OutageProbe first = probe(endpoint.first());
        OutageProbe other = probe(second.virtualIp())) {
      Waiting.sleep(Duration.ofSeconds(3));
      for (OutageProbe probe : List.of(first, other)) {
        OutageReport seen = probe.stop();
        assertThat(seen.failed()).as(seen.summary()).isZero();
      }
    }
    return watch.stop();
  }

  private static OutageProbe probe(String address) {
    return OutageProbe.to(address, PORT).every(Duration.ofMillis(100)).patient().start();
  }

  private AddressTimeline unplugSecondNetworkOfHolder() {
    AddressWatch watch = AddressWatch.start(cluster, second.virtualIp());
    LabNode holder =
        cluster.node(cluster.kernelHolders(second.virtualIp(), cluster.nodes()).getFirst());
    String cable = second.interfaceOf(holder);
    shell(holder, "ip link set " + cable + " down");
    try {
      Waiting.until(
          "another node has the address",
          Duration.ofSeconds(30),
          Duration.ofMillis(200),
          () -> cluster.kernelHolders(second.virtualIp(), cluster.others(holder)).size() == 1);
      Waiting.sleep(Duration.ofSeconds(3));
    } finally {
      shell(holder, "ip link set " + cable + " up");
    }
    return watch.stop();
  }

  /**
   * Sets both "all" and the interface, because the kernel uses the larger one of the two values.
   */
  private void set(String settings) {
    for (LabNode node : cluster.nodes()) {
      shell(
          node,
          "for i in all eth0 %s; do for s in %s; do sysctl -qw net.ipv4.conf.$i.$s; done; done"
              .formatted(second.interfaceOf(node), settings));
    }
  }

  private void everywhere(String script) {
    cluster.nodes().forEach(node -> shell(node, script));
  }

  private String shell(LabNode node, String script) {
    return cluster.exec(node, "sh", "-c", script).orThrow(script + " on " + node.name());
  }
}
