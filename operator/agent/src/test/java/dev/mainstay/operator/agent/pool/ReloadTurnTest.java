package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNode.INSTANCE;
import static dev.mainstay.operator.agent.pool.PoolNode.SEATS;
import static dev.mainstay.operator.agent.pool.PoolNode.config;
import static dev.mainstay.operator.agent.pool.PoolNode.use;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReloadTurnTest {
  private static final String RELOAD = "kill -HUP 7";
  private static final PoolConfig SMALL = config(List.of(INSTANCE), use());
  private static final PoolConfig GROWN =
      config(List.of(INSTANCE, new Instance(IpAddress.of("192.0.2.201"), 61, SEATS)), use());

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 8})
  void eachNodeGetsATurnAndNoTwoAtOnce(int nodes) {
    Set<Integer> seen = new HashSet<>();
    for (int millis = 0; millis < 2000; millis += 50) {
      // When
      Instant now = Instant.parse("2026-01-02T03:04:05.678Z").plusMillis(millis);
      List<Integer> due =
          IntStream.range(0, nodes)
              .filter(i -> new ReloadTurn(i, nodes).isDue(now, 0))
              .boxed()
              .toList();

      // Then
      assertThat(due).hasSizeLessThan(2);
      seen.addAll(due);
    }
    assertThat(seen).hasSize(nodes);
  }

  @ParameterizedTest
  @CsvSource({"1499, false", "1500, true"})
  void nodeThatMissesTwoTurnsReloadsAnyway(long waited, boolean due) {
    assertThat(new ReloadTurn(1, 3).isDue(Instant.EPOCH, waited)).isEqualTo(due);
  }

  @ParameterizedTest
  @CsvSource({"id=60, id=62", "interval=100, interval=50", "192.0.2.12, 192.0.2.13"})
  void changeOfARunningInstanceDoesNotWait(String before, String after) {
    assertThat(ReloadTurn.of(SMALL, PoolConfig.read(GROWN.text().replace(before, after)), "a"))
        .isEmpty();
  }

  @Test
  void agentWaitsForItsTurnAndKeepsItsAddress(@TempDir Path root) throws IOException {
    // Given the start of the turn of "b"
    var pool = new PoolNode(root);
    pool.begin(SMALL);
    pool.run(750 - (int) (pool.node.millis() % 500));

    // When
    pool.capacity(GROWN.text());
    PoolReport waiting = pool.run(200);

    // Then
    assertThat(pool.node.done).doesNotContain(RELOAD);
    assertThat(waiting.configHash()).isEqualTo(ConfigHash.of(SMALL.text()));
    assertThat(pool.agent.hurries()).isTrue();
    assertThat(pool.isReleased()).isTrue();
    assertThat(pool.run(100).configHash()).isEqualTo(ConfigHash.of(GROWN.text()));
    assertThat(pool.node.done).containsOnlyOnce(RELOAD);
  }

  @Test
  void instanceThatGoesLeavesNoFiles(@TempDir Path root) throws IOException {
    // Given
    var pool = new PoolNode(root);
    pool.begin(GROWN);
    Path state = Files.createFile(root.resolve("run/mainstay/vrrp/192.0.2.201"));

    // When
    pool.capacity(SMALL.text());
    pool.run(1000);

    // Then
    assertThat(state).doesNotExist();
    assertThat(root.resolve("run/mainstay/released-192.0.2.201")).doesNotExist();
    assertThat(pool.isReleased()).isTrue();
  }
}
