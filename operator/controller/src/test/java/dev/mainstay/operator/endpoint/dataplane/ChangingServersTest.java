package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The list of API servers changes under the real HAProxy. */
class ChangingServersTest extends FakeServersTestBase {
  /** {@code list ID NAME=NUMBER...} writes the list as the kubelet does: in one step. */
  private static final String FUNCTIONS =
      """
      source /check/leaving.sh; source /check/local.sh
      list() {
        printf 'mainstay-servers 1\\nid %s\\n' "$1"
        for one in "${@:2}"; do echo "server ${one%=*} 192.0.2.1${one#*=} 6443"; done
        echo end
      } >/etc/mainstay/servers/new
      publish() { list "$@"; mv /etc/mainstay/servers/{new,servers}; }
      state() {
        local status
        status=$(get 9441 /status)
        echo "list: $(grep -oP 'configHash":"\\K\\w+' <<<"$status")" \\
          "| up: $(grep -oP 'cp-\\K\\d(?=","up":true)' <<<"$status" | listed)" \\
          "| metrics: $(get 9441 '/metrics?scope=server' | grep -oP '_weight.proxy="(apiservers|check|last-resort)",server="cp-\\K\\d' | sort -u | listed)"
      }
      touch /check/agent.log
      """;

  @Test
  void serversJoinMoveAndLeaveWithoutCuttingTheOthers() throws IOException {
    // When
    String output =
        runChanging(
            """
            sed -i 's/^local REMOVED_SECONDS = 50/local REMOVED_SECONDS = 8/' /etc/mainstay/lb/servers.lua
            servers open open open; publish a1 cp-1=1; load_balancer
            expect 'list: a1 | up: 1 | metrics: 1'
            echo "alone: $(chosen)"
            # A connection may go to an older server: HAProxy's check of itself counts for leastconn.
            publish a2 cp-1=1 cp-2=2 cp-4=4
            expect 'list: a2 | up: 1 2 | metrics: 1 2 4'
            echo "joined: $(chosen | grep -o 2), $(connections | wc -l) open"
            publish a3 cp-1=1 cp-2=2 cp-4=3
            expect 'list: a3 | up: 1 2 4 | metrics: 1 2 4'
            echo "moved: $(chosen | grep -o 3), $(connections | wc -l) open, checked: $(code 9441 /check/cp-4)"
            publish a4 cp-2=2 cp-4=3
            expect 'list: a4 | up: 2 4 | metrics: 1 2 4'
            echo "removed: $(chosen), $(connections | wc -l) open"
            others=$(connections | grep -v '11:6443$')
            expect 'list: a4 | up: 2 4 | metrics: 2 4'
            echo "later, cut elsewhere or open to cp-1: $(comm -3 <(echo "$others") <(connections) | listed)"
            get 9441 /servers | tail -n 2
            publish a5 cp-1=1 cp-2=2 cp-4=3
            expect 'list: a5 | up: 1 2 4 | metrics: 1 2 4'
            """);

    // Then
    assertThat(output.lines())
        .containsExactly(
            "alone: 1",
            "joined: 2, 12 open",
            "moved: 3, 18 open, checked: 200",
            "removed: 2 3, 24 open",
            "later, cut elsewhere or open to cp-1: -",
            "cp-2 192.0.2.12 6443",
            "cp-4 192.0.2.13 6443");
  }

  @Test
  void emptyOrDamagedListIsNeverAppliedAndARestartHasTheNewestOne() throws IOException {
    // When
    String output =
        runChanging(
            """
            servers open open open; publish a1 cp-1=1; load_balancer; balancer=$!; disown
            expect 'list: a1 | up: 1 | metrics: 1'
            for damaged in '' 'cp-2;shutdown=2'; do
              publish bad $damaged; sleep 2; state
              lb-entrypoint.sh check 2>&1 | grep -o 'lists no API server'
            done
            kill $balancer; tail --pid=$balancer -s 0.1 -f /dev/null
            publish a2 cp-2=2 cp-3=3; load_balancer
            until answer=$(get 9443 /whoami); do :; done; tail -n 1 <<<"$answer"
            stat -c %a /dev/shm/mainstay-runtime-9441
            """);

    // Then
    assertThat(output.lines())
        .containsExactly(
            "list: a1 | up: 1 | metrics: 1",
            "lists no API server",
            "list: a1 | up: 1 | metrics: 1",
            "lists no API server",
            "cp-1 2",
            "600");
  }

  private String runChanging(String script) throws IOException {
    for (String file : List.of("leaving.sh", "local.sh")) {
      Files.copy(Path.of("src/test/resources/health-check", file), directory.resolve(file));
    }
    return runWith("three-nodes", FUNCTIONS + script, DataPlaneImage.CPU_PRIORITY);
  }
}
