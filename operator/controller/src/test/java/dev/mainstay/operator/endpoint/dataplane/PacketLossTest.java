package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The real HAProxy with idle connections, and without an agent. */
class PacketLossTest extends FakeServersTestBase {
  /**
   * The connections have different ages, so that the loss meets some keepalive probes. Only the
   * wait for the first probe is shortened; {@link KeepaliveProbesTest} checks that one.
   */
  @Test
  void shortLossEndsNoConnectionAndDeadNodesLoseTheirs() throws IOException {
    // When
    String output =
        run(
            """
            state() { ss -Htnp state established "dport $port" | grep -c "pid=$$,"; }
            nft 'table ip loss {
              set nodes { type ipv4_addr; flags timeout; }
              chain input { type filter hook input priority 0; ip daddr @nodes tcp dport 6443 drop; }
            }'
            sed -i 's/srvtcpka-idle 16s/srvtcpka-idle 1s/' /etc/mainstay/lb/haproxy.cfg
            servers open open open; load_balancer
            for _ in {1..200}; do [[ $(code 9441 /healthz) == 200 ]] && break; sleep 0.1; done
            for _ in {1..25}; do
              for _ in {1..12}; do
                exec {fd}<>/dev/tcp/127.0.0.1/9440 {fd}<>/dev/tcp/192.0.2.12/6443
              done
              sleep 0.2
            done

            nft 'add element ip loss nodes { 192.0.2.12 timeout 500ms, 192.0.2.13 timeout 500ms }'
            sleep 2
            echo "after the loss: $(port=9440 state) balanced, $(port=6443 state) direct"

            nft 'add rule ip loss input tcp dport 6443 drop'
            echo "to dead nodes: $(port=9440 await 0)"
            """);

    // Then
    assertThat(output.lines())
        .containsExactly("after the loss: 300 balanced, 300 direct", "to dead nodes: 0");
  }
}
