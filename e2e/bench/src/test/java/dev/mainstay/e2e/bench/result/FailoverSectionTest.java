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
    String text = FailoverSection.table(TABLE).markdown();

    // Then
    assertThat(text)
        .contains(
            """
            | scenario | provider | profile | outage | disturbed | runs |
            |---|---|---|---|---|---|
            | node-kill | HAProxyKeepalived | Balanced | 380, 420 | 420, 460 | 2 |
            | node-kill | kube-vip-manifest | tuned | 8100, 8100 | 8140, 8140 | 1 |
            | rollout | HAProxyKeepalived | Balanced | 0, 0 | 40, 40 | 1 |
            """)
        .contains("`make bench-failover` on 2 cores, 24000 MiB memory, kernel 6.18.")
        .doesNotContain("2026-11-21", "0123456789ab");
  }

  @Test
  void namesEveryMachine() {
    // Given
    var other = new Testbed(new Machine(8, 16000, "7.0"), HERE.images());
    FaultTable table = TABLE.with(FAST_KILL, "Fast", other, run(9, 140, 5, null, 60));

    // When, Then
    assertThat(FailoverSection.table(table).markdown())
        .contains("kernel 6.18, and on 8 cores, 16000 MiB memory, kernel 7.0.");
  }

  @Test
  void leavesOutSystemsWithoutRuns() {
    // When, Then
    assertThat(FailoverSection.table(TABLE.only(Set.of(BALANCED_KILL))).markdown())
        .doesNotContain("kube-vip");
  }
}
