package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.NodeChanges.Cost;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeChangesSectionTest {
  private static final RowKey KEY =
      new RowKey(MeasuredSystem.MAINSTAY_BALANCED, Scenario.NODE_CHANGES);
  private static final FaultTable TABLE =
      FaultTable.EMPTY
          .with(KEY, "", Samples.HERE, run(8_400))
          .with(KEY, "", Samples.HERE, run(21_000));

  @Test
  void listsEveryRunWithItsSlowestNode() {
    assertThat(NodeChangesSection.table(TABLE).markdown())
        .contains(
            "until it stands by | 8.4, 21.0 | not measured |\n",
            "join: connections that end | 1, 1 | not measured |\n",
            "join: writes that fail | 2 of 900, 2 of 900 | not measured |\n",
            "until a new one stands by | 12.0, 21.0 | not measured |\n",
            "replacement: connections that end | 40, 40 | not measured |\n",
            "replacement: writes that fail | 7 of 5000, 7 of 5000 | not measured |\n");
  }

  @Test
  void fileCanBeReadAgain(@TempDir Path folder) {
    // When
    new BenchFiles(folder).write(BenchFiles.MAINTENANCE, TABLE);

    // Then
    assertThat(new BenchFiles(folder).table(BenchFiles.MAINTENANCE)).isEqualTo(TABLE);
  }

  private static FaultRun run(long firstMillis) {
    var join = new Cost(List.of(firstMillis), 1, 2, 900);
    var replacement = new Cost(List.of(firstMillis, 12_000L, 3_000L), 40, 7, 5000);
    return FaultRun.ofNodeChanges(Instant.EPOCH, new NodeChanges(join, replacement), Duration.ZERO);
  }
}
