package dev.mainstay.e2e.reports;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One API server has another service account key than the rest. */
@RequiresDocker
@Tag("whole")
class ServiceAccountKeyE2E {
  private static final String OTHER_KEY =
      """
      mkdir kept
      mv sa.key sa.pub kept
      openssl genrsa -out sa.key 2048
      openssl rsa -in sa.key -pubout -out sa.pub
      """;

  @Test
  void warningNamesTheNodeAndTheEndpointStaysReady() {
    // Given
    Mainstay mainstay = SharedCluster.settled();
    KubeadmCluster cluster = mainstay.cluster();
    LabNode node = cluster.others(mainstay.replicas().leader()).getLast();
    awaitTokens(mainstay, "True", "accepts");
    try {
      // When
      changeKey(cluster, node, OTHER_KEY);

      // Then
      awaitTokens(mainstay, "False", "service account key of " + node.name() + ".");
      mainstay.awaitSettled(3, 1, LONG);
      var _ =
          Waiting.untilSeen(
              "a Warning names the node",
              LONG,
              Duration.ofSeconds(2),
              () ->
                  cluster
                      .read("/api/v1/events?fieldSelector=type=Warning,reason=KeysDiffer")
                      .orThrow("get events"),
              events -> events.contains("key of " + node.name()));
    } finally {
      changeKey(cluster, node, "mv kept/* .; rmdir kept");
    }
    awaitTokens(mainstay, "True", "accepts");
  }

  private static void changeKey(KubeadmCluster cluster, LabNode node, String commands) {
    cluster.exec(node, "sh", "-ec", "cd /etc/kubernetes/pki; " + commands).orThrow(commands);
    var _ = cluster.faults().killProcess(node, "^kube-apiserver", "KILL");
    StaticPods.awaitReady(cluster, node);
  }

  private static void awaitTokens(Mainstay mainstay, String status, String text) {
    var _ =
        mainstay.awaitEndpoint(
            "TokensAccepted is " + status + ": " + text,
            LONG,
            e ->
                Conditions.find(e, "TokensAccepted")
                    .filter(c -> c.status().equals(status) && c.message().contains(text))
                    .isPresent());
  }
}
