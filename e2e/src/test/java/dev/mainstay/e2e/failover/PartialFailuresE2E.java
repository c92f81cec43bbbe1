package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Impairment;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.PartialFailures;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.PartialFault;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.TwelveRequests;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.ServiceSteps;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * While a majority of the nodes is well, the virtual IP serves. Each test checks during its fault,
 * and can run alone. The order only saves time: nobody waits for the slow return of the quorum.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PartialFailuresE2E {
  private static final String NAME = "partial";
  private static final String BYTES = "150000000";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The operator may need a new leader first. */
  private static final Duration REPORTED = Duration.ofSeconds(90);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static PartialFailures failures;

  /** They run after the evidence of a failure is kept. */
  private final List<Runnable> repairs = new ArrayList<>();

  @BeforeAll
  static void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    mainstay = Mainstay.install(cluster, "addressPools.enabled=true");
    mainstay.applySamples();
    failures = new PartialFailures(mainstay);
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @BeforeEach
  void awaitHealthy() {
    if (!Waiting.untilSeen("all agents answer", LONG, PAUSE, failures::demoted, _ -> true)
        .isEmpty()) {
      failures.endDemotions();
    }
    // The status may still be the one from before the last fault.
    cluster.nodes().forEach(node -> StaticPods.awaitReady(cluster, node));
    mainstay.awaitSettled(3, 1, LONG);
    var _ =
        mainstay.awaitEndpoint(
            "the status names the only holder",
            LONG,
            e ->
                mainstay.holderIn(e).stream()
                    .toList()
                    .equals(mainstay.kernelHolders(cluster.nodes())));
  }

  @AfterEach
  void repair() {
    Parallel.each(repairs, Runnable::run);
  }

  @Test
  @Order(1)
  void pausedReadersGetEveryByte() {
    // Given
    List<LabNode> standbys = cluster.others(mainstay.holder());
    var pods = new WebPods(cluster, "default", "pipe");
    repairs.add(pods::delete);
    pods.startOn(List.of(standbys.getLast()));
    List<String> pipes = new ArrayList<>();
    for (String server : List.of(standbys.getLast().address(), mainstay.virtualIp())) {
      String exec =
          "kubectl --server=https://%s:%d exec pipe-%s"
              .formatted(server, Mainstay.PORT, standbys.getLast().name());
      pipes.add("head -c %s /dev/zero | %s -i -- sh -c 'sleep 20; wc -c'".formatted(BYTES, exec));
      pipes.add("%s -- head -c %s /dev/zero | (sleep 45; wc -c)".formatted(exec, BYTES));
    }

    // When
    List<ExecResult> results =
        Parallel.map(
            pipes,
            pipe ->
                cluster.exec(
                    standbys.getFirst(),
                    Duration.ofMinutes(3),
                    "bash",
                    "-o",
                    "pipefail",
                    "-c",
                    pipe));

    // Then
    assertThat(results)
        .as("import and export, directly and then through the virtual IP: %s", results)
        .allMatch(result -> result.exitCode() == 0 && result.stdout().strip().equals(BYTES));
  }

  @Test
  @Order(2)
  void overloadMovesNothing() {
    assertNothingMoves(() -> repairs.add(Impairment.busy(cluster, cluster.nodes())::close));
  }

  @Test
  @Order(3)
  void deafHolder() {
    // When, then
    LabNode victim = assertServedAndReported(PartialFault.DEAF_HOLDER);
    var _ =
        Waiting.untilSeen(
            "a warning names " + victim.name(),
            REPORTED,
            PAUSE,
            () ->
                cluster
                    .read("/api/v1/events?fieldSelector=reason=PartialFailure,type=Warning")
                    .json("get events")
                    .findValuesAsText("message"),
            messages -> messages.stream().anyMatch(message -> message.contains(victim.name())));
    List<String> successor = mainstay.kernelHolders(cluster.others(victim));

    // When
    PartialFault.repair(cluster, victim);

    // Then the demotion ends by itself, and the address stays
    var _ = Waiting.untilSeen("no node is demoted", LONG, PAUSE, failures::demoted, List::isEmpty);
    var _ =
        Waiting.untilSeen(
            "no node has a partial failure",
            LONG,
            PAUSE,
            failures::status,
            status -> reported(status).isEmpty());
    assertThat(mainstay.kernelHolders(cluster.nodes())).isEqualTo(successor);
  }

  @Test
  @Order(4)
  void deafStandby() {
    // Given
    var _ = failures.victim(PartialFault.DEAF_STANDBY);
    String holder = mainstay.holder().name();
    failures.awaitRaised();
    JsonNode moves = failures.status().at("/failover/total");
    var watch = AddressWatch.start(cluster, mainstay.virtualIp());

    // When
    LabNode victim = assertServedAndReported(PartialFault.DEAF_STANDBY);
    PartialFault.repair(cluster, victim);
    var _ =
        Waiting.untilSeen(
            "no node has a partial failure",
            LONG,
            PAUSE,
            failures::status,
            status -> reported(status).isEmpty());

    // Then
    JsonNode history = failures.status().path("failover");
    assertThat(history.path("total")).as("%s", history).isEqualTo(moves);
    AddressTimeline seen = watch.stop();
    assertThat(seen.changes())
        .as(seen.summary())
        .noneMatch(change -> change.node().equals(holder) && !change.present());
  }

  @Test
  @Order(5)
  void firewall() {
    var _ = assertServedAndReported(PartialFault.FIREWALL);
  }

  @Test
  @Order(6)
  void lostPeers() {
    var _ = assertServedAndReported(PartialFault.LOST_PEERS);
  }

  @Test
  @Order(7)
  void smallMtu() {
    var _ = assertServedAndReported(PartialFault.SMALL_MTU);
  }

  @Test
  @Order(8)
  void heavyLoss() {
    var _ = assertServedAndReported(PartialFault.HEAVY_LOSS);
  }

  @Test
  @Order(9)
  void deafPoolHolder() {
    // Given
    LabNode backup = mainstay.holder();
    LabNode victim = cluster.others(backup).getLast();
    var service = new ServiceSteps(cluster);
    service.startPods(victim, backup);
    var _ = service.awaitServed();
    var nodePort =
        new ServiceProbe(
            backup.address(),
            new Services(cluster).get("web").at("/spec/ports/0/nodePort").asInt());
    PartialFault.prepare(cluster, victim);
    repairs.add(() -> PartialFault.repair(cluster, victim));

    // When
    PartialFault.DEAF_HOLDER.begin(cluster, victim);
    Waiting.sleep(TwelveRequests.GRACE);

    // Then
    var requests =
        TwelveRequests.send(
            _ -> service.client().get().equals(backup.name()),
            _ -> nodePort.get().equals(backup.name()));
    System.out.println("a pool's holder receives no IP packet: " + requests.orThrow());
    assertThat(cluster.kernelHolders(service.client().address(), cluster.nodes()))
        .containsExactly(backup.name());
  }

  @Test
  @Order(10)
  void lostQuorumMovesNothing() {
    // Given
    LabNode holder = mainstay.holder();
    List<LabNode> majority = List.of(holder, cluster.others(holder).getFirst());

    // When, then
    assertNothingMoves(() -> majority.forEach(this::stopEtcd));
    assertThat(Parallel.map(cluster.nodes(), node -> StaticPods.isReady(cluster, node)))
        .containsOnly(false);
  }

  private void stopEtcd(LabNode node) {
    repairs.add(() -> cluster.faults().startEtcd(node));
    cluster.faults().stopEtcd(node);
  }

  /** Returns the node, which still has the fault. */
  private LabNode assertServedAndReported(PartialFault fault) {
    // Given
    LabNode victim = failures.victim(fault);
    failures.awaitRaised();
    repairs.add(() -> PartialFault.repair(cluster, victim));

    // When
    TwelveRequests requests = failures.requestsDuring(fault, victim);

    // Then. A node that hears no advertisement keeps the address too.
    System.out.printf("%s (%s): %s%n", fault.text(), victim.name(), requests.orThrow());
    assertThat(mainstay.kernelHolders(cluster.others(victim))).as("healthy holders").hasSize(1);
    assertThat(failures.demoted()).as("demoted nodes").containsExactly(victim);
    JsonNode status =
        Waiting.untilSeen(
            "Ready and status.nodes name " + victim.name(),
            REPORTED,
            PAUSE,
            failures::status,
            seen -> names(seen, victim));
    System.out.println("  " + Conditions.find(status, "Ready"));
    failures.awaitSwitchover(victim, "Refused");
    return victim;
  }

  private static boolean names(JsonNode status, LabNode victim) {
    JsonNode ready = Conditions.find(status, "Ready");
    return ready.path("status").asText().equals("False")
        && ready.path("message").asText().contains(victim.name())
        && reported(status).equals(List.of(victim.name()));
  }

  private static List<String> reported(JsonNode status) {
    return status.path("nodes").findParents("partialFailure").stream()
        .map(node -> node.path("name").asText())
        .toList();
  }

  private static void assertNothingMoves(Runnable fault) {
    // Given
    String holder = mainstay.holder().name();
    var watch = AddressWatch.start(cluster, mainstay.virtualIp());

    // When
    fault.run();

    // Then
    for (Instant end = Instant.now().plus(TwelveRequests.GRACE); Instant.now().isBefore(end); ) {
      Waiting.sleep(PAUSE);
      assertThat(failures.demoted()).as("demoted nodes").isEmpty();
    }
    AddressTimeline seen = watch.stop();
    assertThat(seen.changes())
        .as(seen.summary())
        .allMatch(change -> change.present() == change.node().equals(holder));
  }
}
