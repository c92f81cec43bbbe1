package dev.mainstay.e2e;

import static dev.mainstay.e2e.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes fail, freeze, lose their network, join and leave, and the operator is killed during its
 * work. {@link Scene#whole} checks the cluster after each fault. The comment of each test says what
 * is special during the fault.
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

  /** The label by which Mainstay selects its nodes. */
  private static final String LABEL = "node-role.kubernetes.io/control-plane";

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
    try (Scene scene = Scene.begin()) {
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
          Duration.ofMinutes(15),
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
