package dev.mainstay.e2e.rollout;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Failovers;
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
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes join and leave, and the operator is killed while it replaces their pods. {@link
 * Scene#whole} checks the cluster after each change.
 */
@RequiresDocker
@Tag("whole")
class NodeChangesE2E {
  /** The label by which Mainstay selects its nodes. */
  private static final String LABEL = "node-role.kubernetes.io/control-plane";

  /** A fourth node joins and leaves. Then a machine with the same name replaces the holder. */
  @Test
  void nodesAreAddedRemovedAndReplaced() {
    try (Scene scene = Scene.begin()) {
      LabNode fourth = scene.cluster().addControlPlaneNode(Mainstay.IMAGES);
      scene.addresses().begin(fourth);
      scene.mainstay().awaitSettled(4, 1, LONG);

      remove(scene, fourth);
      scene.mainstay().awaitSettled(3, 1, LONG);

      LabNode old = scene.mainstay().holder();
      remove(scene, old);
      scene.mainstay().awaitSettled(2, 0, LONG);
      LabNode replacement = scene.cluster().addControlPlaneNode(Mainstay.IMAGES);
      assertThat(replacement.name()).isEqualTo(old.name());
      scene.addresses().begin(replacement);

      scene.whole("node added, removed and replaced");
    }
  }

  /** The pods stay until the node has handed over the address and left VRRP. */
  @Test
  void holderLosesItsLabel() {
    try (Scene scene = Scene.underLoad()) {
      String node = scene.holder().name();
      long known = Failovers.total(scene.mainstay().endpoint());
      scene.cluster().kubectl("label", "node", node, LABEL + "-").orThrow("unlabel");
      try {
        Failover told = scene.mainstay().awaitFailover(known, LONG);
        assertThat(told.kind().name()).isEqualTo("Switchover");
        assertThat(told.cause()).isEqualTo("Leaving");
        Waiting.until(
            "no pod of the data plane is left on " + node,
            LONG,
            Duration.ofSeconds(2),
            () -> pods(scene, node).isBlank());
      } finally {
        scene.cluster().kubectl("label", "node", node, LABEL + "=").orThrow("label again");
      }

      OutageReport seen = scene.whole("holder without its label");

      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
  }

  private static String pods(Scene scene, String node) {
    return Pods.all(
        scene.cluster(),
        "{.items[*].metadata.name}",
        "-l",
        "mainstay.dev/endpoint",
        "--field-selector",
        "spec.nodeName=" + node);
  }

  /** Removes a node. A holder is cordoned first, so that it hands over the address. */
  private static void remove(Scene scene, LabNode node) {
    if (scene.mainstay().holder().name().equals(node.name())) {
      scene.cluster().kubectl("cordon", node.name()).orThrow("cordon");
      var _ =
          scene
              .mainstay()
              .awaitEndpoint(
                  "the cordoned node is not the holder",
                  LONG,
                  e -> !node.name().equals(e.getStatus().holder()));
    }
    scene.addresses().end(node);
    scene.cluster().removeControlPlaneNode(node);
  }

  /** Returns a text that changes with each replaced pod and each changed configuration. */
  private static String progress(Scene scene) {
    return scene
        .cluster()
        .kubectl(
            "get",
            "pods,configmaps",
            "-n",
            Mainstay.NAMESPACE,
            "-l",
            "mainstay.dev/endpoint",
            "--sort-by=.metadata.name",
            "-o",
            "jsonpath={range .items[*]}{.kind} {.metadata.uid} {.data}{end}")
        .orThrow("get pods,configmaps");
  }

  /** The next operator continues the roll-out, including the hand-over before the last step. */
  @Test
  void operatorIsKilledAtEveryStepOfRollOut() {
    try (Scene scene = Scene.underLoad()) {
      Mainstay mainstay = scene.mainstay();
      NextImage.tag(mainstay);
      mainstay.change(NextImage.spec(NextImage.NAME));
      Set<String> steps = new HashSet<>();
      Waiting.until(
          "the roll-out is complete although each step costs an operator",
          // Each step waits for a new leader. On two cores, all of them take up to 13 minutes.
          Duration.ofMinutes(25),
          Duration.ofSeconds(1),
          () -> {
            if (steps.add(progress(scene))) {
              LabNode leader = mainstay.replicas().leader();
              scene
                  .cluster()
                  .exec(leader, "pkill", "-KILL", "-f", "^/opt/java/bin/java .*mainstay-operator");
            }
            return mainstay.rolledOut();
          });
      assertThat(steps).as("nine pods and the switchover's texts").hasSizeGreaterThan(9);

      OutageReport seen = scene.whole("operator killed at every step");

      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    } finally {
      SharedCluster.imageBack();
    }
  }
}
