package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.BALANCED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.FAST_KILL;
import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static dev.mainstay.e2e.bench.result.Samples.TABLE;
import static dev.mainstay.e2e.bench.result.Samples.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.result.Throughput.Cost;
import dev.mainstay.e2e.bench.result.Throughput.LoadedRollOut;
import dev.mainstay.e2e.bench.result.Throughput.Side;
import dev.mainstay.e2e.bench.result.Throughput.Watches;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchmarksPageTest {
  private static final Throughput THROUGHPUT =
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
  void tableContainsEveryMeasuredRow() {
    // When
    String page = BenchmarksPage.of("", TABLE, Optional.empty(), IdleTable.EMPTY, FaultTable.EMPTY);

    // Then
    assertThat(page)
        .contains(
            """
            | scenario | provider | profile | runs | min | median | slowest | disturbed median | disturbed slowest | failed | in flight | requests | reported median |
            |---|---|---|---|---|---|---|---|---|---|---|---|---|
            | node-kill | HAProxyKeepalived | Balanced | 2 | 380 | 380 | 420 | 420 | 460 | 38 | 19 | 2000 | 370 |
            | node-kill | kube-vip-manifest | tuned | 1 | 8100 | 8100 | 8100 | 8140 | 8140 | 400 | 200 | 1000 |  |
            | rollout | HAProxyKeepalived | Balanced | 1 | 0 | 0 | 0 | 40 | 40 | 0 | 0 | 1000 |  |
            """)
        .contains("| kube-vip-manifest | tuned | kube-vip, lease 5/3/1 s |")
        .contains("How long **new connections** fail")
        .contains("`make bench-failover` on 2 cores, 24000 MiB memory, kernel 6.18.")
        .doesNotContain("2026-11-21", "0123456789ab")
        .contains("Balanced: 1 of 2 node kills were reported within 20 % or 50 ms of the probe")
        .doesNotContain("HAProxy in the path");
  }

  @Test
  void namesEveryMachine() {
    // Given
    var other = new Testbed(new Machine(8, 16000, "7.0"), HERE.images());
    FaultTable table = TABLE.with(FAST_KILL, "Fast", other, run(9, 140, 5, null, 60));

    // When, Then
    assertThat(BenchmarksPage.of("", table, Optional.empty(), IdleTable.EMPTY, FaultTable.EMPTY))
        .contains("kernel 6.18, and on 8 cores, 16000 MiB memory, kernel 7.0.");
  }

  @Test
  void leavesOutSystemsWithoutRuns() {
    // When, Then
    assertThat(
            BenchmarksPage.of(
                "",
                TABLE.only(Set.of(BALANCED_KILL)),
                Optional.empty(),
                IdleTable.EMPTY,
                FaultTable.EMPTY))
        .doesNotContain("kube-vip");
  }

  @Test
  void saysThatNothingWasMeasured() {
    // When, Then
    assertThat(
            BenchmarksPage.of(
                "", FaultTable.EMPTY, Optional.empty(), IdleTable.EMPTY, FaultTable.EMPTY))
        .endsWith("Nothing was measured yet.\n")
        .doesNotContain("|");
  }

  @Test
  void throughputFileCanBeReadAgain(@TempDir Path folder) {
    // Given
    var files = new BenchFiles(folder);

    // When
    files.write(THROUGHPUT);

    // Then
    assertThat(files.throughput()).contains(THROUGHPUT);
  }

  @Test
  void throughputHasSection() {
    // When
    String page =
        BenchmarksPage.of(
            "", FaultTable.EMPTY, Optional.of(THROUGHPUT), IdleTable.EMPTY, FaultTable.EMPTY);

    // Then
    assertThat(page)
        .contains(
            "| new connections | 50 | 4.00 | 9.00 | 0 of 3000 | 4.15 | 9.50 | 1 of 3000"
                + " | 0.15 | 0.50 | 0.041 | 0.46 |")
        .contains("under 350 new\nconnections per second: 2 of 30000 failed, longest outage 12 ms;")
        .contains("This is the highest rate tried")
        .contains("4999 of 5000 watch connections")
        .contains("30 MiB before, 330 MiB with all of them, 61.5 KiB for each")
        .doesNotContain("## Failover");
  }

  @Test
  void sectionWithoutFiguresKeepsItsText() {
    // Given
    String before =
        """
        # Benchmarks

        An old introduction.

        ## Failover

        Measured elsewhere.

        ## HAProxy in the path

        An old text.

        ## Certificates and repairs

        From tests.
        """;

    // When
    String page =
        BenchmarksPage.of(
            before,
            FaultTable.EMPTY,
            Optional.of(THROUGHPUT),
            IdleSectionTest.TABLE,
            FaultTable.EMPTY);

    // Then
    assertThat(page)
        .contains(
            "\n\n## Failover\n\nMeasured elsewhere.\n\n## HAProxy in the path\n\nMeasured with")
        .contains("\n\n## Idle\n\n")
        .endsWith("\n\n## Certificates and repairs\n\nFrom tests.\n")
        .doesNotContain("An old");
    assertThat(
            BenchmarksPage.of(
                page, FaultTable.EMPTY, Optional.empty(), IdleTable.EMPTY, FaultTable.EMPTY))
        .isEqualTo(page);
  }
}
