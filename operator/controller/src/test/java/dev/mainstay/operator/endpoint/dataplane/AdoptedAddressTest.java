package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests virtual IPs that are in use before Mainstay is installed. Three nodes run the real agent
 * and the real keepalived.
 */
class AdoptedAddressTest extends ImageTestBase {
  /** API server, answer port and health port of one node. */
  static final String SERVERS =
      """
      defaults
          mode http
          timeout client 2s
      frontend all
          bind *:6443
          bind *:9440
          bind 127.0.0.1:9441
          bind *:9443
          http-request return status 200 content-type text/plain string "NODE"
      """;

  @Test
  void nodeWithTheAddressKeepsItAndNoConnectionFails() throws IOException {
    assertThat(
            run(
                """
                ip -n cp-2 addr add 192.0.2.100/24 dev eth0
                agents
                probe
                tell cp-2
                await 'states 192.0.2.100' 'NONE MASTER NONE'
                sleep 2
                where
                tell cp-1 cp-3
                await 'states 192.0.2.100' 'BACKUP MASTER BACKUP'
                sleep 3
                where
                failures
                """))
        .containsExactly(
            "cp-2 has 192.0.2.100/32", "cp-2 has 192.0.2.100/32", "0 connections failed");
  }

  @Test
  void secondNodeWithTheAddressGivesItUp() throws IOException {
    assertThat(
            run(
                """
                ip -n cp-1 addr add 192.0.2.100/32 dev eth0
                ip -n cp-2 addr add 192.0.2.100/32 dev eth0
                agents
                probe
                tell cp-2
                await 'states 192.0.2.100' 'NONE MASTER NONE'
                sleep 2
                where
                tell cp-1 cp-3
                await 'states 192.0.2.100' 'BACKUP MASTER BACKUP'
                sleep 3
                where
                failures
                """))
        .containsExactly(
            "cp-1 has 192.0.2.100/32",
            "cp-2 has 192.0.2.100/32",
            "cp-2 has 192.0.2.100/32",
            "0 connections failed");
  }

  @Test
  void addressStaysWithTheProgramThatManagesIt() throws IOException {
    List<String> lines =
        run(
            """
            ip -n cp-2 addr add 192.0.2.100/32 dev eth0
            agents
            AWAIT=yes tell cp-1 cp-2 cp-3
            await 'ls /run/cp-?/awaits | wc -l' 3
            sleep 4
            where
            echo "the program stops"
            ip -n cp-2 addr del 192.0.2.100/32 dev eth0
            sleep 0.8
            ! timeout 1 bash -c ': </dev/tcp/192.0.2.100/6443' || echo "the address answers again"
            sleep 4
            where
            """);

    assertThat(lines)
        .hasSize(4)
        .startsWith("cp-2 has 192.0.2.100/32", "the program stops", "the address answers again")
        .last()
        .asString()
        .endsWith(" has 192.0.2.100/32");
  }

  /** A node without its network hears nobody, and that says nothing about the address. */
  @Test
  void addressStaysWithThatProgramWhenWaitingNodeLosesItsNetworkForOneSecond() throws IOException {
    assertThat(
            run(
                """
                ip -n cp-2 addr add 192.0.2.100/32 dev eth0
                agents
                AWAIT=yes tell cp-1 cp-2 cp-3
                await 'ls /run/cp-?/awaits | wc -l' 3
                sleep 2
                ip link set port1 nomaster
                sleep 1.2
                ip link set port1 master br0
                sleep 4
                where
                """))
        .containsExactly("cp-2 has 192.0.2.100/32");
  }

  @Test
  void keepalivedDoesNotStartWhileForeignMachineHasTheAddress() throws IOException {
    assertThat(
            run(
                """
                ip -n cp-2 addr add 192.0.2.100/32 dev eth0
                ip addr add 192.0.2.100/32 dev br0
                agents
                tell cp-2
                await "grep -c -m 1 'a machine .* too' /run/cp-2/agent.log" 1
                sleep 2
                where
                grep -o 'a machine .* too' /run/cp-2/agent.log | uniq
                """))
        .containsExactly(
            "cp-2 has 192.0.2.100/32", "a machine that is none of the nodes has 192.0.2.100, too");
  }

  @Test
  void addressThatTheClusterUsesStaysAfterRemoval() throws IOException {
    assertThat(
            run(
                """
                agents
                tell cp-2
                await 'states 192.0.2.100' 'NONE MASTER NONE'
                probe
                echo "keep 192.0.2.100/32" >/run/cp-2/vip/removed
                rm /run/cp-2/vip/cp-2.conf
                sleep 7
                where
                failures
                ip -n cp-2 -o addr show to 192.0.2.100 | grep -c -e ':ms' -e ' lo '
                """))
        .containsExactly("cp-2 has 192.0.2.100/32", "0 connections failed", "0");
  }

  private List<String> run(String script) throws IOException {
    var client = new StringBuilder();
    for (int i = 0; i < 20; i++) {
      client.append("    server vip-%d 192.0.2.100:6443 check inter 100ms fall 1\n".formatted(i));
    }
    Files.writeString(directory.resolve("servers.cfg"), SERVERS);
    Files.writeString(
        directory.resolve("client.cfg"),
        """
        defaults
            mode tcp
            timeout connect 1s
            timeout check 1s
            timeout client 2s
            timeout server 2s
        frontend metrics
            mode http
            bind 127.0.0.1:8404
            http-request use-service prometheus-exporter
        backend probe
        """
            + client);
    return DataPlaneImage.nodes(
        directory,
        "port-of-the-api-servers",
        "REAL_CHECK=yes\n. /check/nodes.sh\n. /check/agents.sh\n" + script,
        DataPlaneImage.CPU_PRIORITY);
  }
}
