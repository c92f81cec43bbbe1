package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The agent's nftables rules in a real kernel. {@code vrrp/redirect.sh} has the machines. */
class RedirectedPortTest extends ImageTestBase {
  @Test
  void onlyConnectionsToTheVirtualIpAreRedirected() throws IOException {
    assertThat(
            run(
                """
                agent
                sleep 3
                ask client 192.0.2.100
                healthy
                ask client 192.0.2.100
                ask client 192.0.2.11
                ask pod 192.0.2.100
                ask node 192.0.2.100
                ask node 192.0.2.11
                """))
        .containsExactly(
            "client 192.0.2.100 api",
            "client 192.0.2.100 balancer",
            "client 192.0.2.11 api",
            "pod 192.0.2.100 balancer",
            "node 192.0.2.100 balancer",
            "node 192.0.2.11 api");
  }

  @Test
  void firewallSeesOnlyThePortOfTheClients() throws IOException {
    assertThat(
            run(
                """
                    firewall
                    healthy
                    agent
                    ask client 192.0.2.100
                    ask pod 192.0.2.100
                    ask node 192.0.2.100
                    ask client 192.0.2.100 9440
                    """))
        .containsExactly(
            "client 192.0.2.100 balancer",
            "pod 192.0.2.100 balancer",
            "node 192.0.2.100 balancer",
            "client 192.0.2.100 ");
  }

  @Test
  void closedPortTakesNewConnectionsOnlyFromTheRedirectAndTheNode() throws IOException {
    assertThat(
            run(
                """
                healthy
                agent
                close="echo '# mainstay close-ipv4' >>/run/mainstay/keepalived.conf &&
                  until ip netns exec node nft list ruleset | grep -q drop; do sleep 0.1; done"
                ask client 192.0.2.11 9440 / "$close"
                ask client 192.0.2.11 9440 >/tmp/1 & first=$!
                ask client 192.0.2.100 9440 >/tmp/2 & second=$!
                ask pod 192.0.2.100 9440
                wait $first $second; cat /tmp/1 /tmp/2
                ask client 192.0.2.100
                ask pod 192.0.2.100
                ask node 127.0.0.1 9440
                ask node 192.0.2.11 9440
                sed -i /close-ipv4/d /run/mainstay/keepalived.conf
                await 'ip netns exec node nft list ruleset | grep -c drop' 0
                ask client 192.0.2.11 9440
                """))
        .containsExactly(
            "client 192.0.2.11 balancer", // an open connection stays
            "pod 192.0.2.100 ",
            "client 192.0.2.11 ",
            "client 192.0.2.100 ",
            "client 192.0.2.100 balancer",
            "pod 192.0.2.100 balancer",
            "node 127.0.0.1 balancer",
            "node 192.0.2.11 balancer",
            "client 192.0.2.11 balancer");
  }

  /** kube-proxy translates a Service to the virtual IP, and somebody else wants the port. */
  @Test
  void redirectWorksBesideOtherNatRulesAndDirectClients() throws IOException {
    assertThat(
            run(
                """
                ip netns exec node nft 'add table ip nat
                  add chain ip nat pre { type nat hook prerouting priority -100; }
                  add rule ip nat pre tcp dport 443 dnat to 192.0.2.100:6443
                  add rule ip nat pre tcp dport 6443 dnat to :1'
                healthy
                agent
                ask pod 192.0.2.11 443
                ask client 192.0.2.100
                # These source ports were used for port 6443 a moment ago.
                ip netns exec client sh -c \\
                  'mount -t proc proc /mnt; echo 2000 2003 >/mnt/sys/net/ipv4/ip_local_port_range'
                ip netns exec node nft add element ip mainstay_0 flows \\
                  "{ $(seq -s , -f '192.0.2.100 . 192.0.2.50 . %g' 2000 2003) }"
                ask client 192.0.2.100 9440
                """))
        .containsExactly(
            "pod 192.0.2.11 balancer",
            "client 192.0.2.100 balancer",
            "client 192.0.2.100 balancer");
  }

  @Test
  void apiServerAnswersOnlyWithoutLoadBalancer() throws IOException {
    assertThat(
            run(
                """
                healthy
                agent
                ask client 192.0.2.100 6443 / "kill $health && sleep 3"
                ask client 192.0.2.100
                healthy
                ask client 192.0.2.100
                kill -KILL $agent
                sleep 5
                ask client 192.0.2.100
                kill -KILL $balancer
                sleep 1
                ask client 192.0.2.100
                """))
        .containsExactly(
            "client 192.0.2.100 balancer", // an open connection stays
            "client 192.0.2.100 api",
            "client 192.0.2.100 balancer",
            "client 192.0.2.100 balancer", // without the agent
            "client 192.0.2.100 api");
  }

