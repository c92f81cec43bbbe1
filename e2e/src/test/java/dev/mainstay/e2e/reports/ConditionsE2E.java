package dev.mainstay.e2e.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A firewall in front of the clients' port, and the time that tells whether a status is current.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConditionsE2E {
  private static final Duration LIMIT = Duration.ofSeconds(100);
  private static final String CRD = "crd/controlplaneendpoints.mainstay.dev";
  private static final String PROBE =
      "/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/probe";

  private final Mainstay mainstay = SharedCluster.settled();
  private final KubeadmCluster cluster = mainstay.cluster();

  @Test
  @Order(1)
  void idleStatusIsRenewedAndItsProbesLeaveNoErrorsInTheLog() {
    // Given
    await("Available", "True", "from another control-plane node.");
    await("HolderUnique", "True", "no other machine answers");
    String before = time();

    // When
    var _ =
        Waiting.untilSeen(
            "a new time", LIMIT, Duration.ofSeconds(2), this::time, t -> !t.equals(before));

    // Then
    assertThat(mainstay.tables().lines().filter(line -> line.contains(" OBSERVED")))
        .as(mainstay.tables())
        .hasSize(2);
    assertThat(mainstay.replicas().page(mainstay.holder(), "/metrics"))
        .contains(
            "mainstay_status_timestamp_seconds{kind=\"ControlPlaneEndpoint\",name=\"main\"}",
            "mainstay_status_timestamp_seconds{kind=\"EtcdTopology\",name=\"main\"}");
    assertThat(apiServerLogSince(before)).noneMatch(line -> line.contains("TLS handshake error"));
  }

  @Test
  @Order(2)
  void firewallThatDropsTheClientsPortIsNamed() {
    try {
      // When
      nft(
          """
          add table ip blocked
          add chain ip blocked in { type filter hook input priority 0; }
          add rule ip blocked in iifname eth0 ip daddr %s tcp dport %d ct state new drop
          """
              .formatted(mainstay.virtualIp(), Mainstay.PORT));

      // Then
      await("Available", "False", "port 6443");
      await("Ready", "False", "a firewall drops them");
    } finally {
      nft("delete table ip blocked");
    }
    await("Available", "True", "from another control-plane node");
  }

  @Test
  @Order(3)
  void olderDefinitionEndsReadyUntilItIsReplaced() {
    // Given
    JsonNode schema = cluster.kubectl("get", CRD, "-o", "json").json("get " + CRD).at(PROBE);
    patchDefinition("\"op\": \"remove\"");
    try {
      // When
      mainstay.change("{\"paused\": true}");

      // Then
      await("Ready", "False", "status.probe");
      assertThat(mainstay.kernelHolders(cluster.controlPlaneNodes())).hasSize(1);
    } finally {
      patchDefinition("\"op\": \"add\", \"value\": " + schema);
      mainstay.change("{\"paused\": false}");
    }
    await("Ready", "True", "");
  }

  @Test
  @Order(4)
  void blockedHandshakesAreAWarningUntilTheRuleIsAdded() {
    String nodes =
        String.join(", ", cluster.controlPlaneNodes().stream().map(LabNode::address).toList());
    String between =
        "iifname eth0 ip saddr { %1$s } ip daddr { %1$s } tcp dport %2$d"
            .formatted(nodes, Mainstay.PORT);
    awaitWarning(false);
    try {
      // When
      nft(
          """
          add table ip blocked
          add chain ip blocked in { type filter hook input priority 0; }
          add rule ip blocked in %s ct state new drop
          """
              .formatted(between));

      // Then
      awaitWarning(true);

      // When
      nft("insert rule ip blocked in %s accept".formatted(between));

      // Then
      awaitWarning(false);
    } finally {
      nft("delete table ip blocked");
    }
  }

  private void awaitWarning(boolean shown) {
    LabNode node = cluster.controlPlaneNodes().getFirst();
    String metric =
        "mainstay_warning{kind=\"ControlPlaneEndpoint\",name=\"main\",reason=\"HandshakesBlocked\"}";
    var _ =
        Waiting.untilSeen(
            "list, metric and page have the warning: " + shown,
            LIMIT,
            Duration.ofSeconds(1),
            () ->
                List.of(
                    Objects.requireNonNull(mainstay.endpoint().getStatus().warnings()).stream()
                        .anyMatch(one -> one.reason().equals("HandshakesBlocked")),
                    mainstay.replicas().page(node, "/metrics").contains(metric),
                    mainstay.replicas().page(node, "/").contains("main, HandshakesBlocked: ")),
            seen -> !seen.contains(!shown));
  }

  private void await(String type, String status, String message) {
    Condition seen =
        Waiting.untilSeen(
            "%s is %s and says '%s'".formatted(type, status, message),
            LIMIT,
            Duration.ofSeconds(1),
            () -> Conditions.find(mainstay.endpoint(), type).orElseThrow(),
            c -> c.status().equals(status) && c.message().contains(message));
    System.out.println(seen);
  }

  private String time() {
    return Objects.requireNonNull(mainstay.endpoint().getStatus().probe()).time();
  }

  private List<String> apiServerLogSince(String time) {
    return cluster
        .kubectl(
            "logs",
            "-n",
            "kube-system",
            "-l",
            "component=kube-apiserver",
            "--tail=-1",
            "--since-time=" + time)
        .orThrow("logs of the API servers")
        .lines()
        .toList();
  }

  private void nft(String commands) {
    cluster
        .controlPlaneNodes()
        .forEach(
            node ->
                cluster
                    .exec(node, "nft", commands.strip().replace("\n", "; "))
                    .orThrow("nft " + commands));
  }

  private void patchDefinition(String operation) {
    String patch = "[{\"path\": \"%s\", %s}]".formatted(PROBE, operation);
    cluster.kubectl("patch", CRD, "--type=json", "-p", patch).orThrow("patch " + CRD);
  }
}
