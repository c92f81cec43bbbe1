package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An IPv6 virtual IP beside an IPv4 one, with the real kernel, keepalived and agent. */
class Ipv6AddressTest extends ImageTestBase {
  @Test
  void oneNodeHoldsItWithoutUsingItAsSourceAndAnotherTakesOver() throws IOException {
    assertThat(
            run(
                """
                cluster
                await 'form cp-1' 'eth0 128 nodad deprecated dynamic'
                ip -n cp-1 route get 2001:db8::1:0:0:101 | grep -o 'src [^ ]*'
                answers
                kill_on cp-1
                await "holders $V6" cp-2
                answers
                """))
        .containsExactly("src 2001:db8::11", "cp-1", "cp-2");
  }

  /** The reason for the line {@code unicast_ttl}. */
  @Test
  void withTheKernelsHopLimitEveryNodeWouldHoldIt() throws IOException {
    assertThat(
            run(
                """
                sed -i /unicast_ttl/d /run/cp-?/keepalived.conf
                cp /bin/true /usr/local/bin/mainstay-check
                start cp-1 cp-2 cp-3
                await "holders $V6" 'cp-1 cp-2 cp-3'
                holders $V4
                """))
        .containsExactly("cp-1");
  }

  @Test
  void renewalAddsNoAddress() throws IOException {
    assertThat(
            run(
                """
                on cp-1 mainstay-renew /check/cp-1.conf
                echo "without: $(form cp-1)"
                ip -n cp-1 addr add $V6/128 dev eth0 nodad
                on cp-1 mainstay-renew /check/cp-1.conf
                form cp-1
                """))
        .containsExactly("without: ", "eth0 128 nodad deprecated dynamic");
  }

