package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.keepalived.NodeTexts;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Real agents and keepalived on three nodes whose second network fails in several ways. */
class TwoNetworksInNamespacesTest extends ImageTestBase {
  private static final String FIRST_SERVED = "192.0.2.100: BACKUP BACKUP MASTER 1";
  private static final String SECOND_SERVED = "198.51.100.100: BACKUP BACKUP MASTER 1";

  /** Slower than the default, so that a busy machine moves nothing. */
  private static final Timing TIMING = new Timing(300);

  /** cp-1 has no such interface, cp-2 has no address on it, and cp-3 has no carrier. */
  @Test
  void firstAddressStartsWithoutTheSecondNetworkAndTheSecondFollowsIt() throws IOException {
    // When
    List<String> seen =
        run(
            """
            plug 2 3
            ip -n cp-2 addr flush dev eth1
            ip link set second3 down
            boot 1 2 3
            served $FIRST
            settles $SECOND "FAULT FAULT FAULT 0"
            plug 1
            ip -n cp-2 addr add 198.51.100.12/24 dev eth1
            ip link set second3 up
            served $SECOND
            """);

    // Then
    assertThat(seen)
        .containsExactly(FIRST_SERVED, "198.51.100.100: FAULT FAULT FAULT 0", SECOND_SERVED);
  }

  /** netplan and NetworkManager do this to a VLAN or a bond whose settings have changed. */
  @Test
  void interfaceThatIsDeletedAndMadeAgainEndsWithOneHolder() throws IOException {
    // When
    List<String> seen =
        run(
            """
            plug 1 2 3
            boot 1 2 3
            served $SECOND
            account
            ip link del second1
            settles $SECOND "BACKUP FAULT MASTER 1"
            plug 1
            served $SECOND
            for n in 1 2 3; do ip link del "second$n"; plug "$n"; done
            served $SECOND
            """);

    // Then
    assertThat(seen)
        .as("the first address never moves")
        .containsExactly(
            SECOND_SERVED, "198.51.100.100: BACKUP FAULT MASTER 1", SECOND_SERVED, SECOND_SERVED);
  }

  /** The operator has changed the provider of two nodes, and no kube-vip runs yet. */
  @Test
  void lastKeepalivedLeavesBothAddressesReachableWithStrictArp() throws IOException {
    // When
    List<String> seen =
        run(
            """
            plug 1 2 3
            mount -o remount,rw /proc/sys
            ip netns exec cp-1 sh -c 'echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore'
            boot 1
            settles $SECOND "MASTER NONE NONE 1"
            cat >/run/cp-1/vip/.new <<END
            # mainstay endpoint=main node=cp-1 generation=2
            # mainstay instance address=$FIRST/32 interface=eth0 network=0
            # mainstay keep address=$FIRST/32 interface=eth0 source=192.0.2.11
            # mainstay instance address=$SECOND/32 interface=eth1 network=1
            # mainstay keep address=$SECOND/32 interface=eth1 source=198.51.100.11
            END
            mv /run/cp-1/vip/.new /run/cp-1/vip/cp-1.conf
            for _ in $(seq 100); do grep -q Stopped /run/cp-1/log && break || sleep 0.2; done
            sleep 3
            # An attempt to connect makes the kernel ask by ARP.
            answers() {
              ip -n cp-2 neigh flush to $1
              ip netns exec cp-2 timeout 3 bash -c ": </dev/tcp/$1/1" 2>/dev/null
              ip -n cp-2 neigh show to $1 dev $2 | grep -q lladdr
            }
            answers $FIRST eth0 && echo "first answers"
            answers $SECOND eth1 && echo "second answers"
            grep -q Stopped /run/cp-1/log && echo "keepalived has ended"
            """);

    // Then
    assertThat(seen)
        .containsExactly(
            "198.51.100.100: MASTER NONE NONE 1",
            "first answers",
            "second answers",
            "keepalived has ended");
  }

  private List<String> run(String script) throws IOException {
    var plan =
        Plans.of(
            Specs.with("port: 8443"),
            instance("192.0.2.", "eth0", 51),
            instance("198.51.100.", "eth1", 52));
    for (String node : plan.candidates()) {
      Files.writeString(
          directory.resolve(node + ".both"), NodeTexts.config(plan, node, 1, TIMING).text());
    }
    return DataPlaneImage.nodes(
        directory, "three-nodes", ". /check/nodes.sh\n. /check/networks.sh\n" + script);
  }

  private static Instance instance(String subnet, String nic, int routerId) {
    return new Instance(
        ip(subnet + 100),
        routerId,
        IntStream.rangeClosed(1, 3)
            .mapToObj(
                i -> new Candidate("cp-" + i, nic, ip(subnet + (10 + i)), 339 - 85 * i, false))
            .toList());
  }
}
