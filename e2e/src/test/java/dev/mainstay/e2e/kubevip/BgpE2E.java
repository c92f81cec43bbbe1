package dev.mainstay.e2e.kubevip;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Router;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All nodes announce a virtual IP to a router by BGP, and clients are behind that router. */
@RequiresDocker
@Tag("whole")
class BgpE2E {
  private static final String NAME = "routed";
  private static final String VIRTUAL_IP = "198.51.100.10";
  private static final String LABEL = "example.com/routed";
  private static final int PORT = 6443;
  private static final long ASN = 64512;
  private static final int HOLD_SECONDS = 9;

  private static final Duration QUIET = Duration.ofSeconds(3);

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private Router router;

  @BeforeEach
  void apply() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    KubeVipE2E.loadImage(cluster);
    cluster.kubectl("label", "nodes", "--all", "--overwrite", LABEL + "=yes").orThrow("label");
    router = cluster.router(cluster.virtualIp(5), VIRTUAL_IP, PORT, ASN);
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: %s}
        spec:
          provider: KubeVip
          deletionPolicy: Delete
          nodeSelector: {matchLabels: {%s: "yes"}}
          virtualIPs: [{address: %s}]
          kubeVip:
            bgp: {asn: %d, holdTimeSeconds: %d, peers: [{address: %s, asn: %d}]}
        """
            .formatted(NAME, LABEL, VIRTUAL_IP, ASN, HOLD_SECONDS, router.address(), Router.ASN));
    awaitReady();
  }

  @AfterEach
  void remove() {
    try {
      mainstay.delete(NAME);
      for (LabNode node : cluster.nodes()) {
        assertThat(cluster.exec(node, "ip", "-o", "addr").stdout())
            .doesNotContain(VIRTUAL_IP + "/");
      }
    } finally {
      router.close();
    }
  }

  @Test
  void clientsUseOtherNodesAfterLossOfOne() {
    // Given
    LabNode lost = cluster.nodes().getFirst();
    assertThat(cluster.nodes()).allMatch(router::uses);
    assertThat(mainstay.endpoint(NAME).getStatus().virtualIPs().getFirst().announcedBy())
        .hasSize(cluster.nodes().size());
    try (OutageProbe probe = probe()) {
      // When
      cluster.faults().killNode(lost);
      try {
        // Then
        assertThat(probe.awaitQuiet(QUIET, Duration.ofMinutes(1))).isTrue();
        tell("node kill", probe.stop());
        mainstay.awaitEndpoint(
            NAME,
            "it reports that " + lost.name() + " does not announce the address",
            LONG,
            e -> Failovers.last(e).filter(f -> f.from().equals(lost.name())).isPresent());
        assertThat(Failovers.last(mainstay.endpoint(NAME)).orElseThrow().outageMillis()).isNull();
      } finally {
        cluster.faults().startNode(lost);
        cluster.awaitReady(lost);
      }
    }
    awaitReady();
    awaitUse(lost, true);
  }

  @Test
  void nodeWithoutLoadBalancerAnnouncesNothing() {
    // Given
    LabNode node = cluster.nodes().getLast();
    try (OutageProbe probe = probe()) {
      // When
      cluster.faults().killProcess(node, "^kubelet", "STOP"); // it would start them again
      try {
        mainstay.signalLoadBalancers(NAME, List.of(node), "KILL");

        // Then
        awaitUse(node, false);
        assertThat(probe.awaitQuiet(QUIET, Duration.ofMinutes(1))).isTrue();
        tell("both load balancers of a node", probe.stop());
      } finally {
        cluster.faults().killProcess(node, "^kubelet", "CONT");
      }
    }
    awaitUse(node, true);
  }

  /** The load balancers of the node reach the other API servers. */
  @Test
  void nodeWithoutApiServerStillAnnounces() {
    // Given
    LabNode node = cluster.nodes().get(1);
    try (OutageProbe probe = probe()) {
      // When
      cluster.faults().stopApiServer(node);
      try {
        Waiting.sleep(Duration.ofSeconds(HOLD_SECONDS));

        // Then
        assertThat(router.uses(node)).isTrue();
        assertThat(probe.awaitQuiet(QUIET, Duration.ofMinutes(1))).isTrue();
        tell("API server of a node", probe.stop());
      } finally {
        cluster.faults().startApiServer(node);
      }
    }
  }

  /** With the address, the machine would send its own requests to itself. */
  @Test
  void nodeThatLeavesHasLostTheAddressWhenItsPodsEnd() {
    // Given
    LabNode node = cluster.nodes().getLast();
    String selector = "mainstay.dev/component=vip,mainstay.dev/endpoint=" + NAME;

    // When
    cluster.kubectl("label", "node", node.name(), LABEL + "-").orThrow("label");

    // Then
    Waiting.until(
        "the agent of " + node.name() + " has ended",
        LONG,
        Duration.ofSeconds(1),
        () -> !Pods.all(cluster, "{..nodeName}", "-l", selector).contains(node.name()));
    assertThat(cluster.kernelHolders(VIRTUAL_IP, List.of(node))).isEmpty();
    awaitUse(node, false);
    assertThat(cluster.others(node)).allMatch(router::uses);
  }

  private static void tell(String fault, OutageReport seen) {
    System.out.printf(
        "BGP with a hold time of %d s, %s: clients disturbed for %d ms; %s%n",
        HOLD_SECONDS, fault, seen.disturbedMillis(), seen.summary());
  }

  private void awaitReady() {
    mainstay.awaitEndpoint(
        NAME, "it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
  }

  private void awaitUse(LabNode node, boolean used) {
    Waiting.until(
        "the router %s %s".formatted(used ? "uses" : "does not use", node.name()),
        Duration.ofMinutes(2),
        Duration.ofMillis(500),
        () -> router.uses(node) == used);
  }

  private OutageProbe probe() {
    return OutageProbe.to(router.address(), PORT).every(Duration.ofMillis(50)).start();
  }
}
