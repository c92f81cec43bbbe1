package dev.mainstay.e2e.rollout;

import static dev.mainstay.e2e.rollout.MembershipSteps.POLL;
import static dev.mainstay.e2e.rollout.MembershipSteps.SOON;
import static dev.mainstay.e2e.rollout.MembershipSteps.print;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NodeRotation;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A cluster with the production setup begins with one node, grows, and gets new machines. Each test
 * builds on the ones before it.
 */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MembershipE2E {
  private static final String NAME = "membership";

  /** Longer than a new operator needs for the Lease, plus the 10 s without an ARP answer. */
  private static final Duration PAUSED = Duration.ofSeconds(40);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static MembershipSteps steps;

  @BeforeAll
  static void startWithOneNode() {
    SharedCluster.remove();
    cluster = KubeadmCluster.named(NAME).controlPlaneNodes(1).images(Mainstay.IMAGES).start();
    mainstay = Mainstay.install(cluster);
    steps = new MembershipSteps(cluster, mainstay);
    // The control plane shrinks below three nodes, where the guard would hold every drain.
    cluster.apply(
        Checkout.sample("production.yaml")
            .replace("VIRTUAL_IP", mainstay.virtualIp())
            .replace("  actions:", "  disruption: {guard: false}\n  actions:"));
    steps.awaitSettled();
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void standbyTakesOverFromTheOnlyOtherNodeWhoseNodeObjectStays() {
    // Given
    LabNode old = cluster.nodes().getFirst();
    NodeRotation rotation = steps.rotation();
    LabNode fresh = rotation.join();
    steps.assertStandbys(rotation, List.of(fresh));

    // When
    rotation.switchOff(old);

    // Then
    assertThat(steps.awaitHolder("the power loss", List.of(fresh))).isEqualTo(fresh);
    cluster.forgetControlPlaneNode(old);
    steps.awaitSettled();
  }

  @Test
  @Order(2)
  void newNodeTakesTheAddressIfTheOnlyOtherNodeLeftBeforeItStoodBy() {
    // Given: the pause keeps the new node out of VRRP, however slow this machine is
    LabNode old = cluster.nodes().getFirst();
    steps.pause();
    LabNode fresh = cluster.addNextMachine(Mainstay.IMAGES);
    cluster.join(fresh);
    mainstay.replicas().awaitRolledOut();
    steps.rotation().switchOff(old);
    Waiting.sleep(PAUSED);
    assertThat(mainstay.kernelHolders(List.of(fresh))).as("holders during the pause").isEmpty();
    assertThat(mainstay.takesPart(fresh)).as("runs VRRP during the pause").isFalse();

    // When
    mainstay.change("{\"paused\":false}");

    // Then
    assertThat(steps.awaitHolder("the end of the pause", List.of(fresh))).isEqualTo(fresh);
    cluster.forgetControlPlaneNode(old);
    steps.awaitSettled();
  }

  @Test
  @Order(3)
  void twoNodesJoinTheFirstWithoutDisturbingIt() {
    mainstay.changeTopology("{disruption: {guard: true}}");
    steps.assertJoinsDisturbNobody(2);
  }

  @Test
  @Order(4)
  void fourthNodeJoinsWithoutDisturbingTheOthers() {
    steps.assertJoinsDisturbNobody(1);
  }

  @Test
  @Order(5)
  void standbyAndBackupSurviveTheReplacementOfAllNodes() {
    // Given
    new DrainGuard(mainstay).awaitIdle();
    List<LabNode> old = cluster.nodes().subList(0, 3);
    NodeRotation rotation = steps.rotation();
    List<Boolean> standbySeen = new CopyOnWriteArrayList<>();

    // When
    List<Duration> drains;
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      var samples =
          timer.scheduleWithFixedDelay(
              () -> standbySeen.add(steps.hasStandby()), 0, 2, TimeUnit.SECONDS);
      drains = rotation.replace(old);
      assertThat(samples.isDone()).as("a sample has thrown an exception").isFalse();
    }

    // Then
    Instant lost = Instant.now();
    System.out.printf("membership: drains %s, standbys %s%n", drains, rotation.awaitStandbys());
    assertThat(standbySeen).as("a standby at each sample").containsOnly(true);
    assertThat(drains).allSatisfy(drain -> assertThat(drain).isLessThan(SOON));
    List<String> remaining = cluster.nodes().stream().map(LabNode::name).toList();
    mainstay.awaitEtcd(
        "one of " + remaining + " has a verified backup",
        LONG,
        status -> remaining.contains(status.at("/backup/last/node").asText()));
    print("a remaining node has a backup", "the last loss", lost);
    steps.awaitSettled();
  }

  @Test
  @Order(6)
  void addressReturnsIfTwoNodesBootWithAnotherInterfaceAndTheThirdStaysOff() {
    // Given
    LabNode third = mainstay.holder();
    List<LabNode> two = cluster.others(third);
    steps.pause();
    Parallel.each(cluster.nodes(), cluster.faults()::killNode);
    two.forEach(node -> cluster.faults().startNodeWithInterface(node, "ens5"));
    Parallel.each(two, cluster::awaitReady);
    Instant booted = Instant.now();
    var _ =
        mainstay.awaitEndpoint(
            "Available is not True", SOON, e -> !Conditions.status(e, "Available").equals("True"));
    print("Available is not True", "the API's return", booted);
    assertThat(mainstay.kernelHolders(two)).as("holders during the pause").isEmpty();

    // When
    mainstay.change("{\"paused\":false}");

    // Then
    var _ = steps.awaitHolder("the end of the pause", two);
    var _ =
        Waiting.untilSeen(
            "the other node stands by",
            SOON,
            POLL,
            () -> two.stream().map(mainstay::vrrpState).sorted().toList(),
            List.of("BACKUP", "MASTER")::equals);
  }

  @Test
  @Order(7)
  void thirdNodeReturnsWithItsOldConfigurationAndOneHolderRemains() {
    // When
    Instant began = Instant.now();
    cluster.nodes().forEach(cluster.faults()::startNode);
    AddressWatch addresses = AddressWatch.start(cluster, mainstay.virtualIp());

    // Then
    Waiting.until(
        "all nodes run VRRP",
        LONG,
        POLL,
        () -> cluster.nodes().stream().allMatch(mainstay::takesPart));
    steps.awaitSettled();
    var _ = steps.awaitHolder("the start of the third node", cluster.nodes());
    AddressTimeline seen = addresses.stop();
    System.out.println("membership: " + seen.summary());
    assertThat(seen.holders()).as(seen.summary()).hasSize(1);
    assertThat(seen.longestSharedMillis(began)).as(seen.summary()).isLessThan(15_000);
  }
}
