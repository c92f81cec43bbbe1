package dev.mainstay.e2e.etcd.external;

import static dev.mainstay.e2e.etcd.external.ExternalTopology.member;
import static dev.mainstay.e2e.etcd.external.ExternalTopology.says;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.EtcdMember;
import dev.mainstay.e2e.lab.ExternalEtcd;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members of an external etcd fail in several ways. The cluster's API uses another etcd, so it
 * stays available and the resource reports each fault.
 */
@RequiresDocker
@Tag("whole")
class ExternalEtcdE2E {
  private static ExternalStage stage;

  @BeforeAll
  static void ready() {
    stage = ExternalStage.ready();
  }

  @Test
  void toleranceIsZeroWhileOneMemberIsDown() {
    try (ExternalEtcd etcd = stage.start("killed", 3);
        ExternalTopology topology = stage.watch("killed", etcd)) {
      // Given
      JsonNode whole = topology.awaitHealthy(3, 1);
      assertThat(says(whole, "FaultTolerant", "True", "ToleranceSufficient")).isTrue();
      assertThat(whole.path("plannedActions")).isEmpty();
      assertThat(whole.path("failureDomains"))
          .hasSize(3)
          .allMatch(zone -> zone.path("ifLost").asText().equals("QuorumKept"));
      EtcdMember victim = etcd.members().getFirst();

      // When
      etcd.kill(victim);
      JsonNode less = topology.awaitCounts(2, 3, 0);

      // Then
      assertThat(member(less, victim).path("health").asText()).isEqualTo("Unreachable");
      assertThat(member(less, victim).path("zone").asText()).isEqualTo("zone-1");
      assertThat(says(less, "MembersHealthy", "False", "MemberUnreachable")).isTrue();
      JsonNode risky = topology.awaitState("AtRisk");
      assertThat(says(risky, "FaultTolerant", "False", "ToleranceExhausted")).isTrue();
      assertThat(says(risky, "QuorumAvailable", "True", "Quorate")).isTrue();
      etcd.start(victim);
      topology.awaitHealthy(3, 1);
    }
  }

  /** The other members may still run and reach each other. Only the operator cannot reach them. */
  @Test
  void singleAnsweringMemberDoesNotProveLostQuorum() {
    try (ExternalEtcd etcd = stage.start("last", 3);
        ExternalTopology topology = stage.watch("last", etcd)) {
      // Given
      topology.awaitHealthy(3, 1);
      EtcdMember last = etcd.members().getLast();

      // When
      etcd.others(last).forEach(etcd::kill);
      topology.awaitState("Unknown");
      Waiting.sleep(ExternalStage.SETTLED);
      JsonNode blind = topology.status();

      // Then
      assertThat(says(blind, "QuorumAvailable", "Unknown", "Unreachable")).isTrue();
      assertThat(says(blind, "DisruptionAllowed", "Unknown", "QuorumUnknown")).isTrue();
      assertThat(member(blind, last).path("health").asText()).isEqualTo("NoLeader");
      assertThat(blind.at("/quorum/faultToleranceNow").isMissingNode()).isTrue();
      assertThat(ExternalTopology.wasEver(blind, "QuorumLost")).isFalse();
      etcd.others(last).forEach(etcd::start);
      topology.awaitHealthy(3, 1);
    }
  }

  /** One member is down. The other two answer, but report that they have no leader. */
  @Test
  void majorityWithoutLeaderIsLostQuorumWithRecoveryPlan() {
    try (ExternalEtcd etcd = stage.start("lost", 3);
        ExternalTopology topology = stage.watch("lost", etcd)) {
      // Given
      topology.awaitHealthy(3, 1);
      EtcdMember dead = etcd.members().getLast();
      List<EtcdMember> alive = etcd.others(dead);

      // When
      etcd.kill(dead);
      etcd.separate(alive.getFirst(), alive.getLast());
      JsonNode lost = topology.awaitState("QuorumLost");

      // Then
      assertThat(says(lost, "QuorumAvailable", "False", "QuorumLost")).isTrue();
      assertThat(lost.at("/quorum/precision").asText()).isEqualTo("Proven");
      assertThat(lost.at("/quorum/faultToleranceNow").asInt()).isNegative();
      assertPlanRefuses(etcd, dead, lost.path("recoveryPlan"));
      etcd.heal(alive.getFirst());
      etcd.start(dead);
      JsonNode back = topology.awaitHealthy(3, 1);
      assertThat(back.path("recoveryPlan").isMissingNode()).isTrue();
    }
  }

