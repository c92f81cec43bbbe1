package dev.mainstay.e2e.kubevip;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KubeVip;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An endpoint whose address is moved by kube-vip, beside one of keepalived. */
@RequiresDocker
public class KubeVipE2E {
  private static final String NAME = "by-lease";
  private static final int PORT = 8443;

  private static final Duration LEASE = Duration.ofSeconds(5);
  private static final Duration QUIET = Duration.ofSeconds(3);

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private String address;

  @BeforeEach
  void apply() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    address = cluster.virtualIp(7);
    loadImage(cluster);
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: %s}
        spec:
          provider: KubeVip
          port: %d
          deletionPolicy: Delete
          virtualIPs: [{address: %s}]
          kubeVip: {lease: {durationSeconds: %d, renewDeadlineSeconds: 3, retryPeriodSeconds: 1}}
        """
            .formatted(NAME, PORT, address, LEASE.toSeconds()));
    awaitReady();
  }

  public static void loadImage(KubeadmCluster cluster) {
    cluster.loadImages(List.of(KubeVip.IMAGE));
    KubeVip.nameForChart(cluster);
  }

  @AfterEach
  void remove() {
    mainstay.delete(NAME);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).isEmpty();
  }

  @Test
  void anotherNodeTakesAddressOfDeadHolder() {
    // Given
    LabNode holder = holder();
    OutageReport seen;
    try (OutageProbe probe = probe().start()) {
      // When
      cluster.faults().killNode(holder);
      try {
        // Then
        assertThat(probe.awaitQuiet(Duration.ofSeconds(3), Duration.ofMinutes(1))).isTrue();
        seen = probe.stop();
        System.out.println("node kill with kube-vip: " + seen.summary());
        assertThat(cluster.kernelHolders(address, cluster.others(holder))).hasSize(1);
        mainstay.awaitEndpoint(
            NAME,
            "it reports the failover",
            LONG,
            e -> Failovers.last(e).filter(f -> f.from().equals(holder.name())).isPresent());
      } finally {
        cluster.faults().startNode(holder);
        cluster.awaitReady(holder);
      }
    }
    awaitReady();
  }

  /** The operator writes the next holder into the Lease, and then ends the old one. */
  @Test
  @Tag("whole")
  void addressMovesToNodeThatSomebodyNames() {
    // Given
    LabNode holder = holder();
    LabNode target = cluster.others(holder).getFirst();
    try (OutageProbe probe = probe().start()) {
      // When
      cluster
          .kubectl("annotate", "cpep", NAME, "mainstay.dev/switchover=" + target.name())
          .orThrow("annotate cpep " + NAME);

      // Then
      mainstay.awaitEndpoint(
          NAME,
          "the switchover to " + target.name() + " is over",
          LONG,
          e ->
              e.getStatus().switchover() != null
                  && e.getStatus().switchover().run() != null
                  && e.getStatus().switchover().run().result() != null);
      System.out.println("switchover with kube-vip: " + probe.stop().summary());
    }
    assertThat(cluster.kernelHolders(address, cluster.nodes())).containsExactly(target.name());
  }

  /** The load balancers of the holder reach the other API servers, so kube-vip keeps its Lease. */
  @Test
  @Tag("whole")
  void addressStaysWhenApiServerOfHolderEnds() {
    // Given
    LabNode holder = holder();
    try (OutageProbe probe = probe().patient().start()) {
      // When
      cluster.faults().stopApiServer(holder);
      try {
        Waiting.sleep(LEASE.multipliedBy(3));

        // Then
        assertThat(holder()).isEqualTo(holder);
        assertThat(probe.awaitQuiet(QUIET, Duration.ofMinutes(1))).isTrue();
        tell("API server of the holder ended", probe.stop());
      } finally {
        cluster.faults().startApiServer(holder);
      }
    }
    // Its kubelet has been without an API server, and a removal does not wait for a node that is
    // not Ready.
    var _ = Leases.awaitRenewal(cluster, holder, Instant.now());
    Waiting.until(
        holder.name() + " is Ready",
        Duration.ofMinutes(2),
        Duration.ofSeconds(1),
        () ->
            cluster
                    .kubectl(
                        "wait", "node/" + holder.name(), "--for=condition=Ready", "--timeout=5s")
                    .exitCode()
                == 0);
  }

  /** The next kube-vip of the node removes the address before it takes part in the election. */
  @Test
  @Tag("whole")
  void oneNodeHasAddressAfterKubeVipWasKilled() {
    // Given
    LabNode holder = holder();
    try (OutageProbe probe = probe().start()) {
      // When
      cluster.faults().killProcess(holder, "kube-vip manager", "KILL");

      // Then
      assertThat(probe.awaitQuiet(LEASE.multipliedBy(2), Duration.ofMinutes(1))).isTrue();
      tell("kube-vip of the holder killed", probe.stop());
      assertThat(cluster.kernelHolders(address, cluster.nodes())).hasSize(1);
    }
  }

  /** Without an API server, the old holder gives the address up before another node can have it. */
  @Test
  @Tag("whole")
  void anotherNodeTakesAddressOfHolderWithoutNetwork() {
    // Given
    LabNode holder = holder();
    try (OutageProbe probe = probe().start()) {
      // When
      cluster.faults().cutNetwork(holder);
      try {
        // Then
        assertThat(probe.awaitQuiet(LEASE, Duration.ofMinutes(1))).isTrue();
        assertThat(cluster.kernelHolders(address, cluster.nodes())).doesNotContain(holder.name());
      } finally {
        cluster.faults().restoreNetwork(holder);
      }
      assertThat(probe.awaitQuiet(LEASE, Duration.ofMinutes(1))).isTrue();
      tell("network of the holder cut and restored", probe.stop());
    }
    awaitReady();
    assertThat(cluster.kernelHolders(address, cluster.nodes())).hasSize(1);
  }

  /** All pods of kube-vip are replaced, the holder's last, after a planned switchover. */
  @Test
  @Tag("whole")
  void addressMovesOnceWhileKubeVipIsReplaced() {
    try (OutageProbe probe = probe().patient().start()) {
      // When
      mainstay.change(NAME, "{\"kubeVip\":{\"lease\":{\"durationSeconds\":6}}}");

      // Then
      mainstay.awaitEndpoint(
          NAME,
          "the new duration is rolled out",
          LONG.plus(LONG),
          e ->
              e.getMetadata().getGeneration().equals(e.getStatus().observedGeneration())
                  && Conditions.status(e, "Ready").equals("True"));
      OutageReport seen = probe.stop();
      tell("roll-out", seen);
      assertThat(seen.longestOutageMillis()).as(seen.summary()).isLessThan(LEASE.toMillis());
    }
  }

  private static void tell(String fault, OutageReport seen) {
    System.out.printf(
        "kube-vip with a Lease of %d s, %s: %s%n", LEASE.toSeconds(), fault, seen.summary());
  }

  private LabNode holder() {
    return cluster.node(cluster.kernelHolders(address, cluster.nodes()).getFirst());
  }

  private void awaitReady() {
    mainstay.awaitEndpoint(
        NAME, "it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
  }

  private OutageProbe.Builder probe() {
    return OutageProbe.to(address, PORT).every(Duration.ofMillis(50));
  }
}
