package dev.mainstay.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.lab.ConnectionProbe;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.SecondNetwork;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KubeVip;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the guides in {@code docs} without changes. At the end of each guide, the node with the
 * address fails. A client on port 6443 and the workers must still reach the API.
 */
@RequiresDocker
@Tag("whole")
class GuidesE2E {
  private static final String NAME = "guide";
  private static final int PORT = 6443;
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration QUIET = Duration.ofSeconds(3);

  /** How often Mainstay takes over the address. */
  private static final int ADOPTIONS = 3;

  /** Number of connections that the probe must make at least during each takeover. */
  private static final int CONNECTIONS = 2000;

  private KubeadmCluster cluster;
  private Mainstay mainstay;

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
    NewCluster made =
        NewCluster.of(
            KubeadmCluster.named(NAME).controlPlaneNodes(3).workers(1).images(Mainstay.IMAGES));
    cluster = made.cluster();
    made.create();
    made.join();
    made.install();
    mainstay = Mainstay.installed(cluster);

    for (int i = 1; i <= ADOPTIONS; i++) {
      // When, then
      System.out.println("adoption " + i);
      assertNoConnectionFails(made::protect);
      if (i < ADOPTIONS) {
        assertAddressStaysAfterDeletion();
      }
    }
    Guide.awaitProduction(cluster);
    assertApiSurvivesLossOfHolder();
  }

  @Test
  void existingClusterWithDefaultRouteElsewhereChangesToVirtualIp() {
    // Given
    cluster =
        KubeadmCluster.named(NAME)
            .controlPlaneNodes(3)
            .workers(1)
            .images(Mainstay.IMAGES)
            .certificateWithoutVirtualIps()
            .start();
    var guide = new Guide(cluster);
    SecondNetwork other = cluster.secondNetwork(); // removed with the cluster
    cluster
        .nodes()
        .forEach(node -> guide.run("ip route replace default via " + other.gateway(), node));
    guide.prepareInstallation();

    // When the steps that use the address come too early
    List<String> useTheAddress =
        List.of(
            "Point the cluster at the address",
            "Point the workers at the address",
            "Point the control plane at the address");
    for (String block : useTheAddress) {
      assertThatThrownBy(() -> guide.follow(block)).isInstanceOf(LabException.class);
    }

    // Then
    for (LabNode node : cluster.nodes()) {
      assertThat(guide.run("grep -h server: /etc/kubernetes/*.conf", node))
          .doesNotContain(cluster.virtualIp(0));
    }
    assertThat(cluster.kubectl("get", "configmap", "-A", "-o", "yaml").orThrow("get configmaps"))
        .doesNotContain("https://" + cluster.virtualIp(0));

    // When
    var _ =
        guide.follow("Add the address to the certificate", "Install the chart", "Apply the sample");
    useTheAddress.forEach(guide::follow);

    // Then
    for (LabNode node : cluster.controlPlaneNodes()) {
      assertThat(guide.run("ip route show default", node)).contains(other.gateway());
      assertThat(
              guide.run(
                  "kubectl --kubeconfig /etc/kubernetes/scheduler.conf get --raw /version", node))
          .contains("gitVersion");
    }
    Guide.awaitProduction(cluster);
    mainstay = Mainstay.installed(cluster);
    assertThat(Conditions.status(mainstay.endpoint(), "ColdStartSafe")).isEqualTo("True");
    assertApiSurvivesLossOfHolder();
  }

  @Test
  void mainstayTakesOverAddressFromKubeVip() {
    // Given
    cluster =
        KubeadmCluster.named(NAME)
            .controlPlaneNodes(3)
            .images(Stream.concat(Mainstay.IMAGES.stream(), Stream.of(KubeVip.IMAGE)).toList())
            .start();
    KubeVip.install(cluster, cluster.virtualIp(0));
    cluster.controlPlaneNodes().forEach(this::pointKubeletAtVirtualIp);
    var guide = new Guide(cluster);
    guide.prepareInstallation();
    var _ = guide.follow("Point the kubelet at its own API server", "Install the chart");
    String stop = "Stop kube-vip's static pod";
    // Too early. If it had moved a manifest, the same block would fail below.
    assertThatThrownBy(() -> guide.follow(stop)).isInstanceOf(LabException.class);
    String told = guide.follow("Apply the sample beside kube-vip");
    LabNode holder = cluster.node(told.strip().lines().toList().getLast());

    // When
    OutageReport moved =
        probeDuring(
            () -> {
              cluster.others(holder).forEach(node -> guide.followOn(node, stop));
              guide.followOn(holder, stop);
              var _ = guide.follow("Delete kube-vip's Lease");
            });

    // Then
    System.out.println("from kube-vip: " + moved.summary());
    assertThat(moved.longestOutageMillis()).as(moved.summary()).isLessThan(1000);
    Guide.awaitProduction(cluster);
    mainstay = Mainstay.installed(cluster);
    assertThat(Conditions.status(mainstay.endpoint(), "ColdStartSafe")).isEqualTo("True");
    assertApiSurvivesLossOfHolder();
  }

  /** As kubeadm 1.31 and 1.32 do. */
  private void pointKubeletAtVirtualIp(LabNode node) {
    String edit = "s#server: .*#server: https://%s:%d#".formatted(cluster.virtualIp(0), PORT);
    cluster.exec(node, "sed", "-i", edit, "/etc/kubernetes/kubelet.conf").orThrow("sed");
  }

  /** Asserts that no connection to the virtual IP fails during the change and shortly after it. */
  private void assertNoConnectionFails(Runnable change) {
    try (var probe = new ConnectionProbe(cluster.virtualIp(0), PORT, Duration.ofMillis(5))) {
      change.run();
      Waiting.sleep(QUIET);
      System.out.printf("%d of %d connections failed%n", probe.failed(), probe.connections());
      assertThat(probe.connections()).isGreaterThan(CONNECTIONS);
      assertThat(probe.failed()).isZero();
    }
  }

  /** Sends ten requests per second during the change and shortly after it. */
  private OutageReport probeDuring(Runnable change) {
    try (OutageProbe probe =
        OutageProbe.to(cluster.virtualIp(0), PORT).every(Duration.ofMillis(100)).start()) {
      change.run();
      Waiting.sleep(QUIET);
      return probe.stop();
    }
  }

  /** The address of the cluster's own endpoint stays, because the cluster needs it for its API. */
  private void assertAddressStaysAfterDeletion() {
    mainstay.change("{\"deletionPolicy\":\"Delete\"}");
    mainstay.awaitEndpoint(
        "a finalizer keeps the resource until all is removed",
        QUIET,
        e -> !e.getMetadata().getFinalizers().isEmpty());
    assertNoConnectionFails(() -> mainstay.delete("main"));
    assertThat(cluster.kernelHolders(cluster.virtualIp(0), cluster.controlPlaneNodes())).hasSize(1);
  }

  private void assertApiSurvivesLossOfHolder() {
    LabNode holder = mainstay.holder();
    OutageReport seen;
    Instant killed;
    try (OutageProbe probe = OutageProbe.to(cluster.virtualIp(0), PORT).start()) {
      killed = cluster.faults().killNode(holder);
      probe.awaitQuiet(QUIET, LONG);
      seen = probe.stop();
    }
    System.out.println("holder killed: " + seen.summary());
    for (LabNode worker : workers()) {
      var _ = Leases.awaitRenewal(cluster, worker, killed);
    }
  }

  private List<LabNode> workers() {
    return cluster.nodes().stream().filter(node -> !node.controlPlane()).toList();
  }
}