  /** The restore must refuse, because two members still run. */
  private static void assertPlanRefuses(ExternalEtcd etcd, EtcdMember dead, JsonNode plan) {
    EtcdMember candidate =
        etcd.others(dead).stream()
            .filter(m -> m.name().equals(plan.path("member").asText()))
            .findFirst()
            .orElseThrow(() -> new AssertionError("the plan names no living member: " + plan));
    List<String> steps =
        StreamSupport.stream(plan.path("steps").spliterator(), false)
            .map(JsonNode::asText)
            .toList();
    assertThat(steps.getFirst()).contains("without data loss").contains(dead.name());
    assertThat(steps).filteredOn(s -> s.contains(" member add ")).hasSize(2);
    String step =
        steps.stream().filter(s -> s.contains(" snapshot restore ")).findFirst().orElseThrow();
    assertThat(
            etcd.shell(candidate, Duration.ofMinutes(1), step.substring(step.indexOf('\n') + 1))
                .stderr())
        .startsWith("Refused: etcd answers at");
  }

  @Test
  void drainGuardTakesAddressAndApiServerOffOneNode() {
    Mainstay mainstay = SharedCluster.settled();
    KubeadmCluster cluster = mainstay.cluster();
    var guard = new DrainGuard(mainstay, "ext-guard");
    new DrainGuard(mainstay).turnOff(); // only the oldest EtcdTopology with a guard has it
    try (ExternalEtcd etcd = stage.start("guard", 3);
        ExternalTopology _ = stage.watch("guard", etcd)) {
      // Given
      guard.turnOn();
      LabNode holder = mainstay.holder();

      // When
      try (Drain drain = Drain.start(cluster, holder)) {
        var _ = drain.await(SharedCluster.LONG);
      }

      // Then
      assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1).doesNotContain(holder.name());
      assertThat(guard.disruption().at("/guard/leaderMoves")).isEmpty();
      String server = "--server=https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;
      for (int i = 0; i < 6; i++) {
        assertThat(cluster.kubectl(server, "get", "--raw", "/api").orThrow("get /api"))
            .contains("serverAddress")
            .doesNotContain(holder.address() + ":");
      }
      try (Drain next = Drain.start(cluster, cluster.others(holder).getFirst())) {
        assertThat(guard.awaitWaiting(next.node(), "PermitTaken")).contains(holder.name());
        next.awaitRefusals(1);

        // When: the operator loses its rights
        mainstay.set("maintenance.enabled=false");

        // Then
        var _ = next.await(SharedCluster.LONG);
      }
    } finally {
      cluster.nodes().forEach(node -> Drain.uncordon(cluster, node));
      mainstay.changeTopology("{disruption: null}");
    }
    guard.awaitObjects("nothing is left of the guard", List::isEmpty);
  }

  /** Both run at the same time, and each resource reports only its own etcd. */
  @Test
  void fiveMembersTolerateTwoFailuresAndSingleMemberNone() {
    try (ExternalEtcd five = stage.start("five", 5);
        ExternalEtcd one = stage.start(stage.describe("one").members(1).firstHost(56));
        ExternalTopology ofFive = stage.watch("five", five);
        ExternalTopology ofOne = stage.watch("one", one)) {
      // Given
      ofFive.awaitHealthy(5, 2);

      // When
      five.members().subList(0, 2).forEach(five::kill);
      JsonNode less = ofFive.awaitCounts(3, 5, 0);
      JsonNode single = ofOne.awaitState("AtRisk");

      // Then
      assertThat(says(less, "QuorumAvailable", "True", "Quorate")).isTrue();
      assertThat(less.at("/quorum/required").asInt()).isEqualTo(3);
      assertThat(less.at("/quorum/faultToleranceUpper").asInt()).isEqualTo(2);
      assertThat(single.path("quorumText").asText()).isEqualTo("1/1");
      assertThat(single.at("/quorum/faultToleranceNow").asInt()).isZero();
      assertThat(says(single, "FaultTolerant", "False", "SingleMember")).isTrue();
      five.members().subList(0, 2).forEach(five::start);
      ofFive.awaitHealthy(5, 2);
    }
  }
}
