package dev.mainstay.operator.etcd.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.repair.SimulatedRounds;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan.Step;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlanner;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All advice follows the cure's rule about the versions that may be defragmented. */
@ParameterizedClass
@CsvSource({
  "3.4.37, false",
  "3.5.22, false",
  "3.5.23, true",
  "3.6.4, false",
  "3.6.5, true",
  "3.7.0-rc.0, false",
  "3.7.0, true"
})
class DefragmentationAdviceTest {
  private final SimulatedRounds cluster = SimulatedRounds.ofThree();
  private final String warning;
  private final boolean safe;

  DefragmentationAdviceTest(String version, boolean safe) {
    this.safe = safe;
    warning = "runs etcd %s, whose defragmentation can damage data".formatted(version);
    cluster.parts.forEach(part -> part.version = version);
  }

  @Test
  void recommendationHasTheCommandOrTheWarning() {
    // Given
    cluster.part(2).space = space(1000, 100);

    // When
    PlannedAction action = cluster.minutes(11).plan().getFirst();

    // Then
    assertAdvice(action.toString(), " defrag ");
  }

  @Test
  void blockedDisarmingAdvisesOrWarns() {
    // Given
    cluster.errors = List.of("memberID:1 alarm:NOSPACE");
    cluster.part(2).space = space(2000, 2000);

    // When, Then
    assertAdvice(cluster.minutes(2).plan().getFirst().toString(), "then defragment it");
  }

  @Test
  void leaderIsNotMovedInVain() {
    // Given
    cluster.part(1).space = space(1000, 100);

    // When
    List<PlannedAction> plan = cluster.minutes(1).plan();

    // Then
    assertThat(plan.getFirst().type())
        .isEqualTo(safe ? ActionType.MoveLeader : ActionType.Defragment);
  }

  @ParameterizedTest
  @CsvSource({"1900, 1900, defragment now", "1600, 1600, Defragment", "1000, 100, Defragment"})
  void storageConditionAdvisesOrWarns(long size, long inUse, String advice) {
    // Given
    cluster.part(2).space = space(size, inUse);

    // When, Then
    assertAdvice(StorageCondition.of(cluster.minutes(20).view()).message(), advice);
  }

  @Test
  void fullDatabaseHasAWayOutAlsoWhileAMemberTellsNoVersion() {
    // Given
    cluster.errors = List.of("memberID:1 alarm:NOSPACE");
    cluster.part(3).fate = SimulatedRounds.Fate.DOWN;
    cluster.minutes(1);

    // When
    List<Step> steps = SpacePlanner.plan(cluster.targets(), cluster.view()).orElseThrow().steps();

    // Then
    assertAdvice(steps.toString(), " defrag ");
    assertThat(steps.toString()).contains("alarm disarm");
    assertThat(steps.getFirst().text()).contains("3.6.4", "can damage data");
  }

  private void assertAdvice(String text, String advice) {
    if (safe) {
      assertThat(text).contains(advice).doesNotContain(warning);
    } else {
      assertThat(text).contains(warning, "Upgrade etcd first").doesNotContain(advice);
    }
  }

  private static Space space(long sizeMib, long inUseMib) {
    return new Space(sizeMib << 20, inUseMib << 20, 2L << 30);
  }
}
