package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * No API server allows anonymous access, as in k3s, RKE2, k0s and Talos. Each test begins where the
 * one before it has ended.
 */
@RequiresDocker
@Tag("whole")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NoAnonymousAccessE2E {
  private static final String CLUSTER = "no-anonymous";
  private static final String SECRET = "mainstay-health-check";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private KubeadmCluster cluster;
  private Mainstay mainstay;

  @BeforeAll
  void installTheChart() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(CLUSTER).start();
    AnonymousAccess.allow(cluster, cluster.nodes(), false);
    // A test deletes the account of the health checks.
    mainstay = Mainstay.install(cluster, "deletionGuard.enabled=false");
  }

  @AfterAll
  void removeTheCluster() {
    KubeadmCluster.remove(CLUSTER);
  }

  @Test
  @Order(1)
  void firstInstallationNeedsNoSetting() {
    // When
    cluster.apply(mainstay.endpointSample());

    // Then
    awaitConditions("True");
    awaitServedWithChecksThatGet("200");
  }

  @Test
  @Order(2)
  void podsStartAndServeWithRevokedToken() {
    // Given: the token of a deleted account. While the account exists, a Secret of the same name
    // would make its token valid again.
    String revoked =
        kubectl("get", "secret", SECRET, "-o", "go-template={{base64decode .data.token}}");
    kubectl("delete", "secret,serviceaccount", SECRET);
    kubectl("create", "secret", "generic", SECRET, "--from-literal=token=" + revoked);

    // When
    restart("lb-a", "lb-b");

    // Then
    awaitServedWithChecksThatGet("401");
    awaitConditions("Unknown");
  }

  @Test
  @Order(3)
  void podsStartAndServeWithoutToken() {
    // Given
    kubectl("delete", "secret", SECRET);

    // When
    restart("lb-a", "lb-b");

    // Then
    awaitServedWithChecksThatGet("401");
    awaitConditions("Unknown");
    assertThat(Conditions.find(mainstay.endpoint(), "BackendsHealthy").orElseThrow().message())
        .contains(SECRET, "helm upgrade");
  }

  @Test
  @Order(4)
  void upgradeOfTheChartBringsTheTokenBackWithoutRestart() {
    // Given
    String pods = loadBalancers();

    // When
    mainstay = Mainstay.install(cluster);

    // Then
    awaitServedWithChecksThatGet("200");
    awaitConditions("True");
    assertThat(loadBalancers()).isEqualTo(pods);
  }

  @Test
  @Order(5)
  void orphanedPodsKeepTheTokenWithoutTheChart() {
    // Given
    mainstay.delete("main");
    mainstay.uninstall();

    // When
    restart("lb-a", "lb-b", "vip");

    // Then
    awaitServedWithChecksThatGet("200");
    Waiting.sleep(Duration.ofSeconds(20)); // longer than the lifetime of an address
    assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1);
  }

  /** The other conditions about the data plane have to be True. */
  private void awaitConditions(String backendsHealthy) {
    List<String> others =
        List.of(
            "Ready",
            "Available",
            "FaultTolerant",
            "HolderUnique",
            "ConfigurationApplied",
            "CertificateCoversEndpoint");
    mainstay.awaitEndpoint(
        "BackendsHealthy is %s, and %s are True".formatted(backendsHealthy, others),
        LONG,
        e ->
            Conditions.status(e, "BackendsHealthy").equals(backendsHealthy)
                && others.stream().allMatch(type -> Conditions.status(e, type).equals("True")));
  }

  private void awaitServedWithChecksThatGet(String code) {
    String server = "https://%s:%d".formatted(mainstay.virtualIp(), Mainstay.PORT);
    for (LabNode node : cluster.nodes()) {
      AnonymousAccess.awaitCheckCodes(cluster, node, code);
      var _ =
          Waiting.untilSeen(
              "kubectl on %s is served by %s".formatted(node.name(), server),
              LONG,
              PAUSE,
              () -> cluster.exec(node, "kubectl", "--server", server, "get", "--raw", "/readyz"),
              answer -> answer.exitCode() == 0);
    }
  }

  /** Replaces the pods of one component after the other, on all nodes at once. */
  private void restart(String... components) {
    for (String component : components) {
      String label = "--selector=mainstay.dev/component=" + component;
      kubectl("delete", "pods", label, "--grace-period=3");
      var _ =
          Waiting.untilSeen(
              "three new pods of " + component + " are ready",
              LONG,
              PAUSE,
              () -> Pods.all(cluster, "{..conditions[?(@.type==\"Ready\")].status}", label),
              "True True True"::equals);
    }
  }

  private String loadBalancers() {
    return Pods.all(
        cluster,
        "{.items[*].status.containerStatuses[*].containerID}",
        "--selector=mainstay.dev/component in (lb-a,lb-b)");
  }

  private String kubectl(String... arguments) {
    String[] all =
        Stream.concat(Stream.of("-n", Mainstay.NAMESPACE), Arrays.stream(arguments))
            .toArray(String[]::new);
    return cluster.kubectl(all).orThrow("kubectl " + arguments[0] + " " + arguments[1]);
  }
}
