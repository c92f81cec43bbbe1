package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.NodeStatus;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** API servers that run but do not answer the health checks of HAProxy. */
@RequiresDocker
@Tag("whole")
class ApiServerFaultsE2E {
  private static final String API_SERVER = "^kube-apiserver";

  /** The label by which Mainstay selects its nodes. */
  private static final String LABEL = "node-role.kubernetes.io/control-plane";

  /** One API server answers 401 to an anonymous health check, and the others answer 200. */
  @Test
  void anonymousAccessDisabled() {
    try (Scene scene = Scene.underLoad()) {
      LabNode node = scene.others().getFirst();
      AnonymousAccess.allow(scene.cluster(), List.of(node), false);
      try {
        AnonymousAccess.awaitCheckCodes(scene.cluster(), scene.holder(), "200");
        scene.awaitCondition("BackendsHealthy", "True", m -> true);
        scene.awaitServed("with an API server that knows nobody");
      } finally {
        AnonymousAccess.allow(scene.cluster(), List.of(node), true);
      }

      scene.whole("anonymous access off and on");

      assertThat(scene.mainstay().holder()).isEqualTo(scene.holder());
    }
  }

  /**
   * Two API servers hang, and the node of the third one loses its label. HAProxy must keep the
   * third one until another one answers.
   */
  @Test
  void keepsLastApiServerThatAnswers() {
    try (Scene scene = Scene.underLoad()) {
      String leaver = scene.holder().name();
      long known = Failovers.total(scene.mainstay().endpoint());
      Instant alone;
      hang(scene, "STOP");
      try {
        scene.awaitCondition("BackendsHealthy", "False", m -> m.contains("1 of 3"));
        scene.awaitServed("with one API server left");
        alone = Instant.now();
        scene.cluster().kubectl("label", "node", leaver, LABEL + "-").orThrow("unlabel");
        scene.awaitCondition(
            "Ready",
            "False",
            m -> m.contains("spec.nodeSelector no longer matches Node " + leaver + ","));
        Waiting.sleep(Duration.ofSeconds(5));
        scene.awaitServed("while it is held");
        assertThat(Failovers.total(scene.mainstay().endpoint())).isEqualTo(known);
      } finally {
        hang(scene, "CONT");
        scene.cluster().kubectl("label", "node", leaver, LABEL + "=").orThrow("label again");
      }

      OutageReport seen = scene.whole("the last API server that answers");

      // Only requests that a server had accepted before it hung may fail.
      Instant since = alone;
      assertThat(seen.failures()).as(seen.summary()).allMatch(a -> a.start().isBefore(since));
    }
  }

  /**
   * The kubelet may see the changed pod before it sees the changed ConfigMap. By itself it would
   * read the ConfigMap again only at its next sync. The test puts that off for an hour instead of
   * limiting the time, because the kubelet may need a minute to watch the ConfigMap again.
   */
  @Test
  void newConfigurationArrivesAfterApiServerWasKilled() {
    try (Scene scene = Scene.begin()) {
      LabNode node = scene.others().getFirst();
      String before = reportedHash(scene, node);
      String added = scene.cluster().virtualIp(1);
      setSyncFrequency(scene, node, "1h");
      try {
        scene.cluster().faults().killProcess(node, API_SERVER, "KILL");
        addresses(scene, scene.mainstay().virtualIp(), added);
        Waiting.until(
            "the API server of %s is back, and a text with %s is written"
                .formatted(node.name(), added),
            LONG,
            Duration.ofMillis(500),
            () -> isReady(scene, node) && written(scene, node).contains(added));
        Waiting.until(
            "keepalived of " + node.name() + " has the new configuration",
            LONG,
            Duration.ofMillis(500),
            () -> !List.of(before, "").contains(reportedHash(scene, node)));
      } finally {
        addresses(scene, scene.mainstay().virtualIp());
        setSyncFrequency(scene, node, "1m");
      }

      scene.whole("an address added while an API server was away");
    }
  }

  private static void setSyncFrequency(Scene scene, LabNode node, String time) {
    String script =
        """
        sed -i -e '/^syncFrequency:/d' -e '1i syncFrequency: %s' /var/lib/kubelet/config.yaml
        systemctl stop kubelet
        systemctl start kubelet
        """
            .formatted(time);
    scene.cluster().exec(node, "sh", "-ec", script).orThrow(script);
    scene.cluster().awaitReady(node);
    scene.mainstay().awaitSettled(3, 1, LONG);
  }

  private static void addresses(Scene scene, String... addresses) {
    String list = Stream.of(addresses).map("{\"address\":\"%s\"}"::formatted).collect(joining(","));
    scene.mainstay().change("{\"virtualIPs\":[%s]}".formatted(list));
  }

  private static boolean isReady(Scene scene, LabNode node) {
    return scene
            .cluster()
            .exec(node, "curl", "-skf", "-m", "2", "https://127.0.0.1:6443/readyz")
            .exitCode()
        == 0;
  }

  /** Returns the keepalived configuration that the operator wrote for this node. */
  private static String written(Scene scene, LabNode node) {
    return scene
        .cluster()
        .kubectl("get", "configmap", "mainstay-main-vip", "-n", Mainstay.NAMESPACE, "-o", "json")
        .json("get configmap")
        .path("data")
        .path(node.name() + ".conf")
        .asText();
  }

  /** Returns the hash of the active keepalived configuration from the status, or "". */
  private static String reportedHash(Scene scene, LabNode node) {
    return scene.mainstay().endpoint().getStatus().nodes().stream()
        .filter(n -> n.name().equals(node.name()))
        .map(NodeStatus::configHash)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }

  private static void hang(Scene scene, String signal) {
    for (LabNode node : scene.others()) {
      // Ignore errors: the kubelet may have replaced an API server that hung for too long.
      scene
          .cluster()
          .exec(node, "sh", "-c", "pkill -%s -f '%s'; true".formatted(signal, API_SERVER));
    }
  }
}
