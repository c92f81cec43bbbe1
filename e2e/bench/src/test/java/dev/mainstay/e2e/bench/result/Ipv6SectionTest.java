package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Gap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class Ipv6SectionTest {
  private static final FaultTable TABLE =
      FaultTable.EMPTY.with(
          new RowKey(MeasuredSystem.MAINSTAY_DUAL_STACK, Scenario.NODE_KILL),
          "Balanced",
          Samples.HERE,
          Samples.run(14, 280, 5, null, 50)
              .with(
                  new ClientTimes(
                      false,
                      Map.of(
                          ClientKind.HOST_WATCH,
                          new Gap(500, true),
                          ClientKind.SECOND_WATCH,
                          new Gap(600, true),
                          ClientKind.QUIET_WATCH,
                          new Gap(500, true),
                          ClientKind.SECOND_QUIET_WATCH,
                          new Gap(700, true)),
                      Map.of())));

  @Test
  void familiesStandSideBySide() {
    // When, Then
    assertThat(Ipv6Section.table(TABLE).markdown())
        .contains("| watch from the host | 0.5 (1) | 0.6 (1) | not measured |\n")
        .contains("| quiet watch | 0.5 (1) | 0.7 (1) | not measured |\n")
        .doesNotContain("planned switchover");
  }

  @Test
  void switchoverShowsThePauseOfTheDirectWrites() {
    // Given
    var times =
        new ClientTimes(false, Map.of(ClientKind.DIRECT_WRITER, new Gap(400, true)), Map.of());
    FaultTable table =
        TABLE.with(
            new RowKey(MeasuredSystem.MAINSTAY_IPV6, Scenario.SWITCHOVER),
            "Balanced",
            Samples.HERE,
            Samples.run(14, 280, 5, null, 50).with(times));

    // When, Then
    assertThat(Ipv6Section.table(table).markdown())
        .contains("direct writes | not measured |  | 0.4 (1) |\n");
  }
}