  @Test
  void openConnectionsSurviveARestartOfTheAgent() throws IOException {
    assertThat(
            run(
                """
                healthy
                across_start() {
                  rm -f /tmp/started
                  ask client 192.0.2.100 6443 / 'until [ -e /tmp/started ]; do sleep 0.1; done' &
                  asking=$!
                  sleep 1
                  agent
                  sleep 3 # the old table redirects too, so that does not show the new one
                  touch /tmp/started
                  wait $asking
                }
                agent
                sleep 3
                kill -KILL $agent
                across_start
                """))
        .containsExactly("client 192.0.2.100 balancer");
  }

  @Test
  void largeAnswerPassesARouterWithASmallerMtu() throws IOException {
    assertThat(
            run(
                """
                ip netns add far
                ip -n client link add far0 mtu 1200 type veth peer name eth0 netns far
                ip -n client addr add 198.51.100.1/24 dev far0
                ip -n far addr add 198.51.100.2/24 dev eth0
                ip -n client link set far0 up
                ip -n far link set eth0 up
                ip -n far route add default via 198.51.100.1
                ip -n node route add default via 192.0.2.50
                ip netns exec client sh -c 'mount -t proc proc /mnt; echo 1 >/mnt/sys/net/ipv4/ip_forward'
                healthy
                agent
                ask far 192.0.2.100 6443 /large
                ip -n node route get 198.51.100.2 | grep -o 'mtu .*'
                """))
        .map(String::strip)
        .containsExactly("far 192.0.2.100 3000", "mtu 1200");
  }

  /** kube-proxy has a chain for each endpoint. */
  @Test
  void agentCopesWithManyChainsAndWritesNothingWhileIdle() throws IOException {
    assertThat(
            run(
                """
                seq -f 'add chain ip nat KUBE-SEP-%016g' 80000 | sed '1i add table ip nat' |
                  ip netns exec node nft -f -
                ip netns exec node nft 'add table inet other
                  add chain inet other pre { type nat hook prerouting priority -150; }
                  add rule inet other pre iifname pod0 tcp dport 6443 redirect to :1'
                healthy
                agent
                await "ask node 127.0.0.1 9444 /status | grep -c 'comes first'" 1
                ask client 192.0.2.100
                before=$(ip netns exec node nft -e add table ip a | grep -o 'generation [0-9]*')
                sleep 5
                after=$(ip netns exec node nft -e add table ip b | grep -o 'generation [0-9]*')
                echo "transactions: $((${after#* } - ${before#* } - 1))"
                ip netns exec node bash -c 'exec 3<>/dev/tcp/127.0.0.1/9444
                  printf "GET /status HTTP/1.0\\r\\n\\r\\n" >&3; grep -o "chain pre .* comes first" <&3'
                for nft in $(grep -l -x nft /proc/*/comm); do
                  awk '/VmHWM/ {print ($2 < 30000 ? "nft is small" : $0)}' "${nft%comm}status"
                done
                """))
        .containsExactly(
            "client 192.0.2.100 balancer",
            "transactions: 0",
            "chain pre of the nftables table inet other comes first",
            "nft is small");
  }

  @Test
  void deletedNftablesTableIsRestored() throws IOException {
    assertThat(
            run(
                """
                healthy
                agent
                ip netns exec node nft flush ruleset
                await_redirect
                ask client 192.0.2.100
                """))
        .containsExactly("client 192.0.2.100 balancer");
  }

  @Test
  void savedCopyAndEmptiedTableAreRepaired() throws IOException {
    assertThat(
            run(
                """
                healthy
                agent
                ip netns exec node nft list ruleset | sed '1i flush ruleset
                  /elements/d' | ip netns exec node nft -f -
                await_redirect
                ask client 192.0.2.100
                ip netns exec node nft flush table ip mainstay_0
                await 'ip netns exec node nft list ruleset | grep -c "goto opening"' 1
                ask client 192.0.2.100
                """))
        .containsExactly("client 192.0.2.100 balancer", "client 192.0.2.100 balancer");
  }

  /** A client that reads nothing only answers probes, and its answer can be lost. */
  @Test
  void packetsOfTheLoadBalancerKeepAConnectionRedirected() throws IOException {
    assertThat(
            run(
                """
                healthy
                agent
                ip netns exec client nft 'table ip loss { chain in {
                  type filter hook input priority 0; tcp flags & syn == 0 drop
                }; chain out { type filter hook output priority 0; }; }'
                ip netns exec client bash -c 'exec 3<>/dev/tcp/192.0.2.100/6443
                  printf "GET / HTTP/1.0\r\n\r\n" >&3; nft add rule ip loss out drop'
                flows() { ip netns exec node nft list set ip mainstay_0 flows; }
                flow=$(flows | grep -oP '192.0.2.100 . 192.0.2.50 . \\d+')
                ip netns exec node nft "delete element ip mainstay_0 flows { $flow }
                  add element ip mainstay_0 flows { $flow timeout 3m expires 1m }" && echo aged
                await 'flows | grep -c "expires [23]m"' 1
                """))
        .containsExactly("aged");
  }

  private List<String> run(String script) throws IOException {
    return DataPlaneImage.nodes(directory, "one-node", ". /check/redirect.sh\n" + script);
  }
}
