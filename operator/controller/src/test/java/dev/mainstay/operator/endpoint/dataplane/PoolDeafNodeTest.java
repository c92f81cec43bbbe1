package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real keepalived and agent of a pool on three nodes. All addresses prefer cp-1. */
@Tag("whole")
class PoolDeafNodeTest extends ImageTestBase {
  private int addresses = 4;

  /** Slower than the default, so that a busy machine moves nothing. */
  private int intervalMillis = 300;

  @ParameterizedTest
  @CsvSource({"192.0.2., firewall", "192.0.2., interface", "2001:db8::, firewall"})
  void deafHolderWithdrawsAndAllowsASecondFailover(String prefix, String place) throws IOException {
    String script =
        """
        pods 1 2 3
        count_arp
        deafen_%s 1
        await holders cp-2
        await 'status 3 | grep -o "unreachable=[^ ]*"' unreachable=cp-1
        stay cp-2 40
        arp_above 10
        ask
        power_off 2
        await holders cp-3
        stay cp-3 10
        ask
        """
            .formatted(place);

    assertThat(run(prefix, script)).containsExactly("answered", "answered");
  }

  @ParameterizedTest
  @CsvSource({"192.0.2., 2 1 3, 1, cp-2", "192.0.2., 1 2, 2, cp-1", "2001:db8::, 1 2, 2, cp-1"})
  void deafStandbyWithdraws(String prefix, String order, int deaf, String holder)
      throws IOException {
    String script =
        """
        pods %1$s
        count_arp
        deafen_firewall %2$d
        await 'status %2$d | grep -c partial+network+failure' 1
        await holders %3$s
        stay %3$s 55
        arp_above 10
        ask
        """
            .formatted(order, deaf, holder);

    assertThat(run(prefix, script)).containsExactly("answered");
  }

  @Test
  void manyAddressesWithTheFastestProfileCauseNoFloodOfArp() throws IOException {
    addresses = 32;
    intervalMillis = 50;

    deafStandbyWithdraws("192.0.2.", "1 2", 2, "cp-1");
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.", "2001:db8::"})
  void sharedFirewallAndDeadPeersMoveNothing(String prefix) throws IOException {
    String script =
        """
        pods 1 2 3
        (for i in 1 2 3; do only_vrrp $i & done; wait)
        stay cp-1 10
        for i in 1 2 3; do ip netns exec cp-$i nft delete table inet fault; done
        await 'ip netns exec cp-1 nft list tables | grep -c peers' 0
        power_off 2; power_off 3
        stay cp-1 10
        ask
        """;

    assertThat(run(prefix, script)).containsExactly("answered");
  }

  private List<String> run(String prefix, String script) throws IOException {
    List<PoolMember> seats =
        Stream.of(1, 2, 3)
            .map(i -> new PoolMember("cp-" + i, "eth0", IpAddress.of(prefix + "1" + i)))
            .toList();
    List<Instance> instances =
        IntStream.range(0, addresses)
            .mapToObj(i -> new Instance(IpAddress.of(prefix + (200 + i)), 60 + 3 * i, seats))
            .toList();
    List<Use> uses =
        instances.stream()
            .map(one -> new Use(one.address(), List.of(ServicePort.of("80/TCP")), List.of()))
            .toList();
    var config =
        new PoolConfig(
            new PoolSlot(0),
            intervalMillis,
            seats.stream().map(PoolMember::node).toList(),
            instances,
            uses);
    Files.writeString(directory.resolve("pool.conf"), config.text());
    String start =
        "PREFIX=%s ADDRESSES=%d; . /check/nodes.sh; . /check/pool.sh; . /check/pool-faults.sh\n"
            .formatted(prefix, addresses);
    return DataPlaneImage.nodes(
        directory, "three-nodes", start + script, DataPlaneImage.CPU_PRIORITY);
  }
}
