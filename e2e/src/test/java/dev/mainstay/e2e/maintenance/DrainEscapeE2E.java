package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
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

/**
 * A node is removed, so that no drain is safe any more, and the administrator lets them through.
 * Each test builds on the ones before it.
 */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrainEscapeE2E {
  private final List<Drain> drains = new ArrayList<>();
  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private DrainGuard guard;

  @BeforeAll
  void idle() {
    mainstay = GuardedCluster.idle();
    cluster = mainstay.cluster();
    guard = new DrainGuard(mainstay);
  }

  @AfterAll
  void remove() {
    GuardedCluster.remove();
  }

  @Test
  @Order(1)
  void removedNodeLeavesNeitherPermitNorObjects() {
    // Given
    LabNode node = cluster.controlPlaneNodes().getLast();
    var _ = Drain.start(cluster, node).await(LONG);
    guard.awaitPermit(node);

    // When
    cluster.removeControlPlaneNode(node);

    // Then
    guard.awaitNoPermit();
    guard.awaitObjects(
        "only the two other nodes have a budget and two pods",
        names -> names.size() == 6 && names.stream().noneMatch(name -> name.endsWith(node.name())));
  }

  @Test
  @Order(2)
  void drainsWaitWithTwoVoters() {
    // When
    cluster.controlPlaneNodes().forEach(node -> drains.add(Drain.start(cluster, node)));

    // Then
    for (Drain drain : drains) {
      assertThat(guard.awaitWaiting(drain.node(), "ToleranceExhausted")).contains("add a member");
      drain.awaitRefusals(1);
    }
  }

  @Test
  @Order(3)
  void commandInTheResourceLetsOneDrainThroughWithoutTheOperator() {
    // Given
    Drain drain = drains.getFirst();
    String message = guard.awaitWaiting(drain.node(), "ToleranceExhausted");
    mainstay.replicas().stop();
    Waiting.until(
        "no replica runs",
        LONG,
        Duration.ofSeconds(1),
        () ->
            cluster.nodes().stream()
                .allMatch(
                    node ->
                        cluster
                            .faults()
                            .processes(node, "dev.mainstay.operator.runtime.Main")
                            .isEmpty()));
    drain.awaitRefusals(1);

    // When
    String command = message.substring(message.lastIndexOf("kubectl "));
    cluster.exec(drain.node(), "sh", "-c", command).orThrow(command);

    // Then
    var _ = drain.await(LONG);
    drains.getLast().awaitRefusals(1);
  }

  @Test
  @Order(4)
  void uninstallingFreesTheOtherDrain() {
    // When
    mainstay.uninstall();

    // Then
    var _ = drains.getLast().await(LONG);
    guard.awaitObjects("nothing is left of the guard", List::isEmpty);
  }
}
