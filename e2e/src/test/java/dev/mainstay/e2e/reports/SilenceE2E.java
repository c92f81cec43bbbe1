package dev.mainstay.e2e.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Without changes the operator writes nothing. The metrics of the API servers count the writes. */
@RequiresDocker
class SilenceE2E {
  private static final Pattern WRITE =
      Pattern.compile(
          "apiserver_request_total\\{.*resource=\"(controlplaneendpoints|etcdtopologies|daemonsets"
              + "|configmaps)\".*verb=\"(APPLY|PATCH|POST|PUT|DELETE)\".*\\} (\\d+)");

  /**
   * Long enough for a periodic reconcile of each resource. Too short for two heartbeats of a
   * resource, one every minute.
   */
  private static final Duration WATCHED = Duration.ofSeconds(40);

  /** Time for the last status updates after the cluster has become healthy. */
  private static final Duration AFTER_SETTLING = Duration.ofSeconds(5);

  /** On a busy machine a member of etcd may become slow, and that is written. */
  private static final int ATTEMPTS = 3;

  @Test
  void writesNothingWithoutChanges() {
    for (int attempt = 1; ; attempt++) {
      Mainstay mainstay = SharedCluster.settled();
      mainstay.awaitSafe(SharedCluster.LONG);
      var _ =
          mainstay.awaitEndpoint(
              "the control plane has recovered from earlier scenarios",
              SharedCluster.LONG,
              e ->
                  Conditions.status(e, "ComponentsHealthy").equals("True")
                      && Conditions.status(e, "TokensAccepted").equals("True"));
      var _ =
          mainstay.awaitEndpoint(
              "the certificates that the backup pods have read on each node have arrived",
              SharedCluster.LONG,
              e ->
                  Conditions.find(e, "CertificatesValid")
                      .filter(c -> c.message().contains("Not checked: the kubelets' rotating"))
                      .isPresent());
      Waiting.sleep(AFTER_SETTLING);
      EtcdTopologyStatus before = mainstay.topology().getStatus().withoutReadings();
      ControlPlaneEndpointStatus endpoint = withoutHeartbeat(mainstay);
      Map<String, Long> written = writtenMeanwhile(mainstay.cluster());
      EtcdTopologyStatus after = mainstay.topology().getStatus().withoutReadings();
      if (before.equals(after) || attempt == ATTEMPTS) {
        assertThat(withoutHeartbeat(mainstay)).isEqualTo(endpoint);
        assertSilence(written);
        return;
      }
      System.out.printf("etcd changed meanwhile%n  from %s%n  to   %s%n", before, after);
    }
  }

  private static ControlPlaneEndpointStatus withoutHeartbeat(Mainstay mainstay) {
    ControlPlaneEndpointStatus status = mainstay.endpoint().getStatus();
    return status.with(status.conditions(), null);
  }

  private static Map<String, Long> writtenMeanwhile(KubeadmCluster cluster) {
    Map<String, Long> before = writes(cluster);
    assertThat(before)
        .as("what was written while settling is counted")
        .containsKeys("controlplaneendpoints", "etcdtopologies", "daemonsets", "configmaps");

    Waiting.sleep(WATCHED);
    Map<String, Long> after = writes(cluster);
    after.replaceAll((resource, count) -> count - before.getOrDefault(resource, 0L));
    System.out.println("writes in " + WATCHED.toSeconds() + " s at rest: " + after);
    return after;
  }

  private static void assertSilence(Map<String, Long> written) {
    assertThat(written.getOrDefault("controlplaneendpoints", 0L))
        .as("one heartbeat a minute")
        .isLessThanOrEqualTo(1);
    assertThat(written.getOrDefault("daemonsets", 0L)).isZero();
    assertThat(written.getOrDefault("configmaps", 0L)).isZero();
    assertThat(written.getOrDefault("etcdtopologies", 0L))
        .as("one heartbeat a minute")
        .isLessThanOrEqualTo(1);
  }

  private static Map<String, Long> writes(KubeadmCluster cluster) {
    Map<String, Long> sum = new TreeMap<>();
    for (LabNode node : cluster.controlPlaneNodes()) {
      String metrics =
          cluster
              .exec(
                  node,
                  "kubectl",
                  "--kubeconfig=/etc/kubernetes/admin.conf",
                  "--server=https://" + node.address() + ":6443",
                  "get",
                  "--raw",
                  "/metrics")
              .orThrow("metrics of " + node.name());
      for (String line : metrics.split("\n", -1)) {
        Matcher m = WRITE.matcher(line);
        if (m.find()) {
          sum.merge(m.group(1), Long.parseLong(m.group(3)), Long::sum);
        }
      }
    }
    return sum;
  }
}
