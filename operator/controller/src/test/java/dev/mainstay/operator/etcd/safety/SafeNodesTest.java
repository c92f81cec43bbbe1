package dev.mainstay.operator.etcd.safety;

import static dev.mainstay.operator.etcd.SimulatedProber.truths;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import dev.mainstay.api.v1alpha1.MemberStatus.RaftLag;
import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.SimulatedProber;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.AddressSurvival.Outlook;
import dev.mainstay.operator.status.ConditionStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is safe only on proof. The leader is cp-1, and a round takes two seconds. */
class SafeNodesTest {
  private static final int SETTLED = 20;

  @ParameterizedTest(name = "{0} voters, {1}: {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          VOTERS, FAULTS,                     ANSWER,                  NODES
          3, refuse 2 3,                      False LinkBroken,        cp-2 cp-3
          3, drop 2 3,                        False LinkBroken,        cp-2 cp-3
          3, dropFrom 2 3,                    False LinkBroken,        cp-2 cp-3
          5, refuse 2 3,                      True ToleranceAvailable, cp-1 cp-2 cp-3 cp-4 cp-5
          5, refuse 2 3; refuse 4 5,          False LinkBroken,        cp-2 cp-3 cp-4 cp-5
          5, drop 2 3; drop 4 5,              Unknown LinksUnknown,    ''
          3, unreadable 2,                    Unknown LinksUnknown,    cp-2 cp-3
          3, unreadable 1,                    True ToleranceAvailable, cp-1 cp-2 cp-3
          3, cordon 2,                        False NodeCordoned,      cp-2
          3, cordon 2; cordon 3,              False NodeCordoned,      ''
          3, cordon 1; cordon 2; cordon 3,    True ToleranceAvailable, cp-1 cp-2 cp-3
          5, cordon 2,                        True ToleranceAvailable, cp-1 cp-2 cp-3 cp-4 cp-5
          5, cordon 2; down 5,                False NodeCordoned,      cp-2 cp-5
          3, unmatch 1; unmatch 2; unmatch 3, True ToleranceAvailable, host-1 host-2 host-3
          3, unmatch 1; unmatch 2; unmatch 3; down 3, False ToleranceExhausted, ''
          3, unmatch 2; cordon 2,             False NodeCordoned,      host-2
          3, full,                            False NoSpace,           ''
          3, denyStatus,                      Unknown AlarmsUnknown,   ''
          3, noApi,                           True ToleranceAvailable, cp-1 cp-2 cp-3
          3, cordon 2; noApi,                 False NodeCordoned,      cp-2
          """)
  void listsOnlyProvenNodes(int voters, String faults, String answer, String nodes) {
    // Given
    SimulatedProber prober = settled(voters);

    // When
    EtcdTopologyStatus status = cause(prober, faults).rounds(SETTLED).status();

    // Then
    assertThat(truths(status)).containsEntry("DisruptionAllowed", answer);
    assertThat(String.join(" ", status.disruption().nodes())).isEqualTo(nodes);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drop 2 3          | The quorum needs cp-1, because cp-2 and cp-3 cannot reach each other.
          unreadable 2      | The metrics of cp-2 cannot be read
          unreadable 2      | --listen-metrics-urls=http://127.0.0.1:2381
          cordon 2          | The quorum needs cp-1, cp-3 while these nodes are cordoned: cp-2.
          noApi             | the last known cordon state is used
          unmatch 2; down 3 | no node has the name or an address of these members: cp-2.
          """)
  void messageNamesTheCause(String faults, String text) {
    assertThat(cause(settled(3), faults).rounds(SETTLED).status().disruption().message())
        .contains(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"down 3", "cordon 3", "full", "denyStatus", "noAddress"})
  void oneBadRoundMeansNoForThirtySeconds(String fault) {
    // Given
    SimulatedProber prober = settled(3);

    // When
    EtcdTopologyStatus bad = cause(prober, fault).rounds(1).status();

    // Then
    assertThat(bad.disruption().nodes()).doesNotContain("cp-1", "cp-2");
    assertThat(bad.members().getFirst().safeToDisrupt()).isFalse();
    assertThat(bad.disruption().allowed()).isFalse();
    repair(prober);
    assertSettlesInThirtySeconds(prober);
  }

  @Test
  void newReplicaWaitsThirtySeconds() {
    assertSettlesInThirtySeconds(new SimulatedProber(SimulatedEtcd.withDown(3, 0)).rounds(1));
  }

  @Test
  void overdueRoundMeansUnknownAndBeginsTheWaitAgain() {
    // Given
    SimulatedProber prober = settled(3);

    // When
    EtcdTopologyStatus status = prober.frozen(Duration.ofSeconds(11)).status();

    // Then
    assertThat(truths(status)).containsEntry("DisruptionAllowed", "Unknown StaleObservation");
    assertThat(status.members()).noneMatch(MemberStatus::safeToDisrupt);
    assertSettlesInThirtySeconds(prober);
  }

