package dev.mainstay.e2e.bench;

import static dev.mainstay.e2e.bench.result.Samples.BALANCED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.BALANCED_ROLLOUT;
import static dev.mainstay.e2e.bench.result.Samples.FAST_KILL;
import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static dev.mainstay.e2e.bench.result.Samples.TABLE;
import static dev.mainstay.e2e.bench.result.Samples.TUNED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.Agenda.Current;
import dev.mainstay.e2e.bench.Agenda.Todo;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.FaultTable;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.RowKey;
import dev.mainstay.e2e.bench.result.Testbed;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AgendaTest {
  private static final Current SAME = new Current("Balanced", HERE);

  private static Agenda agenda(Map<RowKey, Integer> wanted, boolean anew, Current current) {
    return Agenda.of(new TreeMap<>(wanted), anew, TABLE, system -> current);
  }

  @Test
  void measuresOnlyMissingRuns() {
    // When
    Agenda agenda =
        agenda(Map.of(FAST_KILL, 4, BALANCED_KILL, 5, BALANCED_ROLLOUT, 1), false, SAME);

    // Then
    assertThat(agenda.todo())
        .containsExactly(new Todo(BALANCED_KILL, 2, 5), new Todo(FAST_KILL, 0, 4));
    assertThat(agenda.replaced()).isEmpty();
    assertThat(agenda.runs()).isEqualTo(7);
    assertThat(agenda.systems())
        .containsExactly(MeasuredSystem.MAINSTAY_BALANCED, MeasuredSystem.MAINSTAY_FAST);
  }

  @Test
  void rowsTakeTurnsAndTheOneWithFewestRunsBegins() {
    // Given
    Agenda agenda = agenda(Map.of(BALANCED_KILL, 4, BALANCED_ROLLOUT, 4), false, SAME);

    // When, Then
    assertThat(agenda.roundRobin(MeasuredSystem.MAINSTAY_BALANCED))
        .extracting(turn -> turn.row().key().scenario().label() + " " + turn.number())
        .containsExactly("rollout 2", "node-kill 3", "rollout 3", "node-kill 4", "rollout 4");
  }

  @Test
  void anewDropsOnlyRowsToMeasure() {
    // When
    Agenda agenda = agenda(Map.of(BALANCED_KILL, 2), true, SAME);

    // Then
    assertThat(agenda.todo()).containsExactly(new Todo(BALANCED_KILL, 0, 2));
    assertThat(agenda.replaced()).containsExactly(BALANCED_KILL);
  }

  @Test
  void dropsRunsOfOtherTestbedOrConfiguration() {
    for (Current other :
        new Current[] {
          new Current("Balanced", new Testbed(HERE.machine(), Map.of("node:dev", "sha256:ff"))),
          new Current("Balanced", new Testbed(new Machine(8, 24000, "6.18"), HERE.images())),
          new Current("something else", HERE)
        }) {
      // When
      Agenda agenda = agenda(Map.of(BALANCED_KILL, 2), false, other);

      // Then
      assertThat(agenda.replaced()).containsExactly(BALANCED_KILL);
      assertThat(agenda.todo()).containsExactly(new Todo(BALANCED_KILL, 0, 2));
    }
  }

  @Test
  void estimatesTimeFromRowThenScenarioThenUsualTime() {
    // Given
    var slow = new RowKey(MeasuredSystem.KUBEADM_DOCUMENT, Scenario.KEEPALIVED_KILL);
    Agenda agenda =
        agenda(Map.of(BALANCED_KILL, 4, FAST_KILL, 1, TUNED_KILL, 2, slow, 1), false, SAME);
    FaultTable later = TABLE.with(BALANCED_KILL, "Balanced", HERE, run(20, 400, 1, null, 70));

    // When
    Duration rest = agenda.rest(later);

    // Then: 70 s from its own runs, 70 s from the node-kill row with most runs, 100 s from its own
    // run, 50 s as the usual time of keepalived-kill
    assertThat(rest).isEqualTo(Duration.ofSeconds(70 + 70 + 100 + 50));
  }
}
