package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs three real keepalived processes with the golden files, each in its own network namespace.
 */
class VrrpNodesTest extends ImageTestBase {
  /** cp-2 answers on the virtual IP like a load balancer. */
  private static final String ANSWER =
      """
      defaults
          mode http
          timeout client 2s
      frontend answer
          bind *:9443
          http-request return status 200 content-type text/plain string "cp-2 3\\n"
      """;

  /** cp-1 has the highest priority, so it would keep the virtual IP if it ever took it. */
  @Test
  void backupThatLostItsOwnAddressTakesOverOnlyAfterFailure() throws IOException {
    // When
    List<String> lines =
        run(
            """
            account
            start cp-2 cp-1 cp-3
            ip -n cp-1 addr del 192.0.2.11/24 dev eth0
            sleep 3
            ip -n cp-1 addr add 192.0.2.11/24 dev eth0
            sleep 4
            echo "cp-2 fails"
            ip -n cp-2 link set eth0 down
            sleep 3
            """);

    // Then
    assertThat(lines).containsExactly("cp-2 gets", "cp-2 fails", "cp-2 loses", "cp-1 gets");
  }

  /** netplan does this when a bridge is added. keepalived goes on listening on eth0. */
  @Test
  void backupWhoseAddressMovesToBridgeDoesNotTakeTheVirtualIp() throws IOException {
    // When
    List<String> lines =
        run(
            """
            account
            start cp-2 cp-1
            ip -n cp-1 link add br1 type bridge
            ip -n cp-1 link set br1 up
            ip -n cp-1 addr del 192.0.2.11/24 dev eth0
            ip -n cp-1 link set eth0 master br1
            ip -n cp-1 addr add 192.0.2.11/24 dev br1
            sleep 6
            """);

    // Then
    assertThat(lines).containsExactly("cp-2 gets");
  }

  @Test
  void holderThatLosesItsOwnAddressGivesUpTheVirtualIp() throws IOException {
    // When
    List<String> lines =
        run(
            """
            account
            start cp-1 cp-2
            ip -n cp-1 addr del 192.0.2.11/24 dev eth0
            sleep 3
            ip -n cp-1 addr add 192.0.2.11/24 dev eth0
            sleep 4
            """);

    // Then
    assertThat(lines).containsExactly("cp-1 gets", "cp-1 loses", "cp-2 gets");
  }

  /** cp-2 stops sending to cp-3. To cp-3 that looks like a firewall between them. */
  @Test
  void nodeStartsVrrpOnlyIfItHearsTheHolderOrThereIsNone() throws IOException {
    // Given
    Files.writeString(directory.resolve("answer.cfg"), ANSWER);

    // When
    List<String> lines =
        run(
            """
            # try: what the agent of cp-3 says to a configuration that is new to it
            try() {
              rm -f /run/cp-3/keepalived.conf /run/cp-3/agent.log
              agent cp-3
              mv /run/cp-3/vip/.new /run/cp-3/vip/cp-3.conf
              for _ in $(seq 30); do
                ! grep -q -e ' accepted' -e 'no VRRP' /run/cp-3/agent.log || break
                sleep 0.5
              done
              grep -o -e 'generation 7 .* accepted' -e 'no VRRP.*' /run/cp-3/agent.log | sed 's/(.*) accepted/accepted/'
              kill $(ip netns pids cp-3)
              mv /run/cp-3/vip/cp-3.conf /run/cp-3/vip/.new
            }
            cp /run/cp-3/keepalived.conf /run/cp-3/vip/.new
            cp /run/cp-2/keepalived.conf /run/cp-3/vip/cp-2.conf
            try
            on cp-2 haproxy -db -f /check/answer.cfg &
            start cp-2
            try
            sed -i '/192.0.2.13 min_ttl/d' /run/cp-2/keepalived.conf
            kill -HUP "$(cat /run/cp-2/keepalived.pid)"
            sleep 2
            try
            """);

    // Then
    assertThat(lines)
        .containsExactly(
            "generation 7 accepted",
            "generation 7 accepted",
            "no VRRP (IP protocol 112) arrives from cp-2, which has 192.0.2.100");
  }

  private List<String> run(String script) throws IOException {
    return DataPlaneImage.nodes(directory, "three-nodes", ". /check/nodes.sh\n" + script);
  }
}
