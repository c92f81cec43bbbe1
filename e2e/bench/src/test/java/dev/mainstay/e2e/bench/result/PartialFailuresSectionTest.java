package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.OutageReport.Attempt;
import dev.mainstay.e2e.lab.OutageReport.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartialFailuresSectionTest {
  @Test
  void outageEndsWithTheLastFailureAndARunWithoutRecoveryIsTheSlowest() {
    // Given
    var key = new RowKey(MeasuredSystem.MAINSTAY_BALANCED, Scenario.FIREWALL);
    FaultTable runs = FaultTable.EMPTY;
    for (FaultRun run :
        List.of(lastFailsAt(9, true), lastFailsAt(4, false), lastFailsAt(6, true))) {
      runs = runs.with(key, "any", Samples.HERE, run);
    }

    // When, Then
    assertThat(PartialFailuresSection.table(runs).markdown())
        .contains(
            "starts on the holder | 11.0, no recovery (3) | 1.0, no recovery (3) | not measured |");
    assertThat(lastFailsAt(9, true).gapsMs()).isEqualTo(1000);
  }

  private static FaultRun lastFailsAt(int second, boolean steady) {
    Duration took = Duration.ofSeconds(2);
    List<Attempt> attempts =
        List.of(
            new Attempt(Instant.EPOCH, took, Failure.TIMEOUT, false),
            new Attempt(Instant.EPOCH.plusSeconds(1), took, null, true),
            new Attempt(Instant.EPOCH.plusSeconds(second), took, Failure.TIMEOUT, false));
    return FaultRun.untilSteady(Instant.EPOCH, OutageReport.of(attempts, 0), steady, Duration.ZERO);
  }
}
