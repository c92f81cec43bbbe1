package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.result.Throughput.Cost;
import dev.mainstay.e2e.bench.result.Throughput.LoadedRollOut;
import dev.mainstay.e2e.bench.result.Throughput.Side;
import dev.mainstay.e2e.bench.result.Throughput.Watches;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThroughputSectionTest {
  static final Throughput THROUGHPUT =
      new Throughput(
          "2026-11-21T12:00:00Z",
          HERE,
          List.of(
              new Cost(
                  "new connections",
                  50,
                  new Side(3000, 0, 4000, 9000),
                  new Side(3000, 1, 4150, 9500),
                  0.0412,
                  0.456)),
          new LoadedRollOut(1000, 350, 30000, 2, 12, 44),
          new Watches(5000, 4999, 200, 0, 2500, 900, 0, 30, 330));

  @Test
  void tablesHaveCostsRollOutAndWatches() {
    // When, Then
    assertThat(Table.forConsole(ThroughputSection.tables(THROUGHPUT)))
        .contains(
            "| new connections | 50 | 4.00, 9.00 | 4.15, 9.50 | 1 of 3000 | 0.46 |",
            "| 350 | 2 of 30000 | 12 ms | 44 ms |",
            "| 4999 of 5000 | 0 | 2500 | 0 of 900 | 30 MiB | 330 MiB | 61.5 KiB |");
  }
}
