package dev.mainstay.e2e.rollout;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NextImage;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes of a running endpoint. They are rolled out on all nodes, and no new connection fails. */
@RequiresDocker
@Tag("whole")
class RollOutE2E {
  @AfterEach
  void restoreSettings() {
    SharedCluster.imageBack();
    Mainstay mainstay = SharedCluster.settled();
    mainstay.cluster().apply(mainstay.endpointSample());
    SharedCluster.settled();
  }

  /** All HAProxy processes are replaced. The address does not move. */
  @Test
  void loadBalancerSettings() {
    assertNoConnectionFails(
        "roll-out of HAProxy's settings",
        "{\"loadBalancer\":{\"timeouts\":{\"idleSeconds\":600}}}");
  }

  /** keepalived reloads its configuration on each node. */
  @Test
  void failoverProfile() {
    assertNoConnectionFails(
        "change of the failover profile", "{\"failover\":{\"profile\":\"Fast\"}}");
  }

  /** All pods are replaced. The holder's keepalived is last, after a planned switchover. */
  @Test
  void images() {
    NextImage.tag(SharedCluster.settled());
    assertNoConnectionFails("roll-out of the images", NextImage.spec(NextImage.NAME));
  }

  /** The operator rolls out the change only after the pause. */
  @Test
  void pausedEndpointDoesNotChange() {
    try (Scene scene = Scene.underLoad()) {
      String before = pod(scene);
      scene
          .mainstay()
          .change("{\"paused\":true,\"loadBalancer\":{\"timeouts\":{\"idleSeconds\":1500}}}");
      try {
        scene.awaitCondition("Ready", "False", m -> m.contains("spec.paused"));
        Waiting.sleep(Duration.ofSeconds(5));
        assertThat(pod(scene)).isEqualTo(before);
      } finally {
        scene.mainstay().change("{\"paused\":false}");
      }
      Waiting.until(
          "the change is rolled out", LONG, Duration.ofSeconds(2), scene.mainstay()::rolledOut);
      assertThat(pod(scene)).isNotEqualTo(before);

      OutageReport seen = scene.whole("pause");

      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
  }

  /** The first pod cannot start, so the operator leaves all other pods as they are. */
  @Test
  void missingImageStopsRollOutAtFirstPod() {
    try (Scene scene = Scene.underLoad()) {
      Set<String> before = readyPods(scene);
      scene.mainstay().change(NextImage.spec("mainstay.invalid/mainstay:never-built"));
      try {
        scene.awaitCondition(
            "Stalled",
            "True",
            m ->
                m.contains("pod lb-a of node")
                    && m.contains("the node's other HAProxy and the other nodes are not changed"));
        Set<String> left = readyPods(scene);
        assertThat(before).containsAll(left);
        assertThat(left).hasSize(before.size() - 1);
      } finally {
        scene.mainstay().change("{\"haproxyKeepalived\":{\"images\":null}}");
      }
      Waiting.until("it is mended", LONG, Duration.ofSeconds(2), scene.mainstay()::rolledOut);

      OutageReport seen = scene.whole("roll-out of an image that is not there");

      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
      assertThat(scene.mainstay().holder()).isEqualTo(scene.holder());
    }
  }

  @Test
  void quotaThatNeedsCpuLimitsCostsNoPod() {
    try (Scene scene = Scene.underLoad()) {
      // Given
      Set<String> before = readyPods(scene);
      inNamespace(scene, "create quota strict --hard=limits.cpu=100,pods=100");
      try {
        inNamespace(scene, "wait quota/strict --for=jsonpath={.status.used.pods} --timeout=50s");

        // When
        scene.mainstay().change("{\"loadBalancer\":{\"timeouts\":{\"idleSeconds\":700}}}");

        // Then
        scene.awaitCondition("Stalled", "True", m -> m.contains("Remove limits.cpu"));
        assertThat(readyPods(scene)).isEqualTo(before);
        inNamespace(scene, "patch quota strict -p {\"spec\":{\"hard\":{\"limits.cpu\":null}}}");
        Waiting.until(
            "the change is rolled out", LONG, Duration.ofSeconds(2), scene.mainstay()::rolledOut);
      } finally {
        inNamespace(scene, "delete quota strict");
      }
      OutageReport seen = scene.whole("rollout under a quota");
      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
  }

  private static void inNamespace(Scene scene, String command) {
    scene
        .cluster()
        .kubectl((command + " -n " + Mainstay.NAMESPACE).split(" ", -1))
        .orThrow(command);
  }

  private static Set<String> readyPods(Scene scene) {
    Set<String> ready = new TreeSet<>();
    for (LabNode node : scene.cluster().nodes()) {
      for (String component : List.of("lb-a", "lb-b", "vip")) {
        String pods =
            new Pods(scene.cluster(), component, node)
                .get(
                    "{range .items[*]}{.metadata.uid}="
                        + "{.status.conditions[?(@.type==\"Ready\")].status}{\"\\n\"}{end}");
        pods.lines().filter(p -> p.endsWith("=True")).forEach(ready::add);
      }
    }
    return ready;
  }

  private static String pod(Scene scene) {
    return new Pods(scene.cluster(), "lb-a", scene.holder()).get("{.items[*].metadata.uid}");
  }

  /** Asserts that during a change no connection fails, unless a move of the address explains it. */
  private static void assertNoConnectionFails(String what, String spec) {
    try (Scene scene = Scene.underLoad()) {
      scene.mainstay().change(spec);
      Waiting.until(
          what + " is complete",
          LONG.plus(LONG),
          Duration.ofSeconds(2), // rarely, because kubectl needs the CPU that the load needs
          scene.mainstay()::rolledOut);
      OutageReport seen = scene.whole(what);
      assertThat(scene.lostForNoReason(seen)).isEmpty();
    }
  }
}
