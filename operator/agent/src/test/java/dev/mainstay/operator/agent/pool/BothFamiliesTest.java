package dev.mainstay.operator.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool's agent with an address of each family. */
class BothFamiliesTest {
  private static final IpAddress IPV6 = IpAddress.of("2001:db8::200");
  private static final List<PoolMember> SEATS =
      List.of(
          new PoolMember("a", "eth0", IpAddress.of("2001:db8::11")),
          new PoolMember("b", "eth0", IpAddress.of("2001:db8::12")));
  private static final PoolConfig BOTH = both(List.of());

  @TempDir private Path root;
  private PoolNode pool;

  @BeforeEach
  void createNode() throws IOException {
    pool = new PoolNode(root);
    pool.node.add("2001:db8::11/64", "eth0");
  }

  @Test
  void eachFamilyHasItsOwnTable() throws IOException {
    // When
    pool.begin(BOTH);

    // Then
    assertThat(List.of(pool.isReleased(), pool.isReleased(IPV6))).containsOnly(true);
    assertThat(pool.node.loaded)
        .anyMatch(table -> table.contains("2001:db8::200 . 6 . 80"))
        .noneMatch(table -> table.contains("ip6") && table.contains("192.0.2.200"));
  }

  @Test
  void withoutAnIpv6AddressThereIsNoIpv6Table() throws IOException {
    // When
    pool.begin(PoolNode.config(List.of(PoolNode.INSTANCE), PoolNode.use()));
    pool.run(5000);

    // Then
    assertThat(pool.node.loaded).isNotEmpty().noneMatch(table -> table.contains("ip6"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no source, WAITING",
    "joining, WAITING",
    "no filter, WAITING",
    "no socket, WAITING",
    "sick proxy, PROXY_UNHEALTHY",
    "stranger, FOREIGN"
  })
  void obstacleForIpv6LeavesIpv4Alone(String obstacle, State state) throws IOException {
    // Given
    String text = BOTH.text();
    switch (obstacle) {
      case "no source" -> text = text.replace("2001:db8::11", "2001:db8::13");
      case "joining" -> text = text.replace("2001:db8::11", "2001:db8::11 joining=true");
      case "no filter" -> pool.node.refusedInput = "ip6";
      case "no socket" -> pool.ipv6Fails = true;
      case "sick proxy" ->
          pool.proxyAnswers.put(
              10256,
              new Answer(
                  503, "{\"status\":{\"IPv4\":{\"healthy\":true},\"IPv6\":{\"healthy\":false}}}"));
      default -> pool.node.neighbours.put(IPV6, List.of("02:00:00:00:00:99"));
    }

    // When
    PoolReport report = pool.begin(PoolConfig.read(text));

    // Then
    assertThat(report.addresses())
        .map(PoolReport.Address::state)
        .containsExactly(State.BACKUP, state);
    assertThat(pool.isReleased(IPV6)).isFalse();
  }

  @Test
  void healthPortIsAskedOnTheNodesAddressOfEachFamily() {
    // Given
    List<IpAddress> hostIps = List.of(IpAddress.of("192.0.2.11"), IpAddress.of("2001:db8::11"));
    List<InetSocketAddress> asked = new ArrayList<>();
    var proxy =
        new ProxyWatch(
            hostIps,
            (server, _) -> {
              asked.add(server);
              return Optional.empty();
            },
            pool.node);
    proxy.watch(AssignedAddress.of(both(List.of(31000)), "a", List.of(), 0));

    // When
    var _ = proxy.ask(true);

    // Then
    assertThat(asked)
        .containsExactlyInAnyOrderElementsOf(hostIps.stream().map(ip -> ip.socket(31000)).toList());
  }

  @ParameterizedTest(name = "after {0} ms: {1}")
  @CsvSource({"2000, true", "4000, false"})
  void addressThatKeepalivedLeavesBehindIsRemoved(int millis, boolean stays) throws IOException {
    // Given
    pool.begin(BOTH);
    pool.node.add(IPV6 + "/128", "eth0");
    pool.capacity(PoolNode.config(List.of(PoolNode.INSTANCE), PoolNode.use()).text());

    // When
    pool.run(millis);

    // Then
    assertThat(pool.node.addresses().contains(IPV6 + "/128 eth0")).isEqualTo(stays);
  }

  private static PoolConfig both(List<Integer> healthPorts) {
    List<ServicePort> ports = PoolNode.use().ports();
    return PoolNode.config(
        List.of(PoolNode.INSTANCE, new Instance(IPV6, 62, SEATS)),
        new Use(PoolNode.ADDRESS, ports, healthPorts),
        new Use(IPV6, ports, healthPorts));
  }
}
