package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** One drain meets one fault after another. Each test builds on the ones before it. */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrainFaultsE2E {
  private final List<Drain> drains = new ArrayList<>();
  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private DrainGuard guard;

  /** Waits through all faults. */
  private Drain first;

  private Drain second;
  private LabNode dead;

  @BeforeAll
  void idle() {
    mainstay = GuardedCluster.idle();
    cluster = mainstay.cluster();
    guard = new DrainGuard(mainstay);
  }

  @AfterAll
  void cancelDrains() {
    drains.forEach(Drain::close);
  }

  @Test
  @Order(1)
  void deletedGuardComesBack() {
    // Given
    var pod = new Pods(cluster, "drain-guard", mainstay.holder());

    // When
    pod.delete();

    // Then
    Waiting.until(
        "a new guard runs",
        LONG,
        Duration.ofSeconds(1),
        () -> pod.get("{.items[*].status.phase}").equals("Running"));
    guard.awaitIdle();
  }

  @Test
  @Order(2)
  void pausedEndpointHoldsTheDrain() {
    // Given
    mainstay.change("{\"paused\":true}");

    // When
    first = drain(mainstay.holder());

    // Then
    events().await("DrainWaiting", "ControlPlaneEndpoint main: spec.paused is true");
    guard.awaitPermit(first.node());
    first.awaitRefusals(1);
  }

  /**
   * That node has the operator's leader, unless the drained one has. Then the leader dies alone.
   */
  @Test
  @Order(3)
  void permitIsReturnedWhenAnotherNodeAndTheLeaderDie() {
    // Given
    LabNode leader = mainstay.replicas().leader();
    dead = leader.equals(first.node()) ? cluster.others(leader).getFirst() : leader;

    // When
    cluster.faults().killProcess(leader, "dev.mainstay.operator.runtime.Main", "KILL");
    cluster.faults().killNode(dead);

    // Then
    guard.awaitNoPermit();
    mainstay.change("{\"paused\":false}");
    assertThat(guard.awaitWaiting(first.node(), "ToleranceExhausted")).contains(dead.name());
  }

  @Test
  @Order(4)
  void drainWaitsWhileAnotherNodeIsDeadAndAnEventSaysWhy() {
    // Given
    LabNode node =
        cluster.others(dead).stream()
            .filter(n -> !n.equals(first.node()))
            .findFirst()
            .orElseThrow();

    // When
    second = drain(node);

    // Then
    String why = guard.awaitWaiting(node, "ToleranceExhausted");
    assertThat(why).contains(dead.name());
    events().await("DrainWaiting", why);
    second.awaitRefusals(2);
    assertThat(first.ended()).isFalse();
    assertThat(mainstay.replicas().page(node, "/"))
        .contains("The drain of " + node.name() + " is waiting");
  }

  @Test
  @Order(5)
  void uncordonEndsTheRequestOfACancelledDrain() {
    // When
    second.close();
    Drain.uncordon(cluster, second.node());

    // Then
    var _ =
        guard.await(
            "only the first drain waits",
            d ->
                d.at("/guard/waiting")
                    .findValuesAsText("node")
                    .equals(List.of(first.node().name())));
    guard.awaitObjects(
        "the detector is back",
        names -> names.contains("mainstay-drain-detector-" + second.node().name()));
  }

  @Test
  @Order(6)
  void drainOfTheDeadNodeEnds() {
    // When
    Drain drain = drain(dead);

    // Then
    var _ = guard.await("the drain of the dead node ends", _ -> drain.ended());
    System.out.println(drain.summary());
    first.awaitRefusals(1);
  }

  @Test
  @Order(7)
  void firstDrainEndsWhenTheDeadNodeIsBack() {
    // When
    cluster.faults().startNode(dead);
    cluster.awaitReady(dead);
    assertThat(first.ended()).isFalse();
    Drain.uncordon(cluster, dead);

    // Then
    var _ = guard.await("the first drain ends", _ -> first.ended());
    assertThat(mainstay.etcd().at("/status/quorum/participating").asInt()).isEqualTo(3);
    assertThat(mainstay.kernelHolders(cluster.nodes()))
        .hasSize(1)
        .doesNotContain(first.node().name());
  }

  private Drain drain(LabNode node) {
    drains.add(Drain.start(cluster, node));
    return drains.getLast();
  }

  private Events events() {
    return new Events(cluster, "EtcdTopology", "main");
  }
}
