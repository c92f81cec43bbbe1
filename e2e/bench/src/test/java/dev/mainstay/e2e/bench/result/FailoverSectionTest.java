package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.BALANCED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.FAST_KILL;
import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static dev.mainstay.e2e.bench.result.Samples.TABLE;
import static dev.mainstay.e2e.bench.result.Samples.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailoverSectionTest {
  private static final FaultRun RUN = run(9, 140, 5, 135L, 60);
  private static final String PAGE = "# Benchmarks\n\n" + anew(TABLE);

  private static String anew(FaultTable table) {
    return new FailoverSection("", table).text();
  }

  @Test
  void newRowJoinsThoseOfThePage() {
    // When
    String text =
        new FailoverSection(PAGE, FaultTable.EMPTY.with(FAST_KILL, "Fast", HERE, RUN)).text();

    // Then
    assertThat(text)
        .isEqualTo(anew(TABLE.with(FAST_KILL, "Fast", HERE, RUN)))
        .contains("node-kill with HAProxyKeepalived Balanced: In 1 run the probe was late");
  }

  @Test
  void rowThatWasMeasuredAgainLosesItsFormerFiguresAndNotes() {
    // When
    String text =
        new FailoverSection(PAGE, FaultTable.EMPTY.with(BALANCED_KILL, "Balanced", HERE, RUN))
            .text();

    // Then
    assertThat(text)
        .isEqualTo(anew(TABLE.without(BALANCED_KILL).with(BALANCED_KILL, "Balanced", HERE, RUN)))
        .doesNotContain("was late");
  }

  @Test
  void rowsOfAnotherMachineAreDropped() {
    // Given
    var other = new Testbed(new Machine(8, 16000, "7.0"), HERE.images());
    FaultTable table = FaultTable.EMPTY.with(FAST_KILL, "Fast", other, RUN);

    // When, Then
    assertThat(new FailoverSection(PAGE, table).text()).isEqualTo(anew(table));
  }
}
