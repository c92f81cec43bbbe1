package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real agent steers the real HAProxy, as a fake replica tells it. */
class LeavingServerTest extends FakeServersTestBase {
  @BeforeEach
  void copyFiles() throws IOException {
    Files.copy(
        Path.of("src/test/resources/health-check/leaving.sh"), directory.resolve("leaving.sh"));
    Files.copy(Path.of("../golden/children/bgp/cp-1.conf"), directory.resolve("cp-1.conf"));
  }

  /** cp-3 fails as soon as the checks have a token. */
  @Test
  void drainedServerAndServerWithoutItsMemberLoseTheirClients() throws IOException {
    // When
    String output =
        run(
            """
            source /check/leaving.sh
            servers open open failing; token ''; load_balancer; balancer=$!; disown; agent
            expect 'up: 3 | used: - | out: - | confirmed: - | route: 200'
            clients
            expect 'up: 3 | used: 1 2 3 | out: - | confirmed: - | route: 200'

            replica 'drained cp-1\\nannounced 203.0.113.5\\nannounced 203.0.113.6'
            expect 'up: 3 | used: 2 3 | out: 1 | confirmed: 1 | route: 503'
            kill $balancer; tail --pid=$balancer -s 0.1 -f /dev/null; load_balancer
            expect 'up: 3 | used: - | out: 1 | confirmed: 1 | route: 503'

            replica ''
            expect 'up: 3 | used: - | out: - | confirmed: - | route: 200'
            clients
            expect 'up: 3 | used: 1 2 3 | out: - | confirmed: - | route: 200'

            token valid
            expect 'up: 2 | used: 1 2 3 | out: - | confirmed: - | route: 200'
            replica 'refusing cp-3'
            expect 'up: 2 | used: 1 2 | out: - | confirmed: - | route: 200'
            echo passed
            """,
            DataPlaneImage.CPU_PRIORITY);

    // Then
    assertThat(output.strip()).endsWith("passed");
  }

  /** The node uses kube-vip, and has no address. Keepalive does not end these connections. */
  @Test
  @Tag("whole")
  void standbyNodeEndsConnectionsWithPendingDataForADeadNode() throws IOException {
    // When
    String output =
        run(
            """
            source /check/leaving.sh
            servers open open open; token ''; load_balancer; agent
            expect 'up: 3 | used: - | out: - | confirmed: - | route: 200'
            for _ in {1..6}; do exec {fd}<>/dev/tcp/127.0.0.1/9440; open+=("$fd"); done
            expect 'up: 3 | used: 1 2 3 | out: - | confirmed: - | route: 200'

            nft 'table ip dead { chain input {
              type filter hook input priority 0; ip daddr 192.0.2.12 drop
            }; }'
            # The first byte of a TLS handshake: a living server waits for more.
            for fd in "${open[@]}"; do printf '\\x16' >&"$fd"; done
            expect 'up: 2 | used: 1 3 | out: - | confirmed: - | route: 200'
            grep -o 'node cp-. does not answer' /check/agent.log
            """,
            DataPlaneImage.CPU_PRIORITY);

    // Then
    assertThat(output.strip()).isEqualTo("node cp-2 does not answer");
  }
}
