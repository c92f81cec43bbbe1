package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes fail, freeze and lose their network. {@link Scene#whole} checks the cluster after each
 * fault. The comment of each test says what is special during the fault.
 */
@RequiresDocker
@Tag("whole")
class NodeFaultsE2E {
  /** Time after which the bridge knows again at which port each node is. */
  private static final Duration HEARD = Duration.ofMillis(200);

  /**
   * After this time clients must be served again. If the holder missed the last advertisement of
   * the other node, its agent announces the address. It does so when a load balancer has found the
   * other API servers again. This takes two health checks of one second and the next check of the
   * agent.
   */
  private static final Duration FOUND_AGAIN = Duration.ofSeconds(5);

  /**
   * A frozen node still answers ARP and accepts connections. So two nodes have the address until
   * the node continues. The announcements of the new holder make the clients use it.
   */
  @Test
  void holderIsFrozen() {
    try (Scene scene = Scene.begin()) {
      scene.cluster().faults().pauseNode(scene.holder());
      scene.awaitServed("while the old holder is frozen");
      scene.awaitOneHolder(scene.others());
      scene.cluster().faults().unpauseNode(scene.holder());
      Instant thawed = Instant.now();

      scene.whole("holder frozen and thawed", thawed.plus(HEARD));
    }
  }

  /**
   * The isolated holder keeps the address, but no client reaches it. When the network works again,
   * one of the two nodes gives up the address. The other one announces it. Otherwise clients would
   * use the wrong node until their ARP caches expire after some ten seconds.
   */
  @Test
  void holderCutOffAndRestored() {
    try (Scene scene = Scene.lightlyProbed()) {
      scene.cluster().faults().cutNetwork(scene.holder());
      scene.awaitServed("while the old holder is cut off");
      scene.awaitOneHolder(scene.others());
      scene.awaitCondition(
          "FaultTolerant", "False", m -> m.contains("stacked etcd would lose its quorum"));
      Waiting.sleep(Duration.ofSeconds(5));
      scene.cluster().faults().restoreNetwork(scene.holder());
      Instant restored = Instant.now();

      OutageReport seen = scene.whole("holder cut off and restored", restored.plus(HEARD));

      assertThat(seen.outages())
          .as("served soon after the network is whole; " + seen.summary())
          .allMatch(
              o ->
                  !o.end()
                      .isAfter(restored.plus(FOUND_AGAIN).plusMillis(seen.maxLatenessMillis())));
      scene.awaitCondition("FaultTolerant", "True", m -> true);
    }
  }

  /** When its interface has no link, keepalived itself gives up the address. */
  @Test
  void holderIsUnplugged() {
    try (Scene scene = Scene.begin()) {
      scene.cluster().faults().unplug(scene.holder());
      scene.awaitServed("while the old holder is unplugged");
      Waiting.sleep(Duration.ofSeconds(5));
      scene.cluster().faults().plug(scene.holder());
      Instant plugged = Instant.now();

      scene.whole("holder unplugged and plugged in", plugged.plus(HEARD));
    }
  }

  /**
   * One backup does not receive the advertisements of the holder and takes the address, too. The
   * third node receives both. The resource names both holders until the fault ends. For this the
   * holder needs the highest priority. Otherwise it would give up the address at once, because it
   * still receives the advertisements of the other one.
   */
  @Test
  void backupReceivesNoAdvertisementsFromHolder() {
    moveToNodeWithHighestPriority(SharedCluster.settled());
    try (Scene scene = Scene.begin()) {
      LabNode deaf = scene.others().getFirst();
      scene.cluster().faults().dropTraffic(scene.holder(), deaf);
      scene.awaitCondition(
          "HolderUnique",
          "False",
          m -> m.contains(deaf.name()) && m.contains(scene.holder().name()));
      scene.cluster().faults().heal(scene.holder());
      Instant healed = Instant.now();

      scene.whole("one-way loss", healed.plus(HEARD));
    }
  }

  private static void moveToNodeWithHighestPriority(Mainstay mainstay) {
    String top =
        Stream.ofNullable(mainstay.endpoint().getStatus().virtualIPs())
            .flatMap(vips -> Stream.ofNullable(vips.getFirst().candidates()))
            .flatMap(List::stream)
            .max(Comparator.comparingInt(Candidate::priority))
            .orElseThrow()
            .node();
    mainstay.requestSwitchover(mainstay.cluster().node(top));
    var _ =
        mainstay.awaitEndpoint(
            top + ", which has the top priority, is the holder",
            LONG,
            e -> top.equals(e.getStatus().holder()));
    mainstay.withdrawSwitchover();
  }

  /** All nodes lose their power. No node has the address until the first one runs again. */
  @Test
  void allNodesLosePower() {
    try (Scene scene = Scene.begin()) {
      scene.powerOff(scene.cluster().nodes());
      Waiting.sleep(Duration.ofSeconds(3));
      scene.powerOn(scene.cluster().nodes());

      scene.whole("all nodes powered off and on");
    }
  }
}
