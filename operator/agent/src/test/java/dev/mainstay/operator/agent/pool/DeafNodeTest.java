package dev.mainstay.operator.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.pool.PoolReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three agents, of which the holder "a" stops receiving packets. */
class DeafNodeTest {
  @TempDir Path root;
  private PoolNetwork pool;

  @BeforeEach
  void holderBecomesDeaf() throws IOException {
    pool = new PoolNetwork(root);
    pool.start();
    run(true, 6000);
  }

  private void run(boolean deaf, int millis) throws IOException {
    pool.node("a").wire.deaf = deaf;
    pool.run(millis);
  }

  @Test
  void nodeStaysOutOfTheNextFailoverAndSendsLittleArp() throws IOException {
    pool.off.add("b");
    pool.run(54_000);

    assertThat(pool.history).containsExactly("a", "b", "c");
    assertThat(pool.node("a").wire.probes).isBetween(1, 120);
    assertThat(pool.reports.get("a").problem()).startsWith(PoolReport.PARTIAL_FAILURE);
  }

  @Test
  void faultThatComesAndGoesMovesTheAddressOnce() throws IOException {
    for (int seconds = 1; seconds < 7; seconds++) {
      run(false, 10_000);
      run(true, seconds * 1000);
    }

    assertThat(pool.history).containsExactly("a", "b");
  }

  @Test
  void repairedNodeBecomesAStandby() throws IOException {
    run(false, 35_000);

    assertThat(pool.node("a").isReleased()).isTrue();
    assertThat(pool.reports.get("a").problem()).isEmpty();
    assertThat(pool.history).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void nodeTakesTheAddressThatNobodyHolds(boolean stillDeaf) throws IOException {
    run(stillDeaf, 3000);

    pool.off.addAll(List.of("b", "c"));
    pool.run(8000);

    assertThat(pool.history).containsExactly("a", "b", "a");
  }

  @Test
  void turningItOffEndsTheWithdrawal() throws IOException {
    pool.detectsPartialFailures = false;
    run(false, 3000);

    assertThat(pool.node("a").isReleased()).isTrue();
    assertThat(pool.reports.get("a").problem()).isEmpty();
  }
}
