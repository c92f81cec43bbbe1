package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the agent's nftables rule in a real kernel. There is a node with an API server on port 6443
 * and a load balancer on 9440, and a client on the same network. Both servers answer with their own
 * name.
 */
class RedirectedPortTest {
  private static final String SERVERS =
      """
      defaults
          mode http
          timeout client 5s
      frontend api
          bind *:6443
          http-request return status 200 content-type text/plain string "api"
      """;

  private static final String BALANCER =
      """
      defaults
          mode http
          timeout client 30s
      frontend balancer
          bind *:9440
          http-request return status 200 content-type text/plain file /tmp/large if { path /large }
          http-request return status 200 content-type text/plain string "balancer"
      """;

  /** Lets only the API's port in and out, as ufw or a rule set by hand does. */
  private static final String FIREWALL =
      """
      ip netns exec node nft -f - <<'TEXT'
      table inet firewall {
        chain in {
          type filter hook input priority 10; policy drop
          ct state invalid drop
          ip daddr 127.0.0.1 accept
          tcp dport 6443 accept
          ct state established,related accept
        }
        chain out {
          type filter hook output priority 10; policy drop
          ct state invalid drop
          ip daddr 127.0.0.1 accept
          tcp dport 6443 accept
          tcp sport 6443 ct state established accept
        }
      }
      TEXT
      """;

  /** Health port of the load balancer. */
  private static final String HEALTH =
      """
      defaults
          mode http
          timeout client 5s
      frontend health
          bind 127.0.0.1:9441
          http-request return status 200 content-type text/plain string '{"backendsUp":1}'
      """;

  private static final String NODE =
      """
      exec 2>/dev/null
      ip netns add node && ip netns add client && ip netns add pod
      ip -n node link add eth0 type veth peer name eth0 netns client
      ip -n node link add pod0 type veth peer name eth0 netns pod
      for name in node client pod; do ip -n $name link set lo up; ip -n $name link set eth0 up; done
      ip -n node addr add 192.0.2.11/24 dev eth0
      ip -n node addr add 192.0.2.100/32 dev eth0
      ip -n client addr add 192.0.2.50/24 dev eth0
      # As some pod networks have it: the interface on the node has no IPv4 address.
      ip -n node link set pod0 up
      ip -n node route add 10.244.0.5/32 dev pod0
      ip -n pod addr add 10.244.0.5/32 dev eth0
      ip -n pod route add 192.0.2.0/24 dev eth0
      ip netns exec node haproxy -db -f /check/servers.cfg &
      seq 3000 >/tmp/large
      ip netns exec node haproxy -db -f /check/balancer.cfg &
      balancer=$!

      mkdir -p /run/mainstay /etc/mainstay/vip
      cat >/run/mainstay/keepalived.conf <<'TEXT'
      # mainstay endpoint=main node=cp-1 generation=1
      # mainstay redirect port=6443
      # mainstay instance address=192.0.2.100/32 interface=eth0
      TEXT
      healthy() {
        ip netns exec node haproxy -db -f /check/health.cfg &
        health=$!
        sleep 2
      }
      agent() {
        JDK_JAVA_OPTIONS=@/app/agent.options \\
          ip netns exec node /opt/java/bin/java dev.mainstay.operator.agent.runtime.AgentMain &
        agent=$!
        for _ in $(seq 300); do
          ! ip netns exec node bash -c ': </dev/tcp/127.0.0.1/9444' || break
          sleep 0.1
        done
        sleep 3
      }
      # ask NAMESPACE ADDRESS [PORT [PATH [COMMAND]]]: who answers there. COMMAND runs while the
      # connection is open.
      ask() {
        echo "$1 $2 $(timeout 30 ip netns exec "$1" bash -c \\
          "timeout 3 bash -c ': </dev/tcp/$2/${3:-6443}' && exec 3<>/dev/tcp/$2/${3:-6443} && ${5:-true} &&
           printf 'GET ${4:-/} HTTP/1.0\\r\\n\\r\\n' >&3 && timeout 3 tail -n 1 <&3")"
      }
      """;

  @TempDir private Path directory;

  @BeforeEach
  void imageIsThere() {
    DataPlaneImage.assumeThere();
  }

  @Test
  void onlyConnectionsToTheVirtualIpAreRedirected() throws IOException {
    assertThat(
            run(
                """
                agent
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
                FIREWALL
                    + """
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

  /** Earlier releases translate the port by NAT, in a table of the same name. */
  @Test
  void openConnectionsSurviveAnUpgradeAndARestartOfTheAgent() throws IOException {
    assertThat(
            run(
                """
                ip netns exec node nft 'add table ip mainstay_0
                  add set ip mainstay_0 redirected { type ipv4_addr . inet_service; flags timeout; }
                  add element ip mainstay_0 redirected { 192.0.2.100 . 6443 timeout 1m }
                  add chain ip mainstay_0 prerouting { type nat hook prerouting priority -110; }
                  add rule ip mainstay_0 prerouting ip daddr . tcp dport @redirected dnat to :9440'
                healthy
                across_start() {
                  rm -f /tmp/started
                  ask client 192.0.2.100 6443 / 'until [ -e /tmp/started ]; do sleep 0.1; done' &
                  asking=$!
                  sleep 1
                  agent
                  touch /tmp/started
                  wait $asking
                }
                across_start
                ip netns exec node nft list table ip mainstay_0 | grep -c 'dnat to :9440'
                kill -KILL $agent
                across_start
                """))
        .containsExactly("client 192.0.2.100 balancer", "0", "client 192.0.2.100 balancer");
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
                sleep 3
                ask client 192.0.2.100
                """))
        .containsExactly("client 192.0.2.100 balancer");
  }

  private List<String> run(String script) throws IOException {
    Files.writeString(directory.resolve("servers.cfg"), SERVERS);
    Files.writeString(directory.resolve("balancer.cfg"), BALANCER);
    Files.writeString(directory.resolve("health.cfg"), HEALTH);
    return DataPlaneImage.check(
            directory, NODE + script, "--cap-add=SYS_ADMIN", "--security-opt=apparmor=unconfined")
        .output()
        .lines()
        .toList();
  }
}
