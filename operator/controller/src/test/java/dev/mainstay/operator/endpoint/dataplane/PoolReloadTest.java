package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The real keepalived and agent of a pool whose instances change. */
class PoolReloadTest extends ImageTestBase {
  @Test
  void replacedRangeKeepsTheAddressAndKeepalivedsInotify() throws IOException {
    // Given
    write("pool.conf", List.of(200, 201), 1);
    write("replaced.conf", List.of(200, 210), 1);
    write("used.conf", List.of(200, 210), 2);
    String script =
        """
        . /check/nodes.sh; . /check/pool.sh
        pool_pod
        await held 192.0.2.200/32
        mv /check/replaced.conf /etc/mainstay/pool/pool.conf
        await 'grep -c -m 1 "(192.0.2.210)" /run/cp-1/keepalived.log' 1
        mv /check/used.conf /etc/mainstay/pool/pool.conf
        await held '192.0.2.200/32 192.0.2.210/32'
        echo "taken: $(grep -c '(192.0.2.200) Entering MASTER' /run/cp-1/keepalived.log)"
        echo "descriptors: $(ls -l "/proc/$(cat /run/cp-1/vrrp.pid)/fd" | grep -c inotify)"
        """;

    // When
    List<String> output = DataPlaneImage.nodes(directory, "three-nodes", script);

    // Then a reload closes only one of two descriptors, which does not wait for the kernel
    assertThat(output).containsExactly("taken: 1", "descriptors: 2");
  }

  /** {@code used}: how many of the first hosts have a Service. */
  private void write(String file, List<Integer> hosts, int used) throws IOException {
    List<PoolMember> seats = List.of(new PoolMember("cp-1", "eth0", IpAddress.of("192.0.2.11")));
    List<Instance> instances =
        hosts.stream()
            .map(host -> new Instance(IpAddress.of("192.0.2." + host), host, seats))
            .toList();
    List<Use> uses =
        instances.stream()
            .limit(used)
            .map(i -> new Use(i.address(), List.of(), List.of()))
            .toList();
    Files.writeString(
        directory.resolve(file),
        new PoolConfig(new PoolSlot(0), 100, List.of("cp-1"), instances, uses).text());
  }
}
