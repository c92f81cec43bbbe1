package dev.mainstay.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.chaos.Fault.DeletedNode;
import dev.mainstay.e2e.chaos.Fault.Edit;
import dev.mainstay.e2e.chaos.Fault.Freeze;
import dev.mainstay.e2e.chaos.Fault.Kill;
import dev.mainstay.e2e.chaos.Fault.OnMachine;
import dev.mainstay.e2e.chaos.Fault.PowerLoss;
import dev.mainstay.e2e.lab.PartialFault;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final int SEEDS = 40;

  @Test
  void sixSeedsHaveEveryPartialFault() {
    assertThat(IntStream.rangeClosed(1, 6).mapToObj(seed -> new Schedule(seed).partialFault()))
        .containsExactlyInAnyOrder(PartialFault.values());
  }

  @Test
  void threeSeedsHaveEveryStandingCondition() {
    assertThat(IntStream.rangeClosed(1, 3).mapToObj(seed -> new Schedule(seed).standingCondition()))
        .containsExactlyInAnyOrder(StandingCondition.values());
  }

  @Test
  void stepsDependOnlyOnTheSeed() {
    assertThat(rounds(1))
        .isEqualTo(rounds(1))
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(rounds(4));
  }

  @Test
  void shortestRunAndRehearsalHaveEveryKindOfFault() {
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Step> shortest = rounds(seed).stream().limit(5).flatMap(List::stream).toList();
      for (List<Step> steps : List.of(shortest, new Schedule(seed).rehearsal())) {
        assertThat(faults(steps, Fault.class).map(fault -> fault.getClass().getSimpleName()))
            .as("seed %d", seed)
            .containsOnly(
                "PowerLoss",
                "Freeze",
                "OneWayCut",
                "PacketLoss",
                "Kill",
                "Draining",
                "DeletedNode",
                "Edit");
      }
    }
  }

  @Test
  void faultsOverlapAndAllEnd() {
    assertEachRound(
        (_, steps) -> {
          List<Step> ends = steps.subList(steps.size() / 2, steps.size());
          assertThat(ends)
              .hasSizeGreaterThan(1)
              .noneMatch(Step::begins)
              .map(Step::fault)
              .containsExactlyInAnyOrderElementsOf(faults(steps, Fault.class).toList());
        });
  }

  @Test
  void machineHasOneFaultThatEndsBeforeTheApiIsNeeded() {
    assertEachRound(
        (_, steps) -> {
          assertThat(faults(steps, OnMachine.class).map(OnMachine::node)).doesNotHaveDuplicates();
          assertThat(
                  steps.stream()
                      .filter(step -> !step.begins())
                      .map(Step::fault)
                      .dropWhile(OnMachine.class::isInstance))
              .noneMatch(OnMachine.class::isInstance);
        });
  }

  @Test
  void nodeIsDeletedFirstReplacedLastAndLeftAloneMeanwhile() {
    assertEachRound(
        (_, steps) -> {
          for (DeletedNode deleted : faults(steps, DeletedNode.class).toList()) {
            assertThat(steps)
                .filteredOn(step -> step.text().contains(deleted.node()))
                .containsExactly(steps.getFirst(), steps.getLast());
          }
        });
  }

  @Test
  void sparedNodeKeepsMainstaysProcesses() {
    assertEachRound(
        (spared, steps) -> {
          assertThat(faults(steps, Fault.class))
              .doesNotContain(
                  new PowerLoss(spared),
                  new Freeze(spared),
                  new DeletedNode(spared, true),
                  new DeletedNode(spared, false));
          assertThat(faults(steps, Kill.class))
              .noneMatch(kill -> kill.node().equals(spared) && kill.program().ofMainstay);
        });
  }

  @Test
  void editIsAMergePatch() {
    assertThat(new Edit("cpep/main", List.of("spec", "paused"), "true").patch("null"))
        .isEqualTo("{\"spec\":{\"paused\":null}}");
  }

  private static void assertEachRound(BiConsumer<String, List<Step>> rule) {
    for (int seed = 0; seed < SEEDS; seed++) {
      String spared = new Schedule(seed).spared();
      assertThat(rounds(seed)).as("seed %d", seed).allSatisfy(steps -> rule.accept(spared, steps));
    }
  }

  private static List<List<Step>> rounds(int seed) {
    return IntStream.rangeClosed(1, 12).mapToObj(new Schedule(seed)::round).toList();
  }

  private static <T> Stream<T> faults(List<Step> steps, Class<T> kind) {
    return steps.stream()
        .filter(Step::begins)
        .map(Step::fault)
        .filter(kind::isInstance)
        .map(kind::cast);
  }
}
