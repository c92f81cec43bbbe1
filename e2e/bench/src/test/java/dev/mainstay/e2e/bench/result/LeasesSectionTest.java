package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeasesSectionTest {
  @Test
  void tableHasMedianAndSlowestRun() {
    // Given
    var section =
        new LeasesSection(
            Samples.HERE.machine(),
            List.of(400L),
            List.of(19_000L, 15_000L, 16_200L),
            List.of(21_000L));

    // When, Then
    assertThat(section.table().markdown())
        .contains("| has the scheduler's Lease | 3 | 16.2 s | 19.0 s |");
  }
}
