package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.report.ObservedCluster.condition;
import static dev.mainstay.operator.endpoint.report.ObservedCluster.truths;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.protocol.report.ConnectionLoad;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the status that follows from the observations of a small cluster. */
class StatusFactoryTest {

  @Test
  void healthyClusterIsReady() {
    // When
    ControlPlaneEndpointStatus status = new ObservedCluster(3).holder("cp-1").status();

    // Then
    assertThat(status.endpoint()).isEqualTo("https://192.0.2.100:6443");
    assertThat(status.holder()).isEqualTo("cp-1");
    assertThat(status.readyNodes()).isEqualTo("3/3");
    assertThat(status.backends()).isEqualTo("3/3");
    assertThat(status.virtualIPs().getFirst().observedBy())
        .containsExactly("agent", "kernel", "network");
    assertThat(truths(status))
        .containsEntry("Ready", "True RolledOut")
        .containsEntry("Available", "True Answering")
        .containsEntry("FaultTolerant", "True AnotherNodeMayFail")
        .containsEntry("HolderUnique", "True OneHolder")
        .containsEntry("BackendsHealthy", "True AllAnswer")
        .containsEntry("ConfigurationApplied", "True RolledOut")
        .containsEntry("ColdStartSafe", "True KubeletsBypassVirtualIP")
        .containsEntry("CertificateCoversEndpoint", "True CertificateCovers")
        .containsEntry("Reconciling", "False NothingToDo")
        .containsEntry("Stalled", "False NotStalled")
        .containsEntry("Paused", "False NotPaused");
  }

  @ParameterizedTest
  @CsvSource({
    "8000, false, True Answering, Raise spec.loadBalancer.maxConnections",
    "8000, true, False ConnectionLimit, only addresses with few connections get more",
    "900, false, True Answering, limit of open files"
  })
  void connectionLimitIsNamedBeforeClientsMeetIt(
      int limit, boolean full, String available, String message) {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).holderWith("cp-1", new ConnectionLoad(limit, full)).status();