  /** Sixteen rounds cover 30 s. The page that shows a returned member may take one more. */
  private static void assertSettlesInThirtySeconds(SimulatedProber prober) {
    assertThat(truths(prober.rounds(15).status()))
        .containsEntry("DisruptionAllowed", "False Settling");
    assertThat(truths(prober.rounds(2).status()))
        .containsEntry("DisruptionAllowed", "True ToleranceAvailable");
  }

  @Test
  void membersInCrashLoopsNeverCount() {
    // Given
    SimulatedProber prober = settled(5);

    // When: one of the two always runs
    for (int i = 0; i < 6; i++) {
      prober.sim.set(3 + i % 2, Fate.DOWN).set(4 - i % 2, Fate.UP);
      prober.rounds(10);
    }

    // Then
    assertThat(prober.status().disruption().nodes()).containsExactly("cp-4", "cp-5");
  }

  @Test
  void brokenLinkLowersToleranceUntilItHeals() {
    // Given
    SimulatedProber prober = settled(3);

    // When
    EtcdTopologyStatus status = cause(prober, "drop 2 3").rounds(SETTLED).status();

    // Then
    assertThat(truths(status))
        .containsEntry("Ready", "True AtRisk")
        .containsEntry("FaultTolerant", "False ToleranceExhausted")
        .containsEntry("MembersHealthy", "False LinkBroken");
    assertThat(status.quorum().faultToleranceNow()).isZero();
    assertThat(status.quorum().faultToleranceUpper()).isZero();
    assertThat(status.members())
        .extracting(MemberStatus::ifLost)
        .containsExactly(IfLost.QuorumLost, IfLost.QuorumKept, IfLost.QuorumKept);
    repair(prober);
    assertThat(truths(prober.rounds(SETTLED + 5).status()))
        .containsEntry("Ready", "True Healthy")
        .containsEntry("DisruptionAllowed", "True ToleranceAvailable");
  }

  @Test
  void unknownLinksChangeOnlyTheAnswer() {
    // When
    EtcdTopologyStatus status = cause(settled(3), "unreadable 2").rounds(SETTLED).status();

    // Then
    assertThat(truths(status)).containsEntry("Ready", "True Healthy");
    assertThat(status.quorum().faultToleranceNow()).isOne();
  }

  @Test
  void nothingIsClaimedWithoutStatus() {
    // When
    EtcdTopologyStatus status = cause(settled(3), "denyStatus").rounds(SETTLED).status();

    // Then
    assertThat(truths(status))
        .containsEntry("QuorumAvailable", "True Quorate")
        .containsEntry("AlarmsClear", "Unknown NotObserved")
        .containsEntry("StorageHealthy", "Unknown NotObserved")
        .containsEntry("VersionsSupported", "Unknown NotObserved");
    assertThat(status.members())
        .allMatch(m -> m.role() == Role.Unknown && m.raftLag() == RaftLag.Unknown);
  }

  @Test
  void answerEndsAfterItsRoundAndCausesNoWrites() {
    // Given
    SimulatedProber prober = settled(3);
    EtcdTopologyStatus before = prober.status();

    // When
    EtcdTopologyStatus after = prober.rounds(1).status(before);

    // Then
    assertThat(Instant.parse(after.disruption().validUntil()))
        .isEqualTo(Instant.parse(after.probe().time()).plusSeconds(90));
    assertThat(after.withoutReadings()).isEqualTo(before.withoutReadings());
  }

  private static SimulatedProber settled(int voters) {
    return new SimulatedProber(SimulatedEtcd.withDown(voters, 0)).rounds(SETTLED);
  }

  private static SimulatedProber cause(SimulatedProber prober, String faults) {
    SimulatedEtcd sim = prober.sim;
    for (String fault : faults.split("; ", -1)) {
      String[] words = fault.split(" ", -1);
      int a = words.length > 1 ? Integer.parseInt(words[1]) - 1 : -1;
      int b = words.length > 2 ? Integer.parseInt(words[2]) - 1 : -1;
      switch (words[0]) {
        case "refuse" -> sim.links.refuse(a, b);
        case "drop" -> sim.links.drop(a, b);
        case "dropFrom" -> sim.links.dropFrom(a, b);
        case "unreadable" -> sim.links.unreadable.add(a);
        case "cordon" -> sim.cordoned.add(a);
        case "unmatch" -> sim.unmatched.add(a);
        case "down" -> sim.set(a, Fate.DOWN);
        case "full" -> sim.errors = List.of("memberID:2 alarm:NOSPACE ");
        case "denyStatus" -> sim.statusDenied = true;
        case "noApi" -> sim.apiReachable = false;
        case "noAddress" ->
            prober.addresses = node -> new Outlook(ConditionStatus.FALSE, "no other holder");
        default -> throw new IllegalArgumentException(fault);
      }
    }
    return prober;
  }

  private static void repair(SimulatedProber prober) {
    SimulatedEtcd sim = prober.sim;
    sim.set(2, Fate.UP).links.heal();
    sim.cordoned.clear();
    sim.errors = List.of();
    sim.statusDenied = false;
    prober.addresses = AddressSurvival.NO_ADDRESS;
  }
}
