package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.BALANCED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.FAST_KILL;
import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static dev.mainstay.e2e.bench.result.Samples.TABLE;
import static dev.mainstay.e2e.bench.result.Samples.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class FailoverSectionTest {
  @Test
  void tableContainsEveryMeasuredRow() {
    // When
    String text = Table.forConsole(FailoverSection.tables(TABLE));

    // Then
    assertThat(text)
        .contains(
            """
            | scenario | provider | profile | runs | min | median | slowest | disturbed median | disturbed slowest | failed | in flight | requests | reported median |
            |---|---|---|---|---|---|---|---|---|---|---|---|---|
            | node-kill | HAProxyKeepalived | Balanced | 2 | 380 | 380 | 420 | 420 | 460 | 38 | 19 | 2000 | 370 |
            | node-kill | kube-vip-manifest | tuned | 1 | 8100 | 8100 | 8100 | 8140 | 8140 | 400 | 200 | 1000 |  |
            | rollout | HAProxyKeepalived | Balanced | 1 | 0 | 0 | 0 | 40 | 40 | 0 | 0 | 1000 |  |
            """)
        .contains("| kube-vip-manifest | tuned | kube-vip, lease 5/3/1 s |")
        .containsOnlyOnce("| HAProxyKeepalived | Balanced | Balanced |")
        .contains("`make bench-failover` on 2 cores, 24000 MiB memory, kernel 6.18.")
        .doesNotContain("2026-11-21", "0123456789ab")
        .contains("Balanced: 1 of 2 node kills were reported within 20 % or 50 ms of the probe")
        .contains("node-kill with HAProxyKeepalived Balanced: In 1 run the probe was late");
  }

  @Test
  void namesEveryMachine() {
    // Given
    var other = new Testbed(new Machine(8, 16000, "7.0"), HERE.images());
    FaultTable table = TABLE.with(FAST_KILL, "Fast", other, run(9, 140, 5, null, 60));

    // When, Then
    assertThat(Table.forConsole(FailoverSection.tables(table)))
        .contains("kernel 6.18, and on 8 cores, 16000 MiB memory, kernel 7.0.");
  }

  @Test
  void leavesOutSystemsWithoutRuns() {
    // When, Then
    assertThat(Table.forConsole(FailoverSection.tables(TABLE.only(Set.of(BALANCED_KILL)))))
        .doesNotContain("kube-vip");
  }
}