  @Test
  void nodeWhoseLinkHasDroppedItsIpv6AddressesWaitsForThem() throws IOException {
    assertThat(
            run(
                """
                cluster
                ip -n cp-2 link set eth0 down
                await "states $V6" 'MASTER FAULT BACKUP'
                ip -n cp-2 link set eth0 up
                await "states $V4" 'MASTER BACKUP BACKUP'
                sleep 3
                states $V6
                grep -o -m 1 'Linux drops IPv6 addresses' /run/cp-2/agent.log
                ip -n cp-2 addr add 2001:db8::12/64 dev eth0
                await "states $V6" 'MASTER BACKUP BACKUP'
                sleep 2
                grep -c 'is now MASTER' /run/cp-2/agent.log
                """))
        .containsExactly("MASTER FAULT BACKUP", "Linux drops IPv6 addresses", "0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "setting cp-1 disable_ipv6 1",
        "ip -n cp-1 addr del 2001:db8::11/64 dev eth0",
        "ip addr add 2001:db8::11/64 dev br0 nodad; ip -n cp-1 addr del 2001:db8::11/64 dev eth0;"
            + " ip -n cp-1 addr add 2001:db8::11/64 dev eth0"
      })
  void nodeWithoutItsIpv6SourceHoldsTheIpv4Address(String fault) throws IOException {
    assertThat(
            run(
                fault
                    + """

                    agents
                    tell cp-1
                    await "holders $V4" cp-1
                    tell cp-2
                    await "states $V6" 'FAULT MASTER NONE'
                    states $V4
                    grep -c 'starting keepalived' /run/cp-1/keepalived.log
                    """))
        .containsExactly("MASTER BACKUP NONE", "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"64", "128"})
  void addressThatWasAddedByHandIsAdopted(String length) throws IOException {
    assertThat(
            run(
                """
                ip -n cp-2 addr add $V6/LENGTH dev eth0 nodad
                agents
                tell cp-2
                await "states $V6" 'NONE MASTER NONE'
                await 'form cp-2' 'eth0 128 nodad deprecated dynamic'
                answers
                grep -c 'this node has .* already' /run/cp-2/agent.log
                """
                    .replace("LENGTH", length)))
        .containsExactly("cp-2", "1");
  }

  @Test
  void copyThatFailedDuplicateAddressDetectionIsReportedAndReplaced() throws IOException {
    assertThat(
            run(
                """
                ip addr add $V6/128 dev br0 nodad
                ip -n cp-1 addr add $V6/64 dev eth0
                await 'ip -n cp-1 -o addr show dadfailed | wc -l' 1
                ip addr del $V6/128 dev br0
                agents
                await 'page cp-1 /status | grep -c "unstable.:..$V6"' 1
                page cp-1 /status | grep -o '"unstable":[^]]*]'
                tell cp-1
                await 'form cp-1' 'eth0 128 nodad deprecated dynamic'
                answers
                grep -c 'this node has .* already' /run/cp-1/agent.log
                """))
        .containsExactly("\"unstable\":[\"2001:db8::1:0:0:100\"]", "cp-1", "0");
  }

  @Test
  void keepalivedDoesNotStartWhileForeignMachineHasTheAddress() throws IOException {
    assertThat(
            run(
                """
                ip addr add $V6/128 dev br0 nodad
                agents
                tell cp-1
                await "grep -c 'none of the nodes has $V6' /run/cp-1/agent.log" 1
                states $V6
                """))
        .containsExactly("NONE NONE NONE");
  }

  @Test
  void nodeThatHearsTheHolderStarts() throws IOException {
    assertThat(
            run(
                """
                agents
                tell cp-1
                await "holders $V6" cp-1
                tell cp-2
                await "states $V6" 'MASTER BACKUP NONE'
                holders $V6
                """))
        .containsExactly("cp-1");
  }

  @Test
  void nodeThatCannotHearTheHolderDoesNotStart() throws IOException {
    assertThat(
            run(
                """
                agents
                tell cp-1
                await "holders $V6" cp-1
                ip netns exec cp-2 nft 'table ip6 wall { chain input { type filter hook input priority 0; meta l4proto 112 drop; }; }'
                tell cp-2
                await "grep -c 'no VRRP .* from cp-1, which has $V6' /run/cp-2/agent.log" 1
                holders $V6
                """))
        .containsExactly("cp-1");
  }

  @Test
  void holderReportsAnotherOwnerAndItsProbesChangeNoCache() throws IOException {
    assertThat(
            run(
                """
                agents
                tell cp-1
                await "holders $V6" cp-1
                sleep 3 # for keepalived's announcements
                answers
                ip -n cp-3 addr add $V6/128 dev eth0 nodad
                other=$(ip netns exec cp-3 cat /sys/class/net/eth0/address)
                await "page cp-1 /status | grep -o 'alsoAnswering.*' | grep -c $other" 1
                cached
                """))
        .containsExactly("cp-1", "cp-1");
  }

  /** The target keeps its low priority, so only the agent can have told the client. */
  @ParameterizedTest
  @CsvSource({"0, host", "1, router"})
  void targetOfASwitchoverAnswersBeforeItsKeepalived(int forwarding, String kind)
      throws IOException {
    assertThat(
            run(
                """
                setting cp-2 forwarding FORWARDING
                cluster
                answers
                sed -i "/^# mainstay instance address=$V6/{p;s/instance/take/}" /check/cp-2.conf
                tell cp-2
                await cached cp-2
                ip neigh show $V6 | grep -o router || echo host
                form cp-2
                answers
                """
                    .replace("FORWARDING", Integer.toString(forwarding))))
        .containsExactly("cp-1", kind, "lo 128 nodad deprecated dynamic", "cp-2");
  }

  @Test
  void singleNodeHoldsItAndKeepsItAfterRemoval() throws IOException {
    assertThat(
            run(
                """
                sed -i '/unicast_fault_no_peer/d; /3 min_ttl/d; s/192.0.2.12 min/127.0.0.1 min/; s/2001:db8::12 min/ff01::12 min/' /check/cp-1.conf
                agents
                tell cp-1
                await "states $V6" 'MASTER NONE NONE'
                sleep 3
                grep -c -i -e 'error' -e 'cant send' /run/cp-1/keepalived.log
                echo "keep $V6/128" >/run/cp-1/vip/removed
                rm /run/cp-1/vip/cp-1.conf
                await 'form cp-1' 'eth0 128 nodad deprecated'
                answers
                """))
        .containsExactly("0", "cp-1");
  }

  private List<String> run(String script) throws IOException {
    return DataPlaneImage.dualStackNodes(directory, script);
  }
}
