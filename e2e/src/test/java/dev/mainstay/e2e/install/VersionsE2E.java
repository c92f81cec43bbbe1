package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Helm;
import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.chart.ParentChart;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks what depends on the versions of Kubernetes and Helm, in one cluster that is made with the
 * guide for a new cluster. {@code make e2e-version} runs it with another Kubernetes.
 */
@RequiresDocker
@Tag("whole")
class VersionsE2E {
  private static final String NAME = "versions";
  private static final String TAINT = "node.cloudprovider.kubernetes.io/uninitialized";

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;

  @BeforeAll
  static void followTheGuide() {
    SharedCluster.remove();
    NewCluster made = NewCluster.of(Mainstay.threeNodes(NAME).workers(1));
    cluster = made.cluster();
    made.create();
    made.join();
    System.out.println(cluster.kubectl("get", "nodes").orThrow("get nodes"));
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @BeforeEach
  void settle() {
    mainstay.awaitSettled(3, 1, LONG);
  }

  @Test
  void workerReachesApiAfterHolderIsKilled() {
    try (Scene scene = Scene.lightlyProbed(mainstay)) {
      // When
      scene.powerOff(List.of(scene.holder()));

      // Then
      scene.awaitServed("while the old holder is down");
      awaitWorker();
      scene.powerOn(List.of(scene.holder()));
      scene.whole("holder killed");
    }
  }

  @Test
  void workerReachesApiAfterAllNodesLostPower() {
    // Given
    assertThat(Conditions.find(mainstay.endpoint(), "ColdStartSafe"))
        .hasValueSatisfying(c -> assertThat(c.status()).as(c.message()).isEqualTo("True"));
    try (Scene scene = Scene.lightlyProbed(mainstay)) {
      // When
      scene.powerOff(cluster.nodes());
      scene.powerOn(cluster.nodes());

      // Then
      scene.whole("all nodes powered off and on");
      awaitWorker();
    }
  }

  private static void awaitWorker() {
    var _ = Leases.awaitRenewal(cluster, cluster.node("worker-1"), Instant.now());
  }

  /** After a power loss, the leader may use the API server of another node. */
  @Test
  void leaseRequestsHaveThePriorityOfLeaderElection() {
    var _ =
        Waiting.untilSeen(
            "an API server counts requests for Mainstay's FlowSchema",
            Duration.ofMinutes(1),
            Duration.ofSeconds(2),
            () -> cluster.controlPlaneNodes().stream().map(VersionsE2E::flows).collect(joining()),
            flows -> flows.matches("(?s).*\"mainstay-leases[^\n]*\"leader-election\"} [1-9].*"));
  }

  private static String flows(LabNode node) {
    String script =
        "kubectl --server %s get --raw /metrics | grep ^apiserver_flowcontrol_dispatched_requests"
            .formatted(cluster.apiServer(node));
    return cluster
        .exec(node, "sh", "-c", script)
        .orThrow("metrics of the API server on " + node.name());
  }

  /** The other tests install the chart itself with Helm 3. */
  @ParameterizedTest(name = "{0}, as a dependency: {1}")
  @CsvSource({"helm, true", "helm4, false", "helm4, true"})
  void chartIsInstalledUpgradedAndRemovedOnTaintedNodes(
      String program, boolean dependency, @TempDir Path folder) throws IOException {
    // Given
    Path chart =
        dependency ? ParentChart.write(folder, "ha") : Checkout.root().resolve("helm/mainstay");
    String debug = (dependency ? "ha." : "") + "operator.logLevel=DEBUG";
    var helm = new Helm(cluster, Mainstay.NAMESPACE, chart, program);
    mainstay.uninstall();
    taint(TAINT + "=true:NoSchedule");
    try {
      // When, then
      helm.install();
      awaitReplicas("INFO INFO INFO");
      assertThat(helm.upgrade(true, debug)).contains("REVISION: 2").doesNotContain("kubectl apply");
      awaitReplicas("DEBUG DEBUG DEBUG");
      helm.uninstall();
      awaitReplicas("");
      assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1);
    } finally {
      taint(TAINT + "-");
      installAgain();
    }
  }

  /** Without an operator, the status keeps its last values, so they prove nothing. */
  private static void installAgain() {
    var outdated = mainstay.endpoint().getStatus().probe();
    var _ =
        Mainstay.install(cluster)
            .awaitEndpoint(
                "the new operator has written the status",
                LONG,
                e -> !Objects.equals(outdated, e.getStatus().probe()));
  }

  private static void taint(String taint) {
    cluster.kubectl("taint", "nodes", "--all", taint).orThrow("taint " + taint);
  }

  private static void awaitReplicas(String logLevels) {
    var _ =
        Waiting.untilSeen(
            "the operator's pods have the log levels [" + logLevels + "]",
            Duration.ofMinutes(2),
            Duration.ofSeconds(1),
            () ->
                Pods.all(
                    cluster, OperatorUpgradeE2E.LOG_LEVEL, "-l", "mainstay.dev/component=operator"),
            logLevels::equals);
  }
}
