package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real HAProxy of cp-1 with the algorithm PreferLocal. */
class PreferLocalTest extends FakeServersTestBase {
  /** cp-1 fails while the checks have a token. */
  @Test
  void leavesTheLocalServerForEveryReasonAndCutsNothingToReturn() throws IOException {
    // When
    String output =
        runPreferringLocal(
            """
            servers failing open open; token ''; load_balancer; agent
            expect 'usable: 3 | used: -'
            echo "healthy: $(chosen)"

            replica 'node cp-1' excluded
            expect 'usable: no ready API server | used: -'
            timeout 20 cat </dev/tcp/127.0.0.1/8443 && echo 'another cluster: closed'
            replica '' excluded
            expect 'usable: 3 | used: -'
            echo "back: $(chosen)"

            replica 'drained cp-1'
            expect 'usable: 2 | used: -'
            echo "drained: $(chosen)"
            replica ''
            expect 'usable: 3 | used: 2 3'
            echo "back: $(chosen)"

            token valid
            expect 'usable: 2 | used: 1 2 3'
            echo "failed check: $(chosen)"
            replica 'refusing cp-1'
            expect 'usable: 2 | used: 2 3'
            echo "stopped member: $(chosen)"
            replica ''; token ''
            expect 'usable: 3 | used: 2 3'
            echo "back: $(chosen)"
            echo "still elsewhere: $(connections | grep -vc '11:6443$')"
            """);

    // Then
    assertThat(output.lines())
        .containsExactly(
            "healthy: 1",
            "another cluster: closed",
            "back: 1",
            "drained: 2 3",
            "back: 1",
            "failed check: 2 3",
            "stopped member: 2 3",
            "back: 1",
            "still elsewhere: 18");
  }

  @Test
  void refusedConnectionsGoElsewhereBeforeAnyCheckFails() throws IOException {
    // When
    String output =
        runPreferringLocal(
            """
            sed -i 's/ inter 500ms/ inter 1h/' /etc/mainstay/lb/haproxy.cfg
            state() { having check_code; }
            servers open open open; load_balancer
            expect '1 2 3'
            nft 'table ip closed { chain input {
              type filter hook input priority 0; ip daddr 192.0.2.11 tcp dport 6443 reject with tcp reset
            }; }'
            echo "$(chosen), $(connections | wc -l) open, tried first: $(having redispatch_warnings_total)"
            """);

    // Then
    assertThat(output.strip()).isEqualTo("2 3, 6 open, tried first: 1");
  }

  @Test
  void metricsOfTheBackendLocalFollowTheNodesOwnServer() throws IOException {
    // When
    String output =
        runPreferringLocal(
            """
            state() {
              get 9441 '/metrics?scope=server' | grep -oP '_status.proxy="local",server="\\K.*(?=". 1$)' | sed 's/".*"/ /'
            }
            servers failing open open; token ''; load_balancer; agent
            await 'cp-1 UP'
            replica 'drained cp-1'; await 'cp-1 DRAIN'
            replica ''; await 'cp-1 UP'
            token valid; await 'cp-1 DOWN'
            token ''; await 'cp-1 UP'
            """);

    // Then
    assertThat(output.lines())
        .containsExactly("cp-1 UP", "cp-1 DRAIN", "cp-1 UP", "cp-1 DOWN", "cp-1 UP");
  }

  @ParameterizedTest
  @CsvSource({"cp-2, 2", "not-listed, 1 2 3"})
  void sameConfigurationServesEveryNode(String node, String servers) throws IOException {
    // When
    String output =
        runPreferringLocal(
            """
            servers open open open; NODE_NAME=%s load_balancer
            expect 'usable: 3 | used: -'
            chosen
            """
                .formatted(node));

    // Then
    assertThat(output.strip()).isEqualTo(servers);
  }

  private String runPreferringLocal(String script) throws IOException {
    for (String file : List.of("leaving.sh", "local.sh")) {
      Files.copy(Path.of("src/test/resources/health-check", file), directory.resolve(file));
    }
    Files.copy(
        Path.of("../golden/keepalived/three-nodes/cp-1.conf"), directory.resolve("cp-1.conf"));
    return runWith(
        "prefer-local",
        "source /check/leaving.sh; source /check/local.sh\n" + script,
        DataPlaneImage.CPU_PRIORITY);
  }
}
