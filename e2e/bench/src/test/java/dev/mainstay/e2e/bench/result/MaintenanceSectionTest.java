package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.system.MeasuredSystem.KUBE_VIP_DEFAULT;
import static dev.mainstay.e2e.bench.system.MeasuredSystem.MAINSTAY_BALANCED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.clients.Writes.Write;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaintenanceSectionTest {
  private static final FaultTable TABLE =
      new FaultTable(
          List.of(
              row(
                  MAINSTAY_BALANCED,
                  Scenario.REBOOT,
                  run("", Drains.timed(true, 5400, 2)),
                  run("", Drains.timed(false, 21_000, 0))),
              row(MAINSTAY_BALANCED, Scenario.UNSAFE_DRAIN, run("", Drains.counted(0, false))),
              row(KUBE_VIP_DEFAULT, Scenario.UNSAFE_DRAIN, run("", Drains.counted(1, false))),
              row(KUBE_VIP_DEFAULT, Scenario.ETCD_STOP, run("timeout", null))));

  @Test
  void listsEveryRun() {
    assertThat(MaintenanceSection.table(TABLE).markdown())
        .contains(
            "| 0 of 1†, 0 of 1 | not measured | not measured |\n",
            "| 5.4, 21.0 | not measured | not measured |\n",
            "| 2, 0 | not measured | not measured |\n",
            "| waits without an Event | ends | not measured |",
            "| not measured | over 3.0 | not measured |\n");
  }

  @Test
  void fileCanBeReadAgain(@TempDir Path folder) {
    // When
    new BenchFiles(folder).write(BenchFiles.MAINTENANCE, TABLE);

    // Then
    assertThat(new BenchFiles(folder).table(BenchFiles.MAINTENANCE)).isEqualTo(TABLE);
  }

  private static FaultTableRow row(MeasuredSystem system, Scenario scenario, FaultRun... runs) {
    return FaultTableRow.of(new RowKey(system, scenario), "", Samples.HERE, List.of(runs));
  }

  private static FaultRun run(String failure, Drains drains) {
    var write = new Write("a", Instant.EPOCH, Instant.ofEpochSecond(3), failure);
    return FaultRun.ofWrites(
        Instant.EPOCH, new Writes(List.of(write)), failure.isEmpty(), drains, Duration.ZERO);
  }
}
