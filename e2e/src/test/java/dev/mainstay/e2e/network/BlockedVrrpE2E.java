package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A firewall drops VRRP (IP protocol 112) between two nodes while a node joins. */
@RequiresDocker
@Tag("whole")
class BlockedVrrpE2E {
  /** The label by which Mainstay selects its nodes. */
  private static final String LABEL = "node-role.kubernetes.io/control-plane";

  /** Much longer than a node needs to take an address that it believes to be free. */
  private static final Duration WATCHED = Duration.ofSeconds(10);

  private static final Duration HEARD = Duration.ofMillis(200);

  @Test
  void nodeDoesNotJoinIfVrrpToHolderIsBlocked() {
    try (Scene scene = Scene.begin()) {
      LabNode joiner = scene.others().getFirst();

      assertJoinWaits(
          scene,
          joiner,
          () -> scene.cluster().faults().blockVrrp(scene.holder(), joiner),
          "Stalled",
          m -> names(m, scene.holder(), joiner));

      scene.whole("VRRP blocked between holder and newcomer");
      assertThat(scene.everHeld()).containsExactly(scene.holder().name());
    }
  }

  /** Because VRRP is blocked between the two other nodes, both have the address. */
  @Test
  void noNodeJoinsWhileTwoNodesHaveAddress() {
    try (Scene scene = Scene.begin()) {
      LabNode joiner = scene.others().getFirst();
      LabNode other = scene.others().getLast();

      Instant healed =
          assertJoinWaits(
              scene,
              joiner,
              () -> {
                scene.cluster().faults().blockVrrp(scene.holder(), other);
                scene.awaitCondition("HolderUnique", "False", m -> names(m, scene.holder(), other));
              },
              "Reconciling",
              m -> names(m, scene.holder(), other));

      scene.whole("VRRP blocked between two members", healed.plus(HEARD));
      assertThat(scene.everHeld()).doesNotContain(joiner.name());
    }
  }

  /**
   * Removes a node from the endpoint, blocks VRRP, and lets the node join again. Waits until the
   * resource reports why the node has to wait, and asserts that the node does not take the address.
   * Then it ends the fault and returns the time.
   */
  private static Instant assertJoinWaits(
      Scene scene, LabNode joiner, Runnable block, String condition, Predicate<String> message) {
    label(scene, joiner, "-");
    try {
      Waiting.until(
          "no keepalived is left on " + joiner.name(),
          LONG,
          Duration.ofSeconds(1),
          () -> scene.cluster().faults().processes(joiner, "^keepalived").isEmpty());
      block.run();
    } finally {
      label(scene, joiner, "=");
    }
    scene.awaitCondition(condition, "True", message);
    Waiting.sleep(WATCHED);
    assertThat(scene.mainstay().kernelHolders(List.of(joiner))).isEmpty();
    scene.cluster().faults().mendAll();
    return Instant.now();
  }

  private static boolean names(String message, LabNode one, LabNode other) {
    return message.contains(one.name())
        && message.contains(other.name())
        && message.contains("IP protocol 112");
  }

  private static void label(Scene scene, LabNode node, String change) {
    scene.cluster().kubectl("label", "node", node.name(), LABEL + change).orThrow("label");
  }
}
