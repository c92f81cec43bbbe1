package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Traffic to an IPv6 virtual IP, with real agents, HAProxy and kernels. */
class Ipv6TrafficTest extends ImageTestBase {
  /** Adds IPv6 to the machines of {@code vrrp/redirect.sh}. */
  private static final String DUAL_STACK =
      """
      . /check/redirect.sh
      ip -n node addr add 2001:db8::11/64 dev eth0 nodad
      ip -n node addr add 2001:db8::100/128 dev eth0 nodad preferred_lft 0
      ip -n client addr add 2001:db8::50/64 dev eth0 nodad
      serve ':::6443 v6only' api
      serve ':::9440 v6only' balancer
      balancer=$!
      echo '# mainstay instance address=2001:db8::100/128 interface=eth0' >>/run/mainstay/keepalived.conf
      healthy
      agent
      """;

  @Test
  void eachFamilyIsRedirectedUntilItsLastAddressIsRemoved() throws IOException {
    // When
    List<String> seen =
        run(
            DUAL_STACK
                + """
                ask client 192.0.2.100
                ask client 2001:db8::100
                ask node 2001:db8::100
                ask client 2001:db8::11
                ip -n node addr del 2001:db8::100/128 dev eth0
                ip -n node addr add 2001:db8::100/128 dev lo nodad preferred_lft 0
                ip -n client route add 2001:db8::100 via 2001:db8::11
                ask client 2001:db8::100
                kill -KILL $balancer $agent
                sleep 1
                ask client 2001:db8::100
                sed -i /2001:db8/d /run/mainstay/keepalived.conf
                agent
                ip netns exec node nft list tables
                """);

    // Then
    assertThat(seen)
        .containsExactly(
            "client 192.0.2.100 balancer",
            "client 2001:db8::100 balancer",
            "node 2001:db8::100 balancer",
            "client 2001:db8::11 api",
            "client 2001:db8::100 balancer", // on lo, as in a switchover
            "client 2001:db8::100 api",
            "table ip mainstay_0");
  }

  @Test
  void largeAnswerPassesARouterWithASmallerMtu() throws IOException {
    // When
    List<String> seen =
        run(
            DUAL_STACK
                + """
                ip netns add far
                ip -n client link add far0 mtu 1300 type veth peer name eth0 netns far
                ip -n client addr add 2001:db8:1::1/64 dev far0 nodad
                ip -n far addr add 2001:db8:1::2/64 dev eth0 nodad
                ip -n client link set far0 up
                ip -n far link set eth0 up
                ip -n far route add default via 2001:db8:1::1
                ip -n node route add default via 2001:db8::50
                ip netns exec client sh -c \\
                  'mount -t proc proc /mnt; echo 1 >/mnt/sys/net/ipv6/conf/all/forwarding'
                await 'ip -all netns exec ip -o addr show tentative | grep -c inet6' 0
                ask far 2001:db8::100 6443 /large
                ip -n node route get 2001:db8:1::2 | grep -o 'mtu [0-9]*'
                """);

    // Then
    assertThat(seen).containsExactly("far 2001:db8::100 3000", "mtu 1300");
  }

  @Test
  void statusNeedsTheTokenExceptOnLoopback() throws IOException {
    // When
    List<String> seen =
        run(
            DUAL_STACK
                + """
                ask client 2001:db8::11 9444 /healthz
                ask client 2001:db8::11 9444 /status
                ask client 2001:db8::11 9444 /clients
                ask node ::1 9444 /status | grep -o '"slot":0'
                """);

    // Then
    assertThat(seen)
        .containsExactly(
            "client 2001:db8::11 ok",
            "client 2001:db8::11 the token of Secret mainstay-status-token is needed",
            "client 2001:db8::11 only for the other nodes of this endpoint",
            "\"slot\":0");
  }

  /** The server has no TLS, so its checks fail, and clients reach it as the last resort. */
  @Test
  void loadBalancerPassesBothFamiliesToAnIpv6Server() throws IOException {
    // Given
    Files.copy(
        Path.of("../golden/haproxy/five-nodes-ipv6-slot-3/haproxy.cfg"),
        directory.resolve("haproxy.cfg"));
    Files.copy(
        Path.of("../golden/haproxy/five-nodes-ipv6-slot-3/servers"), directory.resolve("servers"));

    // When
    List<String> seen =
        run(
            DataPlaneImage.CA
                + DUAL_STACK
                + """
                sed -i 's/2001:db8::1[2-5] /2001:db8::11 /' /etc/mainstay/servers/servers
                export MAINSTAY_HEALTH_PORT=9471
                ip netns exec node haproxy -db -n 1000 -f /check/haproxy.cfg >&2 &
                both=$!
                await_listener node $both
                sleep 3
                ask client 192.0.2.100 7443
                ask client 2001:db8::100 7443
                ask client 192.0.2.100 9473
                ask client 2001:db8::100 9473
                kill -KILL $both
                MAINSTAY_WITHOUT_IPV6=1 ip netns exec node haproxy -db -n 1000 -f /check/haproxy.cfg >&2 &
                await_listener node $!
                sleep 3
                ask client 192.0.2.100 7443
                ask client 2001:db8::100 7443
                """);

    // Then
    assertThat(seen)
        .containsExactly(
            "client 192.0.2.100 api",
            "client 2001:db8::100 api",
            "client 192.0.2.100 no ready API server",
            "client 2001:db8::100 no ready API server",
            "client 192.0.2.100 api",
            "client 2001:db8::100 ");
  }

  private List<String> run(String script) throws IOException {
    return DataPlaneImage.nodes(directory, "one-node", script);
  }
}
