package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** As {@link WakeUpInNamespacesTest}, with thousands of connections. */
@Tag("whole")
@Isolated("needs the CPUs: an agent counts only the clients that it wakes within 15 s")
class WakeUpOfManyClientsTest extends ImageTestBase {
  @Test
  void twoFailoversWakeAllClientsAndSpareThoseThatHaveReconnected() throws IOException {
    // When
    List<String> seen =
        WakeUpInNamespacesTest.run(
            directory,
            """
            connect worker 5000; connect pod 20; connect reuser 1
            listed cp-1 5021
            ip link set port1 nomaster
            woken reuser
            connect reuser 1
            woken worker pod
            eventually shows cp-2 /metrics '^mainstay_agent_wakeup_packets_total 20084$'
            open reuser 1 && echo "reuser keeps its new connection"
            shows cp-2 /status '"woken":{"192.0.2.100":5021}' && echo "cp-2 reports them"

            connect worker 20; connect pod 20
            listed cp-2 41
            ip link set port2 nomaster
            woken reuser worker pod
            """);

    // Then
    assertThat(seen)
        .containsExactly(
            "reuser is woken",
            "worker is woken",
            "pod is woken",
            "reuser keeps its new connection",
            "cp-2 reports them",
            "reuser is woken",
            "worker is woken",
            "pod is woken");
  }

  /**
   * cp-1 lives on, so it has to close its own client and its servers' sockets. Its resets do not
   * reach the worker, which only the new holder may wake.
   */
  @Test
  void failoverWakesIpv6Clients() throws IOException {
    // When
    List<String> seen =
        DataPlaneImage.nodes(
            directory,
            "ipv6-port-of-the-api-servers",
            """
            vip=2001:db8::100
            . /check/nodes.sh
            . /check/clients.sh
            for i in 1 2 3; do ip -n cp-$i addr add 2001:db8::1$i/64 dev eth0 nodad; done
            ip -n worker addr add 2001:db8::50/64 dev eth0 nodad
            ip netns exec worker nft 'add table ip6 host
              add chain ip6 host in { type filter hook input priority 0; }
              add rule ip6 host in ct state invalid drop'
            start cp-1 cp-2 cp-3
            eventually has_address cp-1 && eventually redirects cp-1 ip6 || echo "cp-1 does not serve"
            connect worker 5000; connect cp-1 5; connect cp-2 5
            listed cp-1 5005
            ip netns exec cp-1 nft 'add table ip6 lost
              add chain ip6 lost out { type filter hook postrouting priority 0; }
              add rule ip6 lost out ip6 daddr 2001:db8::50 meta l4proto tcp drop' || echo "no rule"
            kill "$(cat /run/cp-1/keepalived.pid)"
            woken worker cp-1 cp-2
            eventually grep -q 'closed connections of other clients' /run/cp-1/agent.log && echo closed
            eventually shows cp-2 /status '"woken":{"2001:db8::100":5005}' && echo "cp-2 reports them"
            """);

    // Then
    assertThat(seen)
        .containsExactly(
            "worker is woken", "cp-1 is woken", "cp-2 is woken", "closed", "cp-2 reports them");
  }
}
