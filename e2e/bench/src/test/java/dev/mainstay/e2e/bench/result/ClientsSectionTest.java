package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.BALANCED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.Gap;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientsSectionTest {
  private static final RowKey KUBE_VIP_KILL =
      new RowKey(MeasuredSystem.KUBE_VIP_DEFAULT, Scenario.NODE_KILL);

  private static final FaultTable TABLE =
      FaultTable.EMPTY
          .with(BALANCED_KILL, "Balanced", HERE, run(false, new Gap(600, true), 20, Ending.RESET))
          .with(BALANCED_KILL, "Balanced", HERE, run(false, new Gap(1700, true), 20, Ending.RESET))
          .with(BALANCED_KILL, "Balanced", HERE, run(true, new Gap(1900, true), 1200, Ending.RESET))
          .with(KUBE_VIP_KILL, "ARP", HERE, run(false, new Gap(60_000, false), 20, Ending.PING));

  private static FaultRun run(boolean leaderDied, Gap watch, long etcd, Ending ending) {
    return Samples.run(14, 280, 5, null, 50)
        .with(
            new ClientTimes(
                leaderDied,
                Map.of(ClientKind.HOST_WATCH, watch, ClientKind.DIRECT_WRITER, new Gap(etcd, true)),
                Map.of(ending, 3)));
  }

  @Test
  void runsInWhichTheLeaderDiedStandApart() {
    // When, Then
    assertThat(ClientsSection.table(TABLE).markdown())
        .containsSubsequence(
            "| holder loses its power | watch from the host | 0.6, 1.7 (2) | over 60 (1) |  |\n",
            "| holder loses its power, with etcd's leader | watch from the host | 1.9 (1) |  |  |\n")
        .doesNotContain("| planned switchover");
  }

  @Test
  void barsOfTheChartHaveOneScale() {
    // When, Then
    assertThat(ClientsChart.of(ClientsSection.table(TABLE)).orElseThrow())
        .containsSubsequence("Mainstay", "width=\"4\"", "0.6 s", "width=\"420\"", "over 60 s")
        .doesNotContain("1.9 s");
    assertThat(ClientsChart.of(ClientsSection.table(FaultTable.EMPTY))).isEmpty();
  }

  @Test
  void fileCanBeReadAgain(@TempDir Path folder) {
    // Given
    var files = new BenchFiles(folder);

    // When
    files.write(BenchFiles.CLIENTS, TABLE);

    // Then
    assertThat(files.table(BenchFiles.CLIENTS)).isEqualTo(TABLE);
  }
}
