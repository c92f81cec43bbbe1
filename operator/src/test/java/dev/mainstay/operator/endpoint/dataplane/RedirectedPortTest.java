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
      frontend balancer
          bind *:9440
          http-request return status 200 content-type text/plain string "balancer"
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
      unhealthy() { kill $health; sleep 2; }
      agent() {
        JDK_JAVA_OPTIONS=@/app/agent.options \\
          ip netns exec node /opt/java/bin/java dev.mainstay.operator.agent.runtime.AgentMain &
        agent=$!
        sleep 4
      }
      # ask NAMESPACE ADDRESS: who answers there on port 6443
      ask() {
        echo "$1 $2 $(timeout 3 ip netns exec "$1" bash -c \\
          "exec 3<>/dev/tcp/$2/6443 && printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3 && tail -n 1 <&3")"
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
  void apiServerAnswersWithoutLoadBalancerOrAgent() throws IOException {
    assertThat(
            run(
                """
                healthy
                agent
                ask client 192.0.2.100
                unhealthy
                ask client 192.0.2.100
                healthy
                ask client 192.0.2.100
                kill -KILL $agent
                sleep 4
                ask client 192.0.2.100
                """))
        .containsExactly(
            "client 192.0.2.100 balancer",
            "client 192.0.2.100 api",
            "client 192.0.2.100 balancer",
            "client 192.0.2.100 api");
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
    Files.writeString(directory.resolve("health.cfg"), HEALTH);
    return DataPlaneImage.check(
            directory, NODE + script, "--cap-add=SYS_ADMIN", "--security-opt=apparmor=unconfined")
        .output()
        .lines()
        .toList();
  }
}
