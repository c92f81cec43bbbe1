package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The disk of a node is full. Mainstay writes to two folders: keepalived and the agent use one in
 * memory, and the operator uses one on the disk. Each test fills one of them. Both are small file
 * systems in these tests, so that this does not affect the rest of the machine.
 */
@RequiresDocker
@Tag("whole")
class DiskFullE2E {
  private static final long AT_MOST_BYTES = 64 << 20;
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The agent empties the file with keepalived's answer several times. */
  private static final Duration FILLING = Duration.ofSeconds(5);

  /**
   * The holder keeps its last good configuration, and the resource reports the node and the cause.
   * The roll-out continues when there is space again.
   */
  @Test
  void holderCannotWriteNewConfiguration() {
    try (Scene scene = Scene.underLoad()) {
      LabNode node = scene.holder();
      String folder = folder(scene, node, "vip", "run");
      fill(scene, node, folder);
      try {
        scene.mainstay().change("{\"failover\":{\"profile\":\"Relaxed\"}}");
        scene.awaitCondition(
            "ConfigurationApplied",
            "False",
            m -> m.contains(node.name()) && m.contains("No space left on device"));
        assertThat(scene.mainstay().kernelHolders(scene.cluster().nodes()))
            .containsExactly(node.name());
      } finally {
        scene.cluster().exec(node, "rm", "-f", folder + "/filler").orThrow("making room");
      }
      Waiting.until("the change is rolled out", LONG, SECOND, scene.mainstay()::rolledOut);

      OutageReport seen = scene.whole("no room for keepalived's configuration");

      assertThat(seen.failed()).as(seen.summary()).isZero();
      assertThat(scene.mainstay().holder()).isEqualTo(node);
    } finally {
      SharedCluster.settled().change("{\"failover\":null}");
    }
  }

  /** A replica becomes ready even if it cannot write its state. */
  @Test
  void leadingOperatorCannotWriteItsState() {
    try (Scene scene = Scene.underLoad()) {
      LabNode node = scene.mainstay().replicas().leader();
      String folder = folder(scene, node, "operator", "state");
      scene
          .cluster()
          .exec(node, "mount", "-t", "tmpfs", "-o", "size=64k,mode=1777", "none", folder)
          .orThrow("mount on " + node.name());
      try {
        fill(scene, node, folder);
        restartOperator(scene, node);
      } finally {
        scene.cluster().exec(node, "umount", "--lazy", folder).orThrow("umount on " + node.name());
      }
      restartOperator(scene, node);

      OutageReport seen = scene.whole("no room for the operator's memory");

      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
  }

  /** Restarts the operator, so that it sees the new mount. */
  private static void restartOperator(Scene scene, LabNode node) {
    String java = "^/opt/java/bin/java .*mainstay-operator";
    int old = scene.cluster().faults().processes(node, java).getFirst();
    scene.cluster().faults().killProcess(node, java, "KILL");
    Waiting.until(
        "another operator is ready on " + node.name(),
        LONG,
        SECOND,
        () ->
            !scene.cluster().faults().processes(node, java).contains(old)
                && scene
                        .cluster()
                        .exec(node, "curl", "-sf", "-m", "3", "http://127.0.0.1:9430/readyz")
                        .exitCode()
                    == 0);
  }

  /** Returns the folder in which the kubelet keeps a volume of a pod. */
  private static String folder(Scene scene, LabNode node, String component, String volume) {
    String uid = new Pods(scene.cluster(), component, node).get("{.items[0].metadata.uid}");
    return "/var/lib/kubelet/pods/%s/volumes/kubernetes.io~empty-dir/%s".formatted(uid, volume);
  }

  /**
   * Takes all room, until the file is removed. The agent empties the file with keepalived's answer
   * again and again, and that room would be enough for a configuration.
   */
  private static void fill(Scene scene, LabNode node, String folder) {
    String[] found =
        scene
            .cluster()
            .exec(node, "stat", "-f", "-c", "%T %b %S", folder)
            .orThrow("stat of " + folder)
            .strip()
            .split(" ", -1);
    long bytes = Long.parseLong(found[1]) * Long.parseLong(found[2]);
    assertThat(found[0]).as("file system of " + folder).isEqualTo("tmpfs");
    assertThat(bytes).as("size of " + folder).isBetween(1L, AT_MOST_BYTES);
    scene
        .cluster()
        .exec(
            node,
            "sh",
            "-c",
            """
            exec 3>>%2$s/filler
            while [ -e %2$s/filler ]; do head -c %1$d /dev/zero >&3; sleep 0.02; done >/dev/null 2>&1 &
            """
                .formatted(bytes, folder))
        .orThrow("filling " + folder);
    Waiting.sleep(FILLING);
  }
}
