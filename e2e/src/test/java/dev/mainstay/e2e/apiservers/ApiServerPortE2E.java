package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** An endpoint on port 6443. The API servers use this port on all addresses of their nodes. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApiServerPortE2E {
  private static final String NAME = "same-port";
  private static final int PORT = 6443;

  /** Time for the agent's next check, two checks by keepalived, and the failover. */
  private static final Duration STANDS_IN = Duration.ofSeconds(5);

  private static final Duration QUIET = Duration.ofSeconds(3);

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private String address;
  private LabNode holder;

  /**
   * Set by a test that leaves its endpoint to the next one, which saves a roll-out. The check of
   * the removal then covers the faults of both.
   */
  private boolean keepEndpoint;

  @BeforeEach
  void apply() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    address = cluster.virtualIp(6);
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: %s}
        spec: {port: %d, deletionPolicy: Delete, virtualIPs: [{address: %s}]}
        """
            .formatted(NAME, PORT, address));
    mainstay.awaitEndpoint(
        NAME, "it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
    holder = cluster.node(cluster.kernelHolders(address, cluster.nodes()).getFirst());
  }

  @AfterEach
  void remove() {
    if (keepEndpoint) {
      return;
    }
    mainstay.delete(NAME);
    for (LabNode node : cluster.nodes()) {
      // One table remains. It belongs to the other endpoint.
      assertThat(shell(node, "nft list tables | grep -c mainstay_").strip()).isEqualTo("1");
    }
  }

  /** Without the load balancer, clients would only reach the holder's own API server. */
  @Test
  @Order(4)
  void otherApiServersAnswerWhenHoldersApiServerIsDown() {
    try (OutageProbe probe = probe().start()) {
      // When
      cluster.faults().stopApiServer(holder);
      try {
        // Then
        assertThat(probe.awaitQuiet(QUIET, Duration.ofSeconds(20))).isTrue();
        assertThat(cluster.kernelHolders(address, cluster.nodes())).containsExactly(holder.name());
      } finally {
        cluster.faults().startApiServer(holder);
      }
      OutageReport seen = probe.stop();
      System.out.println("API server of the holder away: " + seen.summary());
    }
  }

  @Test
  @Order(2)
  void apiServerAnswersWithoutLoadBalancers() {
    try (OutageProbe probe = probe().start()) {
      // When
      signalKubelets("STOP"); // they would replace the load balancers after some seconds
      mainstay.signalLoadBalancers(NAME, cluster.nodes(), "STOP");
      try {
        Waiting.sleep(STANDS_IN);

        // Then
        assertThat(probe.awaitQuiet(QUIET, QUIET.plusSeconds(2))).isTrue();
        assertThat(cluster.kernelHolders(address, cluster.nodes())).hasSize(1);
      } finally {
        mainstay.signalLoadBalancers(NAME, cluster.nodes(), "CONT");
        signalKubelets("CONT");
      }
      assertThat(probe.awaitQuiet(QUIET, Duration.ofMinutes(1))).isTrue();
      OutageReport seen = probe.stop();
      System.out.println("no load balancer anywhere: " + seen.summary());
    }
  }

  @Test
  @Order(1)
  void ruleOfAnotherProgramIsNamedOnTheResource() {
    // Given
    String rules =
        """
        add table ip lab_rival
        add chain ip lab_rival pre { type nat hook prerouting priority -150; policy accept; }
        add rule ip lab_rival pre ip daddr %s tcp dport %d redirect to :%d
        """
            .formatted(address, PORT, PORT);
    try (OutageProbe probe = probe().patient().start()) {
      // When
      shell(holder, "nft '" + rules + "'");
      try {
        // Then
        awaitRedirectProblem("table ip lab_rival");
      } finally {
        shell(holder, "nft delete table ip lab_rival");
      }
      awaitConfigurationApplied("True", "");
      OutageReport seen = probe.stop();
      assertThat(seen.failed()).as("without a load balancer: " + seen.summary()).isZero();
    }
    keepEndpoint = true;
  }

  /** Only the process that created a table with an owner can change it. */
  @Test
  @Order(3)
  void refusalOfNftIsNamedOnTheResource() {
    // Given
    String table = "mainstay_" + (mainstay.endpoint(NAME).getStatus().ports().status() - 9440) / 10;
    String take = "delete table ip %1$s; add table ip %1$s { flags owner; }".formatted(table);

    // When
    shell(holder, "(echo '%s'; sleep 600) | nft -i >/dev/null 2>&1 &".formatted(take));
    // The deletion resets the connections that the table redirects, so the probe begins after it.
    Waiting.until(
        "another process owns " + table,
        Duration.ofMinutes(1),
        Duration.ofMillis(100),
        () ->
            cluster
                .exec(holder, "nft", "list", "table", "ip", table)
                .stdout()
                .contains("flags owner"));
    try (OutageProbe probe = probe().patient().start()) {
      try {
        // Then
        awaitRedirectProblem("Operation not permitted");
      } finally {
        shell(holder, "pkill -x nft; pkill -f '^sleep 600'");
      }
      awaitConfigurationApplied("True", "");
      OutageReport seen = probe.stop();
      assertThat(seen.failed()).as("the API server answers: " + seen.summary()).isZero();
    }
    keepEndpoint = true;
  }

  private void awaitRedirectProblem(String problem) {
    awaitConfigurationApplied("False", holder.name() + " (");
    awaitConfigurationApplied("False", problem);
  }

  private void awaitConfigurationApplied(String status, String text) {
    var _ =
        mainstay.awaitEndpoint(
            NAME,
            "ConfigurationApplied is " + status + ", with: " + text,
            Duration.ofMinutes(2),
            e ->
                Conditions.find(e, "ConfigurationApplied")
                    .filter(c -> c.status().equals(status) && c.message().contains(text))
                    .isPresent());
  }

  private void signalKubelets(String signal) {
    cluster.nodes().forEach(node -> cluster.faults().killProcess(node, "^kubelet", signal));
  }

  private OutageProbe.Builder probe() {
    return OutageProbe.to(address, PORT).every(Duration.ofMillis(50));
  }

  private String shell(LabNode node, String script) {
    return cluster.exec(node, "sh", "-c", script).orThrow(script + " on " + node.name());
  }
}