    // Then
    assertThat(truths(status))
        .containsEntry("FaultTolerant", "False ConnectionLimit")
        .containsEntry("Available", available);
    assertThat(condition(status, "Ready").status()).isEqualTo(full ? "False" : "True");
    assertThat(condition(status, "FaultTolerant").message()).contains("cp-1", message);
  }

  @Test
  void addressThatFillsTheHolderIsNamedWithItsShare() {
    // Given
    var load = new ConnectionLoad(300, true, new ConnectionLoad.Share(ip("192.0.2.77"), 90));

    // When
    ControlPlaneEndpointStatus status = new ObservedCluster(3).holderWith("cp-1", load).status();

    // Then
    assertThat(condition(status, "Available").message()).contains("192.0.2.77 has about 90 %");
  }

  @Test
  void unreadTrackFilesAreNamedAndTheEndpointStaysReady() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).trackFiles("inotify is used up").holder("cp-1").status();

    // Then
    assertThat(status.warnings().getFirst().message())
        .contains("On cp-1, cp-2, cp-3, inotify is used up.");
    assertThat(truths(status)).containsEntry("Ready", "True RolledOut");
  }

  @Test
  void statusHasAllConditionsWithoutObservations() {
    // When
    ControlPlaneEndpointStatus status = new ObservedCluster(0).status();

    // Then
    assertThat(truths(status).keySet())
        .containsExactlyInAnyOrderElementsOf(
            Conditions.TYPES.stream().map(ConditionType::text).toList());
  }

  @Test
  void newLeaderKeepsCertificateConditionUntilItHasChecked() {
    // Given
    ControlPlaneEndpointStatus before = new ObservedCluster(3).holder("cp-1").status();
    ObservedCluster newLeader = new ObservedCluster(3).holder("cp-1").noHandshakeYet();

    // Then
    assertThat(truths(newLeader.status()))
        .containsEntry("CertificatesValid", "Unknown NotObserved")
        .containsEntry("CertificateCoversEndpoint", "Unknown NotObserved");
    assertThat(truths(newLeader.after(before)))
        .containsEntry("CertificatesValid", "True Valid")
        .containsEntry("CertificateCoversEndpoint", "True CertificateCovers");
  }

  @Test
  void nodeWithOutdatedConfigurationIsNamed() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).holder("cp-1").wanted("new").status();

    // Then
    assertThat(truths(status)).containsEntry("ConfigurationApplied", "False Outdated");
    assertThat(condition(status, "ConfigurationApplied").message())
        .isEqualTo(
            "The configuration is out of date on cp-1 (keepalived); cp-2 (keepalived);"
                + " cp-3 (keepalived).");
  }

  @Test
  void faultToleranceConsidersLossOfEachNode() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).holder("cp-1").dead("cp-3").faulty("cp-2").status();

    // Then
    assertThat(truths(status)).containsEntry("FaultTolerant", "False NoNodeToSpare");
    assertThat(condition(status, "FaultTolerant").message())
        .isEqualTo(
            "1 of 3 nodes can hold the address and 3 of 3 API servers answer; a failure"
                + " of cp-1 cannot be tolerated now: no other node is ready to take over.");
  }

  /**
   * The two remaining nodes reach two API servers. If one more node fails, etcd has no quorum and
   * no API server answers.
   */
  @Test
  void twoOfThreeNodesAreNotFaultTolerant() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).apiDown(List.of("cp-3")).holder("cp-1").dead("cp-3").status();

    // Then
    assertThat(truths(status)).containsEntry("FaultTolerant", "False NoNodeToSpare");
    assertThat(condition(status, "FaultTolerant").message())
        .isEqualTo(
            "2 of 3 nodes can hold the address and 2 of 3 API servers answer; only 2 of 3"
                + " nodes report, and no further failure can be tolerated. If the others are"
                + " down, stacked etcd would lose its quorum.");
  }

  @ParameterizedTest
  @CsvSource({"1, False OnlyOneNode", "2, False EvenNodeCount", "3, True AnotherNodeMayFail"})
  void fewNodesAreServedWithoutFaultTolerance(int nodes, String faultTolerant) {
    // When
    ControlPlaneEndpointStatus status = new ObservedCluster(nodes).holder("cp-1").status();

    // Then
    assertThat(truths(status))
        .containsEntry("Ready", "True RolledOut")
        .containsEntry("FaultTolerant", faultTolerant);
  }

  @Test
  void messageForFourNodesRecommendsOddNumber() {
    // When
    ControlPlaneEndpointStatus status = new ObservedCluster(4).holder("cp-1").status();

    // Then
    assertThat(condition(status, "FaultTolerant").message())
        .isEqualTo(
            "4 of 4 nodes can hold the address and 4 of 4 API servers answer."
                + " 4 nodes tolerate no more etcd failures than 3; an odd number is better.");
  }

  @ParameterizedTest
  @CsvSource({"1, True Answering", "2, True Answering", "3, False NoAnswer", "9, False NoAnswer"})
  void availableChangesOnlyAfterLongOutage(int seconds, String available) {
    // Given
    var cluster = new ObservedCluster(3).holder("cp-1");
    ControlPlaneEndpointStatus before = cluster.status();

    // When
    ControlPlaneEndpointStatus after = cluster.downFor(seconds).after(before);

    // Then
    assertThat(truths(after)).containsEntry("Available", available);
  }

  @ParameterizedTest
  @CsvSource({"2, True Answering", "3, False NoAnswer"})
  void availableAlsoChangesIfNoReplicaHasEverHadAnAnswer(int seconds, String available) {
    // Given
    ControlPlaneEndpointStatus beforePowerLoss = new ObservedCluster(3).holder("cp-1").status();

    // When
    var after = new ObservedCluster(3).neverAnsweredFor(seconds).after(beforePowerLoss);

    // Then
    assertThat(truths(after)).containsEntry("Available", available);
  }

  @Test
  void endpointWithoutAnyAnswerIsNotAvailable() {
    // When
    ControlPlaneEndpointStatus status = new ObservedCluster(3).downFor(1).status();

    // Then
    assertThat(truths(status)).containsEntry("Available", "False NoAnswer");
  }

  @ParameterizedTest
  @CsvSource({
    "0, True OneHolder, True RolledOut",
    "2, True OneHolder, True RolledOut",
    "3, False SeveralHolders, False SeveralHolders"
  })
  void holderUniqueAndReadyChangeOnlyAfterLongDoubt(int seconds, String unique, String ready) {
    // Given
    var cluster = new ObservedCluster(3).holder("cp-1");
    ControlPlaneEndpointStatus before = cluster.status();

    // When
    ControlPlaneEndpointStatus after = cluster.holder("cp-2").doubtFor(seconds).after(before);

    // Then
    assertThat(truths(after)).containsEntry("HolderUnique", unique).containsEntry("Ready", ready);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          case                     | answers | silent | HolderUnique         | message has
          killed former holder     | 11      | cp-1   | False SeveralHolders | on node cp-2, but node cp-1 (02:00:00:00:00:11) answers
          foreign machine          | 77      | cp-3   | False SeveralHolders | hardware address 02:00:00:00:00:77 answers
          target of a switchover   | 11      | cp-3   | True OneHolder       | no other machine
          last word of a dead node | 77      | cp-2   | True OneHolder       | One node holds
          """)
  void secondMachineCountsAlsoIfItReportsNothing(
      String name, String answers, String silent, String unique, String message) {
    // Given
    ControlPlaneEndpointStatus before = new ObservedCluster(3).holder("cp-1").status();
    var cluster = new ObservedCluster(3).holderThatHears("cp-2", "02:00:00:00:00:" + answers);

    // When
    ControlPlaneEndpointStatus after = cluster.silent(silent).after(before);

    // Then
    assertThat(truths(after)).containsEntry("HolderUnique", unique);
    assertThat(condition(after, "HolderUnique").message()).contains(message);
    assertThat(truths(after).get("Ready")).startsWith(unique.substring(0, 4));
  }

  @Test
  void holderStaysInStatusWhenItsPollFails() {
    // Given
    var cluster = new ObservedCluster(3).holder("cp-1");

    // When
    ControlPlaneEndpointStatus status = cluster.silent("cp-1").status();

    // Then
    assertThat(status.holder()).isEqualTo("cp-1");
    assertThat(truths(status)).containsEntry("HolderUnique", "True OneHolder");
  }

  @Test
  void stopHasSameMessageInReadyAndStalled() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3)
            .holder("cp-1")
            .step(new RolloutStep.Stop(EndpointReason.PORT_IN_USE_ON_NODE, "port 8443 is in use"))
            .status();

    // Then
    assertThat(truths(status))
        .containsEntry("Ready", "False PortInUseOnNode")
        .containsEntry("Stalled", "True PortInUseOnNode")
        .containsEntry("Reconciling", "False NothingToDo")
        .containsEntry("Available", "True Answering");
  }

  @ParameterizedTest
  @CsvSource({"5, True Answering", "6, False NoAnswer"})
  void relaxedProfileAllowsLongerOutage(int seconds, String available) {
    // Given
    var cluster = new ObservedCluster(3).spec("failover: {profile: Relaxed}").holder("cp-1");
    ControlPlaneEndpointStatus before = cluster.status();

    // When
    ControlPlaneEndpointStatus after = cluster.downFor(seconds).after(before);

    // Then
    assertThat(truths(after)).containsEntry("Available", available);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cp-3 | SomeDoNotAnswer | 2 of 3 API servers answer the health check GET /readyz; not cp-3"
            + " (192.0.2.13:6443). On a node, curl -k 'https://192.0.2.13:6443/readyz?verbose'"
            + " shows",
        "cp-1,cp-2,cp-3 | NoneAnswers | 0 of 3 API servers answer the health check GET /readyz; not"
            + " cp-1 (192.0.2.11:6443), cp-2 (192.0.2.12:6443), cp-3 (192.0.2.13:6443). On a node,",
      })
  void silentApiServersAreReportedWithRemedy(String down, String reason, String message) {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).apiDown(List.of(down.split(","))).holder("cp-1").status();

    // Then
    assertThat(truths(status)).containsEntry("BackendsHealthy", "False " + reason);
    assertThat(condition(status, "BackendsHealthy").message()).startsWith(message);
  }

  @Test
  void holderThatReachesFewerApiServersIsNamed() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).holderThatLacks("cp-1", List.of("cp-2", "cp-3")).status();

    // Then
    assertThat(truths(status)).containsEntry("BackendsHealthy", "False SomeDoNotAnswer");
    assertThat(condition(status, "BackendsHealthy").message())
        .contains("Node cp-1 holds a virtual IP, and reaches 1 of 3 API servers, not cp-2, cp-3.")
        .doesNotContain("Every API server answers");
  }

  @Test
  void pausedEndpointStaysReady() {
    // When
    ControlPlaneEndpointStatus status =
        new ObservedCluster(3).spec("paused: true").holder("cp-1").status();

    // Then
    assertThat(truths(status))
        .containsEntry("Paused", "True PausedByUser")
        .containsEntry("Ready", "True RolledOut")
        .containsEntry("Reconciling", "False NothingToDo");
  }

  @Test
  void pausedStepWaitsAndIsNamed() {
    // When
    RolloutStep held = new RolloutStep.ReplacePod(Component.LB_A, "cp-2", "pod-x").paused();

    // Then
    assertThat(held)
        .isInstanceOfSatisfying(
            RolloutStep.Wait.class,
            wait -> {
              assertThat(wait.reason()).isEqualTo(EndpointReason.PAUSED_BY_USER);
              assertThat(wait.message()).contains("Replacing pod lb-a of node cp-2.");
            });
  }

  /** The tests of the health check for Argo CD read them. */
  @Test
  void statusesHaveTheExpectedForm() throws IOException {
    // Given
    Golden golden = Golden.of("status", "endpoint");
    Map<String, ObservedCluster> clusters = new TreeMap<>();
    clusters.put("ready", new ObservedCluster(3).holder("cp-1"));
    clusters.put("one-node-is-dead", new ObservedCluster(3).holder("cp-1").dead("cp-3"));
    clusters.put("no-answer", new ObservedCluster(3).downFor(60));
    clusters.put("paused", new ObservedCluster(3).spec("paused: true").holder("cp-1"));
    clusters.put(
        "refused",
        new ObservedCluster(3)
            .step(new RolloutStep.Stop(EndpointReason.ADDRESS_IN_USE, "the address is in use")));
    clusters.put(
        "rolling",
        new ObservedCluster(3).holder("cp-1").step(new RolloutStep.Apply(Component.LB_A)));

    // Then
    for (Map.Entry<String, ObservedCluster> cluster : clusters.entrySet()) {
      golden.expect(cluster.getKey() + ".yaml", Serialization.asYaml(cluster.getValue().status()));
    }
    golden.expectNoOtherFiles();
  }

  @Test
  void endpointIsNotReadyIfNoKubeletCouldStart() {
    // When
    var status =
        new ObservedCluster(3).kubeletsUse("https://192.0.2.100:6443").holder("cp-1").status();

    // Then
    assertThat(ObservedCluster.truths(status))
        .containsEntry("Ready", "False KubeletNeedsVirtualIP")
        .containsEntry("Stalled", "False NotStalled");
    assertThat(ObservedCluster.condition(status, "Ready").message()).contains("set-cluster");
  }
}
