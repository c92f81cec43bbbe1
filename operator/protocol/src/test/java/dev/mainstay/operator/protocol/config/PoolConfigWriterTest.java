package dev.mainstay.operator.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keepalived.conf of a pool's node. Cases: {@code operator/golden/pool/keepalived}. */
class PoolConfigWriterTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({"one-node, 1", "three-nodes, 3"})
  void writesConfiguration(String name, int nodes) throws IOException {
    // Given
    Golden golden = Golden.of("pool/keepalived", name);

    // Then
    golden.expect("n-1.conf", PoolConfigWriter.write(pool(nodes, "eth0"), "n-1"));
    golden.expectNoOtherFiles();
  }

  @Test
  void usesAndSpeakersChangeNothing() {
    // Given
    PoolConfig idle = pool(3, "eth0");
    var use = new Use(IpAddress.of("192.0.2.200"), List.of(ServicePort.of("80/TCP")), List.of(1));
    var used = new PoolConfig(idle.slot(), 100, List.of("n-1"), idle.instances(), List.of(use));

    // Then
    assertThat(PoolConfigWriter.write(used, "n-1")).isEqualTo(PoolConfigWriter.write(idle, "n-1"));
  }

  @ParameterizedTest(name = "{1} of {0}: {2} and {3}")
  @CsvSource({
    "1, n-1, 254, 254",
    "2, n-1, 254, 127",
    "2, n-2, 127, 254",
    "3, n-2, 170, 86",
    "3, n-3, 86, 254",
    "8, n-8, 37, 254"
  })
  void priorityRotatesWithAddress(int nodes, String node, int first, int second) {
    assertThat(read(pool(nodes, "eth0"), node))
        .map(NodeConfig.Vrrp::priority)
        .containsExactly(first, second);
  }

  @ParameterizedTest(name = "{0}: ''{1}''")
  @CsvSource({"enp0s31f6.7, enp0s31f6.7:mp1", "enp0s31f6.70, ''"})
  void labelIsLeftOutIfTooLong(String nic, String label) {
    assertThat(read(pool(2, nic), "n-1")).map(NodeConfig.Vrrp::label).containsOnly(label);
  }

  @Test
  void nodeWithoutSeatHasNoConfiguration() {
    assertThat(PoolConfigWriter.write(pool(2, "eth0"), "n-3")).isEmpty();
  }

  @Test
  void interfaceCannotAddLines() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PoolConfigWriter.write(pool(2, "eth0\n}"), "n-1"));
  }

  private static List<NodeConfig.Vrrp> read(PoolConfig config, String node) {
    return NodeConfig.read(PoolConfigWriter.write(config, node)).vrrp();
  }

  private static PoolConfig pool(int nodes, String nic) {
    List<PoolMember> seats =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(i -> new PoolMember("n-" + i, nic, IpAddress.of("192.0.2.1" + i)))
            .toList();
    List<Instance> instances =
        List.of(
            new Instance(IpAddress.of("192.0.2.200"), 72, seats),
            new Instance(IpAddress.of("192.0.2.201"), 73, seats));
    return new PoolConfig(new PoolSlot(1), 100, List.of(), instances, List.of());
  }
}
