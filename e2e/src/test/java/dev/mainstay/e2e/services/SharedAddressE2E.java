package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services use the API's address, and none of them can take a port of the control plane. */
@RequiresDocker
@Tag("whole")
class SharedAddressE2E {
  private static final String POOL = "shared";
  private static final String NAMESPACE = "ingress";
  private static final String FRONT = "front";
  private static final String POLICY = "mainstay-reserved-ports";
  private static final int KUBELET = 10250;

  private static Mainstay mainstay;

  private final KubeadmCluster cluster = mainstay.cluster();
  private final Pools pools = new Pools(cluster);
  private final Services services = new Services(cluster, NAMESPACE);
  private final ServiceProbe front = new ServiceProbe(mainstay.virtualIp(), 80);

  @BeforeAll
  static void createPoolAndService() {
    mainstay = SharedCluster.settled();
    mainstay.set("serviceGuard.enabled=false"); // it would hide what the pool refuses
    KubeadmCluster cluster = mainstay.cluster();
    var _ = Pools.enable(mainstay).applyFromGuide("A pool with the API's address");
    cluster.kubectl("create", "namespace", NAMESPACE).orThrow("create namespace");
    new WebPods(cluster, NAMESPACE, "web").startOn(List.of(cluster.node("cp-2")));
    new Services(cluster, NAMESPACE).apply(WebService.named(FRONT).tcp(80));
  }

  @AfterAll
  static void removeCluster() {
    SharedCluster.remove();
  }

  @BeforeEach
  void awaitServed() {
    pools.awaitReady(POOL, 3);
    var _ = services.awaitAddress(FRONT);
    var _ = front.awaitAnswer();
  }

  @Test
  void bugReportHasTheLogsOfThePool() {
    String report =
        new Guide(cluster).run(Checkout.read("support/bug-report.sh"), cluster.node("cp-1"));

    assertThat(report).contains("logs of pod/mainstay-pool-");
  }

  @Test
  void serviceAnswersOnTheVirtualIpAndNoPortIsFiltered() {
    String address = mainstay.virtualIp();

    assertThat(services.address(FRONT)).isEqualTo(address);
    assertThat(front.awaitAnswer()).isEqualTo("cp-2");
    assertThat(new ServiceProbe(address, KUBELET).connects()).as("the kubelet's port").isTrue();
    assertThat(cluster.nodes()).map(pools::portFilters).noneMatch(rules -> rules.contains(address));
  }

  @Test
  void noServiceGetsThePortOfTheApi() {
    try (Scene scene = Scene.underLoad(mainstay)) {
      // When
      ExecResult edit =
          services.patch(FRONT, "{\"spec\":{\"ports\":[{\"port\":6443,\"targetPort\":8080}]}}");
      services.apply(WebService.named("api").tcp(Mainstay.PORT));

      // Then
      assertThat(edit.exitCode()).isNotZero();
      assertThat(edit.stderr()).contains(POLICY, "cannot have port 6443");
      assertThat(services.awaitPending("api", "PortReserved")).contains("6443");
      OutageReport seen = scene.whole("two Services asked for the API's port");
      assertThat(seen.failed()).as(seen.summary()).isZero();
      scene.assertAddressStayed();
      assertThat(front.awaitAnswer()).isEqualTo("cp-2");
    }
  }

  /** The chart's service guard is off here. */
  @Test
  void serviceWithTheVirtualIpAsExternalIpIsSuspectedAndMended() {
    // Given
    var guide = new Guide(cluster);
    LabNode node = cluster.node("cp-1");

    // When
    cluster.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: web, namespace: %s}
        spec: {externalIPs: [%s], selector: {app: web}, ports: [{port: 6443, targetPort: 8080}]}
        """
            .formatted(NAMESPACE, mainstay.virtualIp()));

    // Then
    try {
      mainstay.awaitEndpoint(
          "Available names a Service as a possible cause",
          LONG,
          e ->
              Conditions.find(e, "Available")
                  .filter(c -> c.message().contains("spec.externalIPs"))
                  .isPresent());
      assertThat(guide.run(guide.block("Find the Service"), node))
          .contains(NAMESPACE + "/web", mainstay.virtualIp());
      var _ = guide.run(guide.block("Remove its external IPs"), node);
      mainstay.awaitSettled(3, 1, LONG);
    } finally {
      services.delete("web");
    }
  }

  @Test
  void serviceWithPolicyLocalStaysPending() {
    // When
    services.apply(WebService.named("local").local().tcp(443));

    // Then
    assertThat(services.awaitPending("local", "TrafficPolicy")).contains("Cluster");
  }

  @Test
  void serviceLosesTheAddressWithoutThePolicy() {
    // When
    cluster
        .kubectl("delete", "validatingadmissionpolicybinding", POLICY)
        .orThrow("delete the binding");

    // Then
    try {
      assertThat(pools.awaitStalled(POOL, "PolicyMissing")).contains(POLICY);
      awaitWithdrawn();
    } finally {
      var _ = Pools.enable(mainstay);
    }
    assertThat(services.awaitAddress(FRONT)).isEqualTo(mainstay.virtualIp());
  }

  /** The lab's kernel may have no IPVS, so a bridge gets the name of its interface. */
  @Test
  void serviceLosesTheAddressWhileKubeProxyUsesIpvs() {
    // When
    LabNode node = cluster.node("cp-3");
    cluster.exec(node, "ip", "link", "add", "kube-ipvs0", "type", "bridge").orThrow("ip link add");

    // Then
    try {
      assertThat(pools.awaitStalled(POOL, "IPVSMode")).contains(node.name());
      awaitWithdrawn();
    } finally {
      cluster.exec(node, "ip", "link", "delete", "kube-ipvs0").orThrow("ip link delete");
    }
    assertThat(services.awaitAddress(FRONT)).isEqualTo(mainstay.virtualIp());
  }

  private void awaitWithdrawn() {
    var _ = services.awaitPending(FRONT, "PoolNotReady");
    Waiting.until(
        "port 80 of the virtual IP is closed",
        LONG,
        Duration.ofMillis(500),
        () -> !front.connects());
  }
}
