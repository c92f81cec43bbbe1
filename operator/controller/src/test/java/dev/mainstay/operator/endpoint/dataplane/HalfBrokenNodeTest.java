package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.vrrp.plan.Timing;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case asks during its fault. CI runs one demotion and the switch outage. */
class HalfBrokenNodeTest extends WholeDataPlaneTestBase {
  @Test
  void clientsLeaveAHolderThatTakesNoNewConnections() throws IOException {
    clientsLeaveABrokenHolder(IPV4, "ct state established,related accept; drop", "accept");
  }

  @Tag("whole")
  @ParameterizedTest(name = "{0} in: {1}, out: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          192.0.2.   | tcp dport 6443 reject with tcp reset      | accept
          192.0.2.   | accept                                    | tcp dport { 6443, 2379, 2380 } drop
          192.0.2.   | meta length > 1400 drop                   | accept
          192.0.2.   | numgen random mod 100 < 40 drop           | accept
          192.0.2.   | numgen random mod 100 < 85 drop           | accept
          192.0.2.   | accept                                    | drop
          2001:db8:: | drop                                      | accept
          2001:db8:: | meta l4proto != 58 drop                   | accept
          """)
  void clientsLeaveABrokenHolder(String subnet, String in, String out) throws IOException {
    assertThat(
            run(
                "cluster 1; fault 1 '%s' '%s'; serves 2; sleep 8; serves 2; demoted"
                    .formatted(in, out),
                subnet))
        .containsExactly("cp-2 serves", "cp-2 serves", "demoted: cp-1");
  }

  @Tag("whole")
  @Test
  void secondFailoverWorksWhileOneOfFiveIsDeaf() throws IOException {
    nodes = 5;

    assertThat(
            run(
                "cluster 1; fault 1 drop; serves 2; demoted; ip link set port2 down; serves 3",
                IPV4))
        .containsExactly("cp-2 serves", "demoted: cp-1", "cp-3 serves");
  }

  /** cp-1 has the highest stored priority. */
  @Tag("whole")
  @ParameterizedTest
  @CsvSource({"meta l4proto 112 drop, 192.0.2.", "drop, 192.0.2.", "drop, 2001:db8::"})
  void holderStaysWhileASeniorStandbyDoesNotHearIt(String fault, String subnet) throws IOException {
    assertThat(
            run(
                """
                cluster 2; raised 2
                fault 1 '%s'; await "grep -c MASTER /run/cp-1/vrrp/$VIP" 1; sleep 2
                repair 1; await "grep -c BACKUP /run/cp-1/vrrp/$VIP" 1
                echo "gave way: $(sed -n '/Entering MASTER/,$p' /run/cp-2/log | grep -c 'Entering BACKUP')"
                """
                    .formatted(fault),
                subnet))
        .containsExactly("gave way: 0");
  }

  @Tag("whole")
  @Test
  void raiseMovesNothingAndEndsWithASwitchoverWithoutTheAgent() throws IOException {
    assertThat(
            run(
                """
                cluster 2; raised 2
                configure off; sleep 4; configure on; raised 2 2
                sed -i 's/generation=1/generation=3/' /check/cp-?.on; configure on
                await "grep -c 'Reload complete' /run/cp-2/log" 3
                echo "gave way: $(sed -n '/Entering MASTER/,$p' /run/cp-2/log | grep -c 'Entering BACKUP')"
                for pid in $(ip netns pids cp-2); do ! grep -qa AgentMain /proc/$pid/cmdline || kill -STOP $pid; done
                sed -i '/nopreempt/d; s/^    priority .*/    priority 254/' /check/cp-3.on; configure on
                serves 3
                grep -o -e 'higher priority .*' -e 'effective priority .*' /run/cp-2/log | tail -n 2
                """,
                IPV4))
        .containsExactly(
            "gave way: 0",
            "cp-3 serves",
            "higher priority 254, ours 253",
            "effective priority from 253 to 194");
  }

  /** The quorum is lost in the end, so only HAProxy answers. */
  @Tag("whole")
  @Test
  void deafSeniorStandbyLeavesTheAddressToTheLastHealthyNode() throws IOException {
    assertThat(
            run(
                "cluster 2; fault 1 drop; sleep 2; serves 2; ip link set port2 down; sleep 15; answers 3; demoted",
                IPV4))
        .containsExactly("cp-2 serves", "cp-3 serves", "demoted: cp-1");
  }

  @Tag("whole")
  @Test
  void onlyTheAddressOfTheDeafNetworkMoves() throws IOException {
    assertThat(
            run(
                "cluster 1; NIC=eth1 fault 1 drop; serves 2; cut -d ' ' -f 1 /run/cp-?/vrrp/192.0.2.100",
                SECOND_NETWORK,
                IPV4))
        .containsExactly("cp-2 serves", "MASTER", "BACKUP", "BACKUP");
  }

  /** keepalived announces its addresses again after a minute. */
  @Tag("whole")
  @Test
  void deafNodeCausesNoFloodOfArpAndDrawsNoClientLater() throws IOException {
    addresses = 8;
    timing = Timing.FAST;

    List<String> seen =
        run(
            """
            cluster 1; count_arp; fault 3 drop; sleep 20; serves 1
            for _ in {1..100}; do cached; sleep 0.5; done | sort -u
            arp_rate
            """,
            IPV4);

    assertThat(seen).hasSize(3).startsWith("cp-1 serves", "1");
    assertThat(Integer.parseInt(seen.getLast())).isBetween(1, 10);
  }

  @Tag("whole")
  @Test
  void sameFirewallEverywhereMovesNothing() throws IOException {
    assertThat(
            run(
                """
            cluster 1
            for n in 1 2 3; do fault $n 'ip saddr != 192.0.2.50 tcp dport 6443 drop; ip protocol icmp drop'; done
            sleep 20; serves 1; demoted
            """,
                IPV4))
        .containsExactly("cp-1 serves", "demoted: ");
  }

  @Test
  void switchOutageLeavesNothingBehindAFirewallThatBlocksTheHandshakes() throws IOException {
    port = 7443;

    assertThat(
            run(
                """
            cluster 1
            for n in 1 2 3; do fault $n "ip daddr != $VIP tcp dport 7443 drop"; done
            sleep 5; switch_off 25; demoted
            sleep 45; new_clients 30
            echo "still demoted: $(grep -l 1 /run/cp-?/demoted-* | wc -l)"
            echo "holders: $(ip -all netns exec ip -o addr show to $VIP | grep -c inet)"
            report 1 | grep -o '"blockedPeers[^]]*]'
            """,
                IPV4))
        .containsExactly(
            "demoted: cp-1 cp-2 cp-3",
            "30 of 30 work",
            "still demoted: 0",
            "holders: 1",
            "\"blockedPeers\":[\"192.0.2.12\",\"192.0.2.13\"]");
  }

  @Tag("whole")
  @Test
  void apiServersDoNotSeeTheProbes() throws IOException {
    assertThat(
            run(
                """
            cluster 1
            ip netns exec cp-1 bash -c 'echo >/dev/tcp/198.51.100.12/6443'; sleep 10
            cat /run/cp-?/api.log | grep -c 'failed handshake from .*198.51.100.1'
            """,
                SECOND_NETWORK))
        .as("the control, and of over 150 probes those of an agent that was delayed")
        .singleElement()
        .satisfies(count -> assertThat(Integer.parseInt(count)).isBetween(1, 30));
  }

  @Tag("whole")
  @Test
  void lastNodeAliveKeepsAnswering() throws IOException {
    assertThat(
            run(
                """
            cluster 1; ip link set port2 down; ip link set port3 down; sleep 15
            ip -n cp-1 neigh flush all; answers 1
            """,
                IPV6))
        .containsExactly("cp-1 serves");
  }

  /** The configuration of an older operator is the same as with the field turned off. */
  @Tag("whole")
  @Test
  void turningItOffEndsTheDemotion() throws IOException {
    assertThat(
            run(
                """
            cluster 1; fault 1 drop; serves 2
            configure off
            await "grep -c -m 1 'higher priority 254' /run/cp-2/log" 1
            await "ip -all netns exec nft list tables | grep -c -e _muted -e _heard" 0
            repair 1; serves 1
            """,
                IPV4))
        .containsExactly("cp-2 serves", "cp-1 serves");
  }
}
