package dev.mainstay.operator.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An address expires only where another node could take over. */
class LifetimesTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({"'a,b', , 12", "a, , 4294967295", "'a,b', b, 12", "'a,b', a, 4294967295"})
  void lifetimeNeedsASuccessor(String speakers, String serving, long seconds) throws IOException {
    // Given
    var pool = new PoolNode(root);
    Use use = serving == null ? PoolNode.use() : PoolNode.use(31000);
    var states =
        new NodeStates(
            List.of(), List.of(), Map.of(PoolNode.ADDRESS, Stream.ofNullable(serving).toList()));
    pool.capacity(
        PoolNode.config(List.of(PoolNode.INSTANCE), use)
            .with(states)
            .text()
            .replace("a,b", speakers));

    // When
    pool.run(50);

    // Then
    assertThat(Files.readAllLines(root.resolve("run/mainstay/lifetimes")))
        .containsExactly(
            "# mainstay lifetime seconds=" + seconds,
            "# mainstay instance address=192.0.2.200/32 interface=eth0");
  }
}
