package dev.mainstay.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lab itself. If this test fails, the results of all other e2e tests mean nothing. */
@RequiresDocker
class LabIT {
  private static final String CONTAINER = "mainstay-lab-lab-it-cp-1";

  private static KubeadmCluster cluster;
  private static LabNode node;

  @BeforeAll
  static void start() {
    cluster = KubeadmCluster.named("lab-it").controlPlaneNodes(1).subnet("172.30.8.0/24").start();
    node = cluster.controlPlaneNodes().getFirst();
  }

  @AfterAll
  static void stop() {
    KubeadmCluster.remove("lab-it");
  }

  @Test
  void nodeReturnsAfterPowerFailure() {
    // Given
    try (OutageProbe probe = OutageProbe.to(node.address(), 6443).start()) {

      // When
      cluster.faults().killNode(node);
      Waiting.sleep(Duration.ofSeconds(1));
      cluster.faults().startNode(node);
      cluster.awaitReady(node);
      boolean quiet = probe.awaitQuiet(Duration.ofSeconds(2), Duration.ofSeconds(60));

      // Then
      assertThat(quiet).isTrue();
      OutageReport report = probe.stop();
      assertThat(report.longestOutageMillis()).as(report.summary()).isGreaterThan(1_000);
      assertThat(cluster.kubectl("get", "nodes").orThrow("get nodes")).contains("cp-1");
    }
  }

  @Test
  void nodeWithoutNetworkDoesNotAnswer() {
    // Given
    try (OutageProbe probe = OutageProbe.to(node.address(), 6443).start()) {

      // When
      cluster.faults().cutNetwork(node);
      Waiting.sleep(Duration.ofMillis(500));
      cluster.faults().restoreNetwork(node);
      boolean quiet = probe.awaitQuiet(Duration.ofSeconds(1), Duration.ofSeconds(30));

      // Then
      assertThat(quiet).isTrue();
      OutageReport report = probe.stop();
      assertThat(report.longestOutageMillis()).as(report.summary()).isGreaterThan(400);
    }
  }

  @Test
  void processCanBeFrozenAndContinued() {
    // Given
    try (OutageProbe probe = OutageProbe.to(node.address(), 6443).start()) {

      // When
      cluster.faults().killProcess(node, "^kube-apiserver", "STOP");
      Waiting.sleep(Duration.ofMillis(1_500));
      cluster.faults().killProcess(node, "^kube-apiserver", "CONT");
      boolean quiet = probe.awaitQuiet(Duration.ofSeconds(1), Duration.ofSeconds(30));

      // Then
      assertThat(quiet).isTrue();
      assertThat(probe.stop().failuresByKind()).containsKey(OutageReport.Failure.TIMEOUT);
    }
  }

  @Test
  void dumpHasResourcesButNoSecret(@TempDir Path folder) throws IOException {
    // Given
    cluster.kubectl("create", "secret", "generic", "s", "--from-literal=k=v").orThrow("create");

    // When
    ClusterDump.write(new EvidenceFolder(folder));

    // Then
    Path resources = folder.resolve(CONTAINER).resolve("resources");
    assertThat(resources.resolve("pods.yaml")).content().contains("name: kube-apiserver-cp-1");
    try (Stream<Path> files = Files.list(resources)) {
      assertThat(files)
          .allSatisfy(file -> assertThat(file).content().doesNotContain("kind: Secret"));
    }
  }

  @Test
  void dumpHasLogsOfDeadNode(@TempDir Path folder) {
    // Given
    cluster.faults().killNode(node);
    try {
      // When
      ClusterDump.write(new EvidenceFolder(folder));
    } finally {
      cluster.faults().startNode(node);
      cluster.awaitReady(node);
    }

    // Then
    assertThat(folder.resolve(CONTAINER).resolve("log"))
        .isDirectoryContaining("glob:**/kubelet.log")
        .isDirectoryRecursivelyContaining("glob:**/kube-apiserver/*.log");
  }
}
