package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Helm;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.chart.Chart;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Ways to install Mainstay. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InstallationE2E {
  private static final String NAME = "installation";

  @AfterEach
  void removeOwnCluster() {
    KubeadmCluster.remove(NAME);
  }

  /** Argo CD does not run here, so kubectl applies the same parts in the same order. */
  @Test
  @Order(1) // between the other tests it would cost a second start of the shared cluster
  void partsOfTheGitOpsFoldersInstallMainstay() throws IOException {
    // Given
    SharedCluster.remove();
    KubeadmCluster cluster = Mainstay.threeNodes(NAME).start();

    // When
    for (Path definition : files("crds/generated")) {
      cluster.apply(Files.readString(definition));
    }
    cluster
        .kubectl("create", "namespace", Mainstay.NAMESPACE)
        .orThrow("create namespace " + Mainstay.NAMESPACE);
    String chart = yaml(Chart.render(Map.of("crds.enabled", false, "dashboards.enabled", true)));
    cluster.apply(chart);
    for (Path resource : files("gitops/control-plane")) {
      cluster.apply(Files.readString(resource).replace("172.30.0.100", cluster.virtualIp(0)));
    }

    // Then
    Mainstay.installed(cluster).awaitSettled(3, 1, LONG);
    assertNoDifference(cluster, chart);
  }

  /** A tool for GitOps would apply such a difference again and again. */
  private static void assertNoDifference(KubeadmCluster cluster, String manifests) {
    LabNode node = cluster.liveControlPlaneNode();
    cluster.write(node, "/etc/lab/diff.yaml", manifests);
    ExecResult difference =
        cluster.exec(node, "kubectl", "diff", "--server-side", "-f", "/etc/lab/diff.yaml");
    assertThat(difference.exitCode()).as(difference.stdout() + difference.stderr()).isZero();
  }

  private static List<Path> files(String folder) throws IOException {
    try (Stream<Path> files = Files.list(Checkout.root().resolve(folder))) {
      return files.sorted().toList();
    }
  }

  private static String yaml(List<JsonNode> objects) {
    return objects.stream().map(Serialization::asYaml).collect(Collectors.joining("---\n"));
  }

  @Test
  void secondInstallationIsRefused() {
    // Given
    KubeadmCluster cluster = SharedCluster.settled().cluster();

    // Then
    assertThatThrownBy(() -> new Helm(cluster, "other").install())
        .hasMessageContaining("Mainstay is installed in namespace mainstay-system already");
  }

  /** Argo CD renders the chart without a look at the cluster, and applies it by force. */
  @Test
  void secondInstallationWithoutHelmIsRefused() {
    // Given
    KubeadmCluster cluster = SharedCluster.settled().cluster();
    LabNode node = cluster.liveControlPlaneNode();
    cluster.write(node, "/etc/lab/second.yaml", yaml(Chart.render("other", Map.of())));

    // When
    ExecResult applied =
        cluster.exec(
            node,
            "kubectl",
            "apply",
            "--server-side",
            "--force-conflicts",
            "--dry-run=server",
            "-f",
            "/etc/lab/second.yaml");

    // Then: one cluster-wide binding, and three in the namespaces of Kubernetes
    assertThat(applied.stderr().lines())
        .filteredOn(line -> line.contains("installed in namespace mainstay-system already"))
        .hasSize(4);
  }

  @Test
  void olderDefinitionIsReportedOnItsResources() {
    // Given
    Mainstay mainstay = SharedCluster.settled();
    KubeadmCluster cluster = mainstay.cluster();
    String field =
        "/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/failover/properties/history";
    String crd = "crd/controlplaneendpoints.mainstay.dev";
    JsonNode history = cluster.kubectl("get", crd, "-o", "json").json("get " + crd).at(field);
    patch(cluster, crd, Map.of("op", "remove", "path", field));
    try {
      // When
      cluster
          .kubectl(
              "delete", "pods", "-n", Mainstay.NAMESPACE, "-l", "mainstay.dev/component=operator")
          .orThrow("restart of the operator");

      // Then
      var _ =
          Waiting.untilSeen(
              "an Event names the missing field",
              LONG,
              Duration.ofSeconds(2),
              () ->
                  cluster
                      .kubectl("get", "events", "--field-selector=reason=DefinitionOutdated")
                      .orThrow("get events"),
              events -> events.contains("It lacks status.failover.history"));
    } finally {
      patch(cluster, crd, Map.of("op", "add", "path", field, "value", history));
    }
  }

  private static void patch(KubeadmCluster cluster, String object, Map<String, Object> operation) {
    cluster
        .kubectl("patch", object, "--type=json", "-p", Serialization.asJson(List.of(operation)))
        .orThrow("patch " + object);
  }
}
