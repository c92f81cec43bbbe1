package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.Gap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreferLocalSectionTest {
  @Test
  void tableCountsTheWatchesThatEnded() {
    // When, Then
    assertThat(PreferLocalSection.table(table(5)).markdown())
        .contains("| 0.1, 0.1 (5) | not measured |", "| 10 of 25 |");
  }

  private static FaultTable table(int runs) {
    var times =
        new ClientTimes(
            false,
            Map.of(ClientKind.HOST_WATCH, new Gap(100, true)),
            Map.of(Ending.NONE, 3, Ending.RESET, 1, Ending.CLOSED, 1));
    FaultTable table = FaultTable.EMPTY;
    for (int i = 0; i < runs; i++) {
      table =
          table.with(
              PreferLocalSection.ROW,
              "any",
              Samples.HERE,
              Samples.run(14, 280, 5, null, 50).with(times));
    }
    return table;
  }
}
