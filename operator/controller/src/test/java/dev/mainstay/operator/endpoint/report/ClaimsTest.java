package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.report.ObservedCluster.condition;
import static dev.mainstay.operator.endpoint.report.ObservedCluster.truths;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.observe.PortCheck;
import dev.mainstay.operator.endpoint.report.EventTexts.Item;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conditions and their Events say only what was checked. */
class ClaimsTest {
  private final ObservedCluster cluster = new ObservedCluster(3).holder("cp-1");
  private final ControlPlaneEndpointStatus healthy = cluster.status();

  @Test
  void endpointWhoseClientsAreCutOffIsNotReady() {
    // When
    var status = cluster.clientPort(PortCheck.Result.DROPPED).after(healthy);

    // Then
    assertThat(truths(status))
        .containsEntry("Available", "False ClientPortUnreachable")
        .containsEntry("Ready", "False ClientPortUnreachable");
  }

  /** As while a mistake in the spec keeps the data plane from starting. */
  @Test
  void agentsWithoutLoadBalancersKnowNothingOfTheApiServers() {
    // Given
    var agents = new SnapshotBuilder(Specs.with(""));
    for (String node : List.of("cp-1", "cp-2", "cp-3")) {
      agents
          .node(node, ip("192.0.2.1"), false)
          .report(node, new NodeReport(node, null, null, null, null, null, false, null));
    }
    var seen = agents.build();

    // Then
    assertThat(BackendHealth.of(seen, seen.plan(), Duration.ZERO).status())
        .isEqualTo(ConditionStatus.UNKNOWN);
    assertThat(FaultTolerance.of(seen, false).message()).doesNotContain("API server", "cp-1");
  }

  /** A node dies. The API servers fail for a moment, and recover while its last report is fresh. */
  @Test
  void lastReportOfADeadNodeDoesNotBringFaultToleranceBack() {
    // Given
    var noApi = new ObservedCluster(3).apiDown(List.of("cp-2", "cp-3")).holder("cp-1").status();

    // When
    var status = cluster.apiDown(List.of("cp-3")).holder("cp-1").silent("cp-3").after(noApi);

    // Then
    assertThat(truths(noApi)).containsEntry("FaultTolerant", "False NoNodeToSpare");
    assertThat(truths(status)).containsEntry("FaultTolerant", "False NoNodeToSpare");
    assertThat(condition(status, "FaultTolerant").message()).startsWith("2 of 3 nodes");
  }

  @ParameterizedTest
  @CsvSource({"Ready", "FaultTolerant"})
  void conditionThatStaysTrueNamesTheSilentNode(String type) {
    // When
    var status = cluster.silent("cp-3").after(healthy);

    // Then
    assertThat(condition(status, type).status()).isEqualTo("True");
    assertThat(condition(status, type).message()).contains("No report from cp-3");
  }

  @Test
  void faultToleranceClaimsNothingAboutEtcdWhileAnApiServerIsDown() {
    // When
    var status = cluster.apiDown(List.of("cp-3")).holder("cp-1").status();

    // Then
    assertThat(condition(status, "FaultTolerant").message()).contains("not checked here");
  }

  @Test
  void readyDoesNotSayRolledOutWhileANodeIsOutdated() {
    assertThat(condition(cluster.wanted("new").status(), "Ready").message())
        .startsWith("Answering. The configuration is out of date on cp-1");
  }

  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1:6443,   Stop kube-vip.",
    "https://192.0.2.100:6443, Leave it running until ColdStartSafe is True",
    "'',                       Leave it running until ColdStartSafe is True"
  })
  void kubeVipStaysWhileAKubeletMayNeedIt(String server, String advice) {
    // Given
    var waits = new RolloutStep.Wait(EndpointReason.ADDRESS_MANAGED_BY_KUBE_VIP, "Stop kube-vip.");

    // When
    var status = cluster.kubeletsUse(server).step(waits).status();

    // Then
    assertThat(truths(status)).containsEntry("Ready", "False AddressManagedByKubeVip");
    assertThat(condition(status, "Ready").message()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource({"ROLLING, true", "SWITCHING_OVER, true", "WAITING_FOR_AGENTS, false"})
  void plannedWorkIsNoWarning(EndpointReason reason, boolean normal) {
    // When
    var status = cluster.step(new RolloutStep.Wait(reason, "text")).after(healthy);

    // Then
    assertThat(EventTexts.of(healthy, status)).extracting(Item::good).containsExactly(normal);
  }

  @Test
  void endOfAPauseOrStallIsToldInWords() {
    // Given
    var stop = new RolloutStep.Stop(EndpointReason.PORT_IN_USE_ON_NODE, "text");
    var before = new ObservedCluster(3).holder("cp-1").spec("paused: true").step(stop).status();

    // Then
    assertThat(EventTexts.of(before, healthy))
        .extracting(Item::good, Item::text)
        .contains(
            tuple(true, "Paused is False: spec.paused is false."),
            tuple(true, "Stalled is False: No manual action is needed."));
  }

  @Test
  void serviceThatIsLeftAloneSaysWhy() {
    assertThat(condition(healthy, "ServiceUsesEndpoint").message())
        .contains("spec.kubernetesService");
  }
}
