package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The real agent steers the real HAProxy, as a fake replica tells it. */
class LeavingServerTest extends FakeServersTestBase {
  /** cp-3 fails as soon as the checks have a token. */
  @Test
  void drainedServerAndServerWithoutItsMemberLoseTheirClients() throws IOException {
    // Given
    Files.copy(
        Path.of("src/test/resources/health-check/leaving.sh"), directory.resolve("leaving.sh"));
    Files.copy(Path.of("../golden/children/bgp/cp-1.conf"), directory.resolve("cp-1.conf"));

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
}
