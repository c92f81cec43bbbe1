package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A planned move of the address. No new connection may fail. {@code StoryE2E} has the move by
 * request.
 */
@RequiresDocker
@Tag("whole")
public class SwitchoverE2E {
  @Test
  void movesAddressFromCordonedHolder() {
    assertNoConnectionFails(
        SharedCluster.settled(), "cordon of the holder", SwitchoverE2E::moveByCordon);
  }

  /**
   * Asserts that the move is reported as a switchover from the holder, and that it breaks no new
   * connection.
   *
   * @param move moves the address and returns the entry on the resource
   */
  public static void assertNoConnectionFails(
      Mainstay mainstay, String what, Function<Scene, Failover> move) {
    try (Scene scene = Scene.underLoad(mainstay)) {
      Failover told = move.apply(scene);
      System.out.printf(
          "on the resource: %s, %d ms, %s to %s, %s%n",
          told.kind(), told.outageMillis(), told.from(), told.to(), told.cause());
      assertThat(told.kind().name()).isEqualTo("Switchover");
      assertThat(told.from()).isEqualTo(scene.holder().name());
      assertThat(scene.lostForNoReason(scene.whole(what))).isEmpty();
    }
  }

  private static Failover moveByCordon(Scene scene) {
    long known = Failovers.total(scene.mainstay().endpoint());
    try {
      scene.cluster().kubectl("cordon", scene.holder().name()).orThrow("cordon");
      Failover told = scene.mainstay().awaitFailover(known, LONG);
      assertThat(told.cause()).isEqualTo("Cordoned");
      return told;
    } finally {
      scene.cluster().kubectl("uncordon", scene.holder().name()).orThrow("uncordon");
    }
  }
}
