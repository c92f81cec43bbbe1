package dev.mainstay.operator.etcd.recovery;

import static dev.mainstay.operator.etcd.client.Failure.REFUSED;
import static dev.mainstay.operator.etcd.client.Failure.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan says. {@link KubeadmRecoveryTest} runs its commands. */
class RecoveryPlannerTest {
  @ParameterizedTest(name = "term {0}, committed {1}, applied {2} against 7, 1000, 1000: {3}")
  @CsvSource({
    "7, 1001, 1001, cp-2",
    "7, 1000, 1000, cp-1",
    "9,  900,  900, cp-1",
    "7, 2000,  900, cp-1"
  })
  void memberWithHighestAppliedIndexIsNamed(long term, long committed, long applied, String node) {
    // Given
    var replica = new Replica(5).watch();
    replica.machine(2).term = term;
    replica.machine(2).committed = committed;
    replica.machine(2).applied = applied;

    // When
    RecoveryPlan plan = replica.then(TIMEOUT, 3, 4, 5).plan().orElseThrow();

    // Then
    assertThat(plan.member()).isEqualTo(node);
    assertThat(plan.raftTerm()).isEqualTo(7);
    assertThat(plan.raftIndex()).isEqualTo(node.equals("cp-1") ? 1000 : committed);
  }

  @Test
  void corruptMemberIsNotNamed() {
    // Given
    var replica = new Replica(5);
    replica.machine(1).applied = 2000;
    replica.errors = List.of("memberID:1 alarm:CORRUPT");

    // When
    RecoveryPlan plan = replica.watch().then(TIMEOUT, 3, 4, 5).plan().orElseThrow();

    // Then
    assertThat(plan.member()).isEqualTo("cp-2");
    assertThat(text(plan)).contains("cp-1 2000 (corrupt)");
  }

  @Test
  void planSaysHowFarAMemberThatWasOutIsBehind() {
    // Given
    var replica = new Replica(3).watch();
    replica.machine(2).committed = 6000;
    replica.then(TIMEOUT, 1);
    replica.machine(1).failure = null;

    // When
    RecoveryPlan plan = replica.then(TIMEOUT, 2, 3).plan().orElseThrow();

    // Then
    assertThat(text(plan))
        .contains("cp-1, which was last in the quorum at 2026-11-21T10:01:20Z")
        .contains("is 5000 entries behind");
  }

  @ParameterizedTest(name = "external: {0}")
  @CsvSource({"false, /var/lib/mainstay/recovery.txt", "true, snapshot restore"})
  void planWithoutAnyAnswerNamesNobodyButHasAWayOut(boolean external, String way) {
    // Given
    var replica = new Replica(3);
    replica.external = external;

    // When
    RecoveryPlan plan = replica.watch().then(REFUSED, 1, 2, 3).plan().orElseThrow();

    // Then
    assertThat(plan.memberId()).isNull();
    assertThat(text(plan)).contains("start etcd again on 2 of the members", way);
  }

  /**
   * Two members without leader out of four prove the loss. One out of three may only be cut off.
   */
  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {3, 4})
  void planAsksForComparisonIfLossIsInferred(int members) {
    // When
    RecoveryPlan plan =
        new Replica(members).watch().then(TIMEOUT, members - 1, members).plan().orElseThrow();

    // Then
    assertThat(plan.steps().getFirst()).contains("start etcd again on 1 of the members");
    assertThat(plan.steps().get(2).startsWith("Rule out a network partition"))
        .isEqualTo(members == 3);
  }

  @ParameterizedTest
  @CsvSource({"3.5.15, etcdctl", "3.6.4, etcdutl", "3.7.1, etcdutl"})
  void externalRestoreUsesTheToolOfItsVersion(String version, String tool) {
    // Given
    var replica = new Replica(3);
    replica.version = version;
    replica.external = true;

    // When
    String text = text(replica.watch().then(TIMEOUT, 2, 3).plan().orElseThrow());

    // Then
    assertThat(text).contains(tool + " snapshot restore").doesNotContain("3.6 or newer");
  }

  /** kubeadm's steps are in the golden file of {@link RecoveryFileTest}. */
  @ParameterizedTest
  @ValueSource(strings = {"K3S", "RKE2", "OTHER", "external"})
  void eachLayoutHasItsOwnSteps(String layout) throws IOException {
    // Given
    var replica = new Replica(3);
    replica.external = layout.equals("external");
    replica.layout = replica.external ? Layout.OTHER : Layout.valueOf(layout);

    // When
    RecoveryPlan plan = replica.watch().then(TIMEOUT, 2, 3).plan().orElseThrow();

    // Then
    Golden.of("recovery", "plan").expect(layout.toLowerCase(Locale.ROOT) + ".txt", text(plan));
  }

  @ParameterizedTest
  @EnumSource(names = {"KUBEADM", "K3S", "RKE2"})
  void sevenMembersWithLongNamesFitTheSchema(Layout layout) {
    // Given
    var replica = new Replica(7);
    replica.layout = layout;
    for (Replica.Machine machine : replica.machines) {
      machine.node += ".control-plane.frankfurt.prod.example.com";
      machine.host = "2001:db8:1234:5678:9abc:def0:1234:567" + machine.id;
    }

    // When
    List<String> steps = replica.watch().then(TIMEOUT, 4, 5, 6, 7).plan().orElseThrow().steps();

    // Then
    assertThat(steps).allMatch(s -> s.length() <= 2048).noneMatch(s -> s.contains("... truncated"));
    assertThat(steps.getLast()).startsWith("When all voters participate again");
  }

  private static String text(RecoveryPlan plan) {
    return String.join("\n\n", plan.steps()) + "\n";
  }
}
